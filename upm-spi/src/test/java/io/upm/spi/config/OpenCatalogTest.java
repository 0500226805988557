package io.upm.spi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenCatalogTest {
  private final ParameterCatalog catalog =
      ParameterCatalog.of(
          List.of(
              Parameter.named("max_log_size", ParameterType.SIZE).describe("For tests."),
              Parameter.named("level1_files", ParameterType.INTEGER).describe("For tests."),
              Parameter.named("*", ParameterType.STRING).describe("For tests.")));

  @ParameterizedTest
  @ValueSource(strings = {"min_log_size", "level2_files", "cron.database_name", "Max-Idle"})
  void acceptsUnlistedNamesAsTheyAreWritten(String name) {
    assertThat(catalog.check(Map.of(name, " a 'b' "))).isEmpty();
    assertThat(catalog.lists(name)).isFalse();
    assertThat(catalog.normalize(Map.of(name, " a 'b' "))).isEqualTo(Map.of(name, " a 'b' "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"maxlogsize", "max_log_sise", "max_log_szie", "max_log_siz", "max_logg_size"})
  void refusesATypoOfAListedName(String name) {
    assertThat(catalog.check(Map.of(name, "1")))
        .containsExactly(new Problem("spec.parameters", name, "write max_log_size"));
  }

  @Test
  void listedParametersKeepTheirChecks() {
    assertThat(catalog.lists("MAX-LOG-SIZE")).isTrue();
    assertThat(catalog.check(Map.of("MAX-LOG-SIZE", "much")))
        .extracting(Problem::field)
        .containsExactly("spec.parameters.MAX-LOG-SIZE");
  }

  @Test
  void refusesReservedNamesUnlessTheyAreListed() {
    assertThat(
            catalog.check(
                Map.of("port", "1", "max_log_size", "1M"), _ -> Optional.of("leave it out")))
        .containsExactly(new Problem("spec.parameters", "port", "leave it out"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "", "two words", "a=b", "a\nb", "#a", "-a", "[section]"})
  void refusesNamesThatAreNotPlainWords(String name) {
    assertThat(catalog.check(Map.of(name, "1")))
        .singleElement()
        .satisfies(problem -> assertThat(problem.allowed()).startsWith("use a name of letters"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\nb", "a\rb", "a\0b"})
  void refusesValuesOfSeveralLines(String value) {
    assertThat(catalog.check(Map.of("other", value)))
        .containsExactly(new Problem("spec.parameters.other", value, "use text on one line"));
  }

  @Test
  void refusesTwoSpellingsOfAnUnlistedName() {
    assertThat(catalog.check(Map.of("max-idle", "1", "max_idle", "2")))
        .extracting(Problem::allowed)
        .containsExactly("only one spelling; max-idle is set too");
  }
}
