package io.upm.hub.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallReaderTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 | 192.0.2.1 | 10.0.0.1",
        "1 | 192.0.2.9, 192.0.2.1 | 192.0.2.1",
        "2 | 192.0.2.9, 192.0.2.1, 10.0.0.2 | 192.0.2.1",
        "2 | 192.0.2.1 | 10.0.0.1",
        "1 | 192.0.2.1:4711 | 192.0.2.1",
        "1 | [2001:db8::1]:4711 | 2001:db8:0:0:0:0:0:1",
        "1 | 2001:db8::1 | 2001:db8:0:0:0:0:0:1",
        "1 | =cmd() | 10.0.0.1",
        "1 | '' | 10.0.0.1"
      })
  void trustsOnlyWhatTheProxiesHaveAppended(int proxies, String forwardedFor, String expected) {
    assertThat(CallReader.clientAddress("10.0.0.1", forwardedFor, proxies)).isEqualTo(expected);
  }

  @Test
  void refusesABodyInAnEncodingThatTheParserWouldMisread() throws CharacterCodingException {
    String body = "{\"password\": \"pässword\"}";

    CallReader.requireWellFormedText(body.getBytes(StandardCharsets.UTF_8));
    CallReader.requireWellFormedText(body.getBytes(StandardCharsets.UTF_16LE));
    assertThatThrownBy(
            () -> CallReader.requireWellFormedText(body.getBytes(StandardCharsets.ISO_8859_1)))
        .isInstanceOf(CharacterCodingException.class);
  }
}
