package io.upm.spi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Problem;
import io.upm.spi.config.Parameter.Range;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterCatalogTest {
  private final Parameter modes =
      Parameter.named("modes", ParameterType.SET)
          .range(Range.oneOf("STRICT", "ANSI"))
          .describe("For tests.");

  private final ParameterCatalog catalog =
      ParameterCatalog.of(
          List.of(
              modes,
              Parameter.named("page", ParameterType.SIZE)
                  .defaultValue("16K")
                  .impact(Impact.IMMUTABLE)
                  .describe("For tests."),
              Parameter.named("buffer", ParameterType.SIZE).describe("For tests.")));

  @ParameterizedTest
  @CsvSource({"purge.retainCount", "purge.retain.count", "purgeRetainCount", "PURGE-RETAIN-COUNT"})
  void acceptsTheSpellingsOfManuals(String name) {
    var known =
        ParameterCatalog.of(
            List.of(
                Parameter.named("purge_retain_count", ParameterType.INTEGER)
                    .describe("For tests.")));

    assertThat(known.check(Map.of(name, "3"))).isEmpty();
    assertThat(known.normalize(Map.of(name, "3"))).isEqualTo(Map.of("purge_retain_count", "3"));
    assertThat(known.check(Map.of(name, "3", "purge_retain_count", "4"))).hasSize(1);
  }

  @Test
  void acceptsSeveralLinesOnlyWhereTheUnitAllowsThem() {
    Parameter.Builder script = Parameter.named("script", ParameterType.STRING);
    assertThat(script.describe("For tests.").check("a\nb")).isPresent();
    Parameter lines = script.unit(Parameter.LINES).describe("For tests.");
    assertThat(lines.check("a\nb")).isEmpty();
    assertThat(lines.check("a\0b")).map(Problem::allowed).contains("use text of one or more lines");
  }

  @Test
  void writesTheWordsOfAListAsTheyWereChecked() {
    assertThat(modes.check("strict, ANSI ")).isEmpty();
    assertThat(modes.normalize("strict, ANSI ")).isEqualTo("strict,ANSI");
    assertThat(modes.normalize("")).isEmpty();
    assertThat(catalog.normalize(Map.of("modes", " ANSI", "other", " as it is ")))
        .isEqualTo(Map.of("modes", "ANSI", "other", " as it is "));
  }

  @ParameterizedTest
  @CsvSource({
    "SIZE, 512M, 512M",
    "SIZE, ' 512 MB ', 512M",
    "SIZE, 1gib, 1g",
    "SIZE, 1048576, 1048576",
    "INTEGER, ' 5', 5",
    "INTEGER, 2k, 2048",
    "DECIMAL, '0.5 ', 0.5",
    "BOOLEAN, Yes, ON",
    "BOOLEAN, 'no ', OFF",
    "BOOLEAN, on, on"
  })
  void writesValuesForTheEngineAsPeopleTypeThem(ParameterType type, String typed, String written) {
    Parameter parameter = Parameter.named("any", type).describe("For tests.");

    assertThat(parameter.check(typed)).isEmpty();
    assertThat(parameter.normalize(typed)).isEqualTo(written);
    assertThat(parameter.same(typed, written)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"INTEGER, 75 %, 75", "DECIMAL, 0.5%, 0.5", "INTEGER, 75, 75"})
  void takesTheSignOfAShare(ParameterType type, String typed, String written) {
    Parameter share = Parameter.named("share", type).unit("percent").describe("For tests.");

    assertThat(share.check(typed)).isEmpty();
    assertThat(share.normalize(typed)).isEqualTo(written);
    assertThat(share.same(typed, written)).isTrue();
    assertThat(Parameter.named("any", type).describe("For tests.").check("75%")).isPresent();
  }

  @Test
  void saysWhatASizeIsOfItselfToWhoWantsAShareOfMemory() {
    Parameter pool =
        Parameter.named("pool", ParameterType.SIZE)
            .defaultValue("(half of the memory)")
            .describe("For tests.");

    assertThat(pool.check("70%").orElseThrow().sentence())
        .isEqualTo(
            "spec.parameters.pool: \"70%\" is not allowed: use bytes, or a number with K, M, G or T;"
                + " the default is half of the memory");
  }

  @ParameterizedTest
  @CsvSource({
    "yes no, true, yes",
    "yes no, off, no",
    "ON OFF AUTO, 1, ON",
    "ON OFF AUTO, auto, auto"
  })
  void knowsTheWordsForYesAndNo(String allowed, String typed, String written) {
    Parameter parameter =
        Parameter.named("any", ParameterType.ENUMERATION)
            .range(Range.oneOf(allowed.split(" ")))
            .describe("For tests.");

    assertThat(parameter.check(typed)).isEmpty();
    assertThat(parameter.normalize(typed)).isEqualTo(written);
  }

  @ParameterizedTest
  @CsvSource({
    "SIZE, 5 apples",
    "SIZE, 1 M M",
    "SIZE, MB",
    "INTEGER, 5 5",
    "INTEGER, 1KB",
    "INTEGER, 5x",
    "INTEGER, -1K",
    "BOOLEAN, maybe"
  })
  void refusesWhatMeansNothing(ParameterType type, String typed) {
    assertThat(Parameter.named("any", type).describe("For tests.").check(typed)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "maxopenfiles, write max_open_files",
    "max_open_fiels, write max_open_files",
    "bufer, write buffer",
    "max_links, a parameter that can be set in this engine version",
    "default_plugin, a parameter that can be set in this engine version"
  })
  void saysHowANameIsWritten(String written, String allowed) {
    var named =
        ParameterCatalog.of(
            List.of(
                Parameter.named("max_open_files", ParameterType.INTEGER).describe("For tests."),
                Parameter.named("buffer", ParameterType.SIZE).describe("For tests.")));

    assertThat(named.check(Map.of(written, "1")))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.value()).isEqualTo(written);
          assertThat(problem.allowed()).startsWith(allowed);
        });
  }

  @Test
  void refusesToChangeWhatTheDataWasMadeWith() {
    assertThat(catalog.checkChange(Map.of(), Map.of("page", "8K", "buffer", "1G")))
        .extracting(Problem::sentence)
        .containsExactly(
            "spec.parameters.page: \"8K\" is not allowed: \"16K\", which the data was created with;"
                + " for another value, create a new UnitSet and load a backup into it");
    assertThat(catalog.checkChange(Map.of("page", "8K"), Map.of())).hasSize(1);
  }

  @Test
  void takesAnotherWayToWriteTheSameForTheSame() {
    assertThat(catalog.checkChange(Map.of(), Map.of("page", "16384"))).isEmpty();
    assertThat(catalog.checkChange(Map.of("page", "8192"), Map.of("page", "8K"))).isEmpty();
  }

  @Test
  void knowsNamesWithDashesForUnderscoresAndTheReverse() {
    Parameter one =
        Parameter.named("page_size", ParameterType.SIZE)
            .defaultValue("16K")
            .impact(Impact.IMMUTABLE)
            .describe("For tests.");
    Parameter other = Parameter.named("max-keys", ParameterType.INTEGER).describe("For tests.");
    ParameterCatalog both = ParameterCatalog.of(List.of(one, other));
    var given = Map.of("page-size", "8K", "max_keys", "5");

    assertThat(both.check(given)).isEmpty();
    assertThat(both.normalize(given)).isEqualTo(Map.of("page_size", "8K", "max-keys", "5"));
    assertThat(both.checkChange(Map.of(), given)).hasSize(1);
    assertThat(both.checkChange(Map.of("page_size", "8K"), given)).isEmpty();
    assertThat(both.check(Map.of("page-size", "8K", "page_size", "16K")))
        .extracting(Problem::sentence)
        .containsExactly(
            "spec.parameters: \"page-size\" is not allowed: only one spelling; page_size is set too");
  }

  @Test
  void takesNamesInAnyCaseAndNamesThemAsTheyWereWritten() {
    assertThat(catalog.check(Map.of("BUFFER", "1G"))).isEmpty();
    assertThat(catalog.normalize(Map.of("Buffer", "1G"))).isEqualTo(Map.of("buffer", "1G"));
    assertThat(catalog.check(Map.of("Buffer", "much")))
        .extracting(Problem::field)
        .containsExactly("spec.parameters.Buffer");
    assertThat(catalog.checkChange(Map.of(), Map.of("PAGE", "8K")))
        .extracting(Problem::field)
        .containsExactly("spec.parameters.PAGE");
    assertThat(catalog.check(Map.of("BUFFER", "1G", "Buffer", "2G")))
        .extracting(Problem::sentence)
        .containsExactly(
            "spec.parameters: \"Buffer\" is not allowed: only one spelling; BUFFER is set too");
  }
}
