package io.upm.hub.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageLiteralsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Backup a failed: 4711",
        "GrpcCall a failed to restore the data: 4711",
        "The step \"Check\" has failed. GrpcCall a has not succeeded: 4711.",
        "it answers with error 1644: 4711",
        "pg_dump: error: 4711",
        "Duplicate entry '4711' for key 'PRIMARY'",
        "Key (id)=(4711) is duplicated."
      })
  void hidesWhatAnErrorQuotes(String message) {
    var run = Map.of("steps", List.of(Map.of("message", message)), "remains", List.of(message));

    assertThat(MessageLiterals.maskAll(run).toString())
        .doesNotContain("4711")
        .contains("<redacted>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"The step \"Check\" has failed.", "orders-0: the units' update can't start yet"})
  void keepsOtherMessages(String message) {
    assertThat(MessageLiterals.mask(message)).isEqualTo(message);
  }
}
