package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that parameters are consistent, and that rendering is pure and accepts every value that
 * the catalog allows.
 */
public interface ConfigContract extends PluginUnderTest {
  @TestFactory
  default Stream<DynamicTest> parametersAreConsistent() {
    return versions().stream()
        .map(version ->
            DynamicTest.dynamicTest(
                version.toString(),
                () -> {
                  List<Parameter> all = plugin().parameters(version).all();

                  assertThat(plugin().parameters(version).all()).isEqualTo(all);
                  assertThat(all).allSatisfy(one -> ParameterRules.check(one, version));
                }));
  }

  @TestFactory
  default Stream<DynamicTest> everyModeRendersAtEverySize() {
    return situations()
        .map(situation ->
            DynamicTest.dynamicTest(
                situation.toString(),
                () -> {
                  for (int ordinal = 0; ordinal < 2; ordinal++) {
                    assertRenders(situation.input(this, ordinal, Map.of()));
                  }
                }));
  }

  @TestFactory
  default Stream<DynamicTest> everyParameterCanBeSetToItsBounds() {
    return versions().stream()
        .map(version ->
            DynamicTest.dynamicTest(
                version.toString(), () -> setEachToItsBounds(typicalSituation(version))));
  }

  /** A name that a wildcard accepts must reach the engine, or be refused by the renderer. */
  @TestFactory
  default Stream<DynamicTest> unlistedParametersAreRendered() {
    return versions().stream()
        .map(version ->
            DynamicTest.dynamicTest(
                version.toString(), () -> setUnlistedParameters(typicalSituation(version))));
  }

  @TestFactory
  default Stream<DynamicTest> tooLittleMemoryIsAProblem() {
    Limits minimum = plugin().descriptor().minimum();
    var tooSmall = new Limits(minimum.memoryBytes() / 4, minimum.cpuMillis());
    return versions().stream()
        .filter(version -> tooSmall.memoryBytes() > 0)
        .map(version ->
            DynamicTest.dynamicTest(
                version.toString(),
                () -> {
                  ConfigInput input =
                      new Situation(version, modes().getFirst(), tooSmall).input(this, 0, Map.of());

                  List<Problem> problems = plugin().config().check(input);

                  assertThat(problems).as("problems with %s", tooSmall).isNotEmpty();
                }));
  }

  private void setEachToItsBounds(Situation situation) {
    ParameterCatalog catalog = plugin().parameters(situation.version);
    ConfigRenderer renderer = plugin().config();
    for (Parameter parameter : catalog.all()) {
      for (String value : ParameterRules.bounds(parameter)) {
        Map<String, String> values = Map.of(parameter.name(), value);
        assertThat(catalog.check(values)).as("%s=%s", parameter.name(), value).isEmpty();
        ConfigInput input = situation.input(this, 0, values);
        if (renderer.check(input).isEmpty()) {
          List<ConfigFile> files = renderer.render(input);
          assertThat(FileDifference.first(files, plugin().config().render(input)))
              .as("difference between two renderings with %s=%s", parameter.name(), value)
              .isEmpty();
          assertThat(files)
              .as("rendered with %s=%s", parameter.name(), value)
              .anySatisfy(file -> assertThat(file.content()).contains(parameter.name()));
        }
      }
    }
  }

  private void setUnlistedParameters(Situation situation) {
    ConfigRenderer renderer = plugin().config();
    for (Parameter wildcard : plugin().parameters(situation.version).all()) {
      if (wildcard.name().endsWith("*")) {
        String name = wildcard.name().replace("*", "contract.unlisted");
        ConfigInput input = situation.input(this, 0, Map.of(name, "471108"));
        if (renderer.check(input).isEmpty()) {
          assertThat(renderer.render(input))
              .as("rendered with %s", name)
              .anySatisfy(file -> assertThat(file.content()).contains("471108"));
        }
      }
    }
  }

  private void assertRenders(ConfigInput input) {
    ConfigRenderer renderer = plugin().config();

    assertThat(renderer.check(input)).as("problems").isEmpty();
    List<ConfigFile> files = renderer.render(input);

    assertThat(files).as("files").isNotEmpty();
    assertThat(files.stream().map(ConfigFile::path)).doesNotHaveDuplicates();
    assertThat(files).allSatisfy(file -> assertThat(file.content()).isNotBlank());
    assertThat(FileDifference.first(files, renderInOtherLocale(input)))
        .as(
            "difference when rendered again in another locale and time zone: format"
                + " with Locale.ROOT, keep no state, and don't read a clock")
        .isEmpty();
  }

  /**
   * Renders with a new plugin instance, in a locale and time zone that format numbers, letters and
   * dates differently.
   */
  private List<ConfigFile> renderInOtherLocale(ConfigInput input) {
    Locale locale = Locale.getDefault();
    TimeZone zone = TimeZone.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Kiritimati"));
      return plugin().config().render(input);
    } finally {
      Locale.setDefault(locale);
      TimeZone.setDefault(zone);
    }
  }

  private Stream<Situation> situations() {
    var situations = new ArrayList<Situation>();
    for (EngineVersion version : versions()) {
      for (Mode mode : modes()) {
        for (Limits limits : Samples.sizes(plugin().descriptor())) {
          situations.add(new Situation(version, mode, limits));
        }
      }
    }
    return situations.stream();
  }

  private Situation typicalSituation(EngineVersion version) {
    return new Situation(version, modes().getFirst(), new Limits(64L << 30, 8000));
  }

  private List<Mode> modes() {
    List<Mode> modes = plugin().descriptor().modes();
    return Stream.concat(modes.stream(), Stream.of(Samples.standalone())).toList();
  }

  /** The version, mode and limits that a configuration is rendered for. */
  record Situation(EngineVersion version, Mode mode, Limits limits) {
    ConfigInput input(PluginUnderTest subject, int ordinal, Map<String, String> parameters) {
      EngineDescriptor descriptor = subject.plugin().descriptor();
      var place = Samples.Place.nowhere(ordinal, subject.settings());
      return new ConfigInput(
          Samples.instance(descriptor, version, mode, limits, place), parameters);
    }

    @Override
    public String toString() {
      return "%s %s, %s"
          .formatted(version, mode.name().isEmpty() ? "without a mode" : mode.name(), limits);
    }
  }
}
