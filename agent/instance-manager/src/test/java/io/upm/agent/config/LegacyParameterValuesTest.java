package io.upm.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LegacyParameterValuesTest {
  private static final ParameterCatalog CATALOG =
      ParameterCatalog.of(
          List.of(
              Parameter.named("memory", ParameterType.SIZE)
                  .unit(Parameter.THOUSANDS)
                  .describe("For tests."),
              Parameter.named("words", ParameterType.SET)
                  .range(Parameter.Range.oneOf("one", "two"))
                  .describe("For tests.")));

  @Test
  void sizesWereTakenAsWrittenAndOnceAllWas() {
    Map<String, String> given = Map.of("Memory", "1g", "words", "one, two");

    assertThat(LegacyParameterValues.of(CATALOG, given))
        .containsExactly(given, Map.of("memory", "1g", "words", "one,two"));
  }

  @Test
  void whatIsReadAsBeforeHasNone() {
    assertThat(LegacyParameterValues.of(CATALOG, Map.of("memory", "1073741824", "words", "one")))
        .isEmpty();
  }
}
