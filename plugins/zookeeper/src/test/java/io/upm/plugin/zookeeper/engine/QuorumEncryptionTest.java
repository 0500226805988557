package io.upm.plugin.zookeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.zookeeper.client.ElectionPort;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumEncryptionTest {
  @ParameterizedTest
  @CsvSource({
    "prefer, off, REFUSES_TLS, true",
    "prefer, off, SILENT, true",
    "prefer, off, ACCEPTS_TLS, false",
    "prefer, off, CLOSED, false",
    "prefer, postponed, REFUSES_TLS, true",
    "prefer, postponed, ACCEPTS_TLS, false",
    "prefer, none, REFUSES_TLS, true",
    "prefer, none, SILENT, false",
    "prefer, prefer, REFUSES_TLS, false",
    "require, off, REFUSES_TLS, false",
  })
  void aMemberPostponesTlsOnlyWhileAnotherMayRefuseIt(
      String desired, String started, ElectionPort other, boolean postpones) {
    var encryption = new QuorumEncryption(config(desired), config(started));

    assertThat(encryption.mustOnlyAccept(Stream.of(ElectionPort.ACCEPTS_TLS, other)))
        .isEqualTo(postpones);
  }

  private static ZooCfg config(String stage) {
    return new ZooCfg(
        switch (stage) {
          case "off" -> "sslQuorum=false\nportUnification=false\n";
          case "prefer" -> "sslQuorum=true\nportUnification=true\n";
          case "postponed" -> config("prefer").text() + QuorumEncryption.ONLY_ACCEPT;
          case "require" -> "sslQuorum=true\nportUnification=false\n";
          default -> "";
        });
  }
}
