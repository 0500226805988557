package io.upm.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.engine.EngineManual.Series;
import io.upm.runtime.engine.EngineManual.Setting;
import io.upm.runtime.testing.AcmeEngine;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineManualTest {
  private static final EngineManual MANUAL =
      new EngineManual(
          "acme",
          "ACME",
          "acme 1.0.0",
          List.of(
              new Series("1.0", "1.0.26", "1.1"),
              new Series("1.4", "1.4", "1.5"),
              new Series("2.x", "2.0", "3.0")),
          List.of(),
          List.of(),
          List.of(
              setting("always", "", "", "1.0", "1.4", "2.x"),
              setting("later", "1.0.34", "", "1.0", "1.4"),
              setting("former", "", "1.0.30", "1.0")));

  @ParameterizedTest
  @CsvSource({
    "1.0,    1.0",
    "1.0.33, 1.0",
    "1.4.7,  1.4",
    "1,      1.4",
    "2.x,    2.x",
    "2,      2.x",
    "2.7,    2.x",
    "3,      none",
    "1.2,    none",
    "newest, none"
  })
  void knowsVersionsAsPeopleNameThem(String text, String series) {
    assertThat(MANUAL.seriesOf(text).map(Series::name).orElse("none")).isEqualTo(series);
  }

  @Test
  void reportsWhatOneReleaseTakes() {
    assertThat(MANUAL.settings("1.0.29")).containsOnlyKeys("always", "former");
    assertThat(MANUAL.settings("1.0.34")).containsOnlyKeys("always", "later");
    assertThat(MANUAL.settings("1.0")).containsOnlyKeys("always", "later");
    assertThat(MANUAL.settings("2")).containsOnlyKeys("always");
  }

  @Test
  void reportsWhatAPluginSays() {
    EngineManual manual = EngineManual.of(new AcmeEngine());

    assertThat(manual.parameters()).hasSize(6);
    assertThat(manual.parameters().getFirst().series()).containsExactly("1.x", "2.x");
  }

  private static Setting setting(String name, String since, String until, String... series) {
    return new Setting(name, "any", "", "at once", since, until, "For tests.", List.of(series));
  }
}
