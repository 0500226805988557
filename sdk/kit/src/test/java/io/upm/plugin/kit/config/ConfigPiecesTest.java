package io.upm.plugin.kit.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.KitInstances;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConfigPiecesTest {
  private static final ParameterCatalog CATALOG =
      ParameterCatalog.of(
          List.of(
              Parameter.named("size", ParameterType.INTEGER)
                  .defaultValue("1")
                  .impact(Impact.DYNAMIC)
                  .describe("Its size.")));

  @Test
  void aTemplateEscapesNothingAndMissesNoValue() {
    var templates = new ConfigTemplates(ConfigPiecesTest.class);

    assertThat(templates.render("shop.conf.peb", Map.of("name", "\"<a>\"", "size", 12000)))
        .isEqualTo("name \"<a>\"\nsize 12000\n");
    assertThatThrownBy(() -> templates.render("shop.conf.peb", Map.of("name", "a")))
        .hasMessageContaining("size");
  }

  @Test
  void whatFollowsFromAProblemIsNotReported() {
    assertThat(fields(1, "x")).containsExactly("spec.resources.limits.memory", "socket");
    assertThat(fields(64, "x")).containsExactly("spec.parameters.size", "socket");
    assertThat(fields(64, "2")).containsExactly("sizing", "socket");
  }

  private static List<String> fields(long mebibytes, String size) {
    Instance instance = KitInstances.with(mebibytes, Map.of());
    return new ConfigCheck(new ConfigInput(instance, Map.of("size", size)), new Limits(64 << 20, 0))
            .parameters(CATALOG, values -> List.of())
            .then(() -> List.of(new Problem("sizing", size, "less")))
            .socket(Path.of("/" + "s".repeat(106)))
            .socket(Path.of("/" + "s".repeat(107)))
            .problems()
            .stream()
            .map(Problem::field)
            .toList();
  }

  @Test
  void changesAreWhatMeansSomethingElse() {
    var before = Map.of("port", "1", "same", "x");
    var after = Map.of("size", "1", "same", "x");
    var port = new ParameterChange("port", "1", "", Impact.RESTART);

    assertThat(SettingChanges.between(CATALOG, before, after))
        .containsExactly(port, new ParameterChange("size", "", "1", Impact.DYNAMIC));
    assertThat(SettingChanges.between(CATALOG, before, after, (known, a, b) -> Optional.empty()))
        .containsExactly(port);
  }
}
