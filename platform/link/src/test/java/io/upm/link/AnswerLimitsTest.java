package io.upm.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class AnswerLimitsTest {
  @Test
  void readsALargeAnswerWhoseTextsHaveCommasAndQuotes() throws IOException {
    String answer = "{\"sql\": \"%s\"}".formatted("\\\",{".repeat(700_000));

    assertThat(GatewayResponse.of(200, answer).text()).isEqualTo(answer);
  }

  @Test
  void refusesTooManyValuesOrBytes() {
    assertThatThrownBy(
            GatewayResponse.of(200, "{\"a\": [%s{}]}".formatted("{},".repeat(400_000)))::text)
        .hasMessage("the answer has more than 600000 values");
    assertThatThrownBy(GatewayResponse.of(200, "x".repeat(AnswerLimits.MAX_BYTES + 1))::text)
        .hasMessage("the answer is larger than 16 MiB");
  }
}
