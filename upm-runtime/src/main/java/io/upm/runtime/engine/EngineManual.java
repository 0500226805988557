package io.upm.runtime.engine;

import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.host.document.NewSetDefaults;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Mode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The user-facing reference of an engine.
 *
 * @param type value of {@code spec.type}
 * @param name such as {@code ACME}
 * @param plugin id and version of the plugin that provides it
 * @param series release series, oldest first
 * @param parameters the parameters of all release series
 */
public record EngineManual(
    String type,
    String name,
    String plugin,
    List<Series> series,
    List<ModeEntry> modes,
    List<ActionSummary> actions,
    List<Setting> parameters) {

  /** A patch number that stands for the last release of a series. */
  private static final int MAX_PATCH = 9999;

  /**
   * A release series.
   *
   * @param since its first version
   * @param until the first version after it
   */
  public record Series(String name, String since, String until) {
    private boolean contains(EngineVersion version) {
      return version.atLeast(since)
          && version.before(until)
          && (version.qualifier().isEmpty() || version.qualifier().equals(qualifier()));
    }

    private String qualifier() {
      return EngineVersion.parse(since).qualifier();
    }

    /** Returns a version that stands for its last release. */
    private EngineVersion lastRelease() {
      var numbers = new ArrayList<>(EngineVersion.parse(until).numbers());
      while (numbers.size() > 1 && numbers.getLast() == 0) {
        numbers.removeLast();
      }
      numbers.set(numbers.size() - 1, Math.max(0, numbers.getLast() - 1));
      numbers.add(MAX_PATCH);
      return new EngineVersion(numbers, qualifier().isEmpty() ? "" : "+" + qualifier());
    }
  }

  /** A value of {@code spec.topology.mode}. */
  public record ModeEntry(String name, int units, String kind, String description) {}

  /**
   * An entry of {@code spec.parameters}.
   *
   * @param inForce when a change takes effect
   * @param since first version that has it; empty if all have it
   * @param until first version without it; empty if none is known
   * @param series names of the release series that have it
   */
  public record Setting(
      String name,
      String allowed,
      String defaultValue,
      String inForce,
      String since,
      String until,
      String description,
      List<String> series) {
    public Setting {
      series = List.copyOf(series);
    }

    private boolean existsIn(Series one, EngineVersion version) {
      return series.contains(one.name())
          && (since.isEmpty() || version.atLeast(since))
          && (until.isEmpty() || version.before(until));
    }
  }

  public EngineManual {
    series = List.copyOf(series);
    modes = List.copyOf(modes);
    actions = List.copyOf(actions);
    parameters = List.copyOf(parameters);
  }

  /** Builds the reference from an engine's plugin. */
  public static EngineManual of(Engine engine) {
    var descriptor = engine.descriptor();
    List<Series> series = descriptor.series().stream().map(EngineManual::series).toList();
    return new EngineManual(
        descriptor.engine(),
        descriptor.displayName(),
        engine.plugin().id() + " " + engine.plugin().version(),
        series,
        descriptor.modes().stream().map(EngineManual::mode).toList(),
        engine.actions(),
        settings(engine));
  }

  /** Builds the reference from an Engine object. */
  public static EngineManual of(EngineSpec engine, EngineTraits traits) {
    return new EngineManual(
        engine.type(),
        engine.displayName(),
        engine.plugin().id() + " " + engine.plugin().version(),
        engine.series().stream()
            .map(series ->
                new Series(
                    series.name(),
                    Objects.requireNonNull(traits.series().get(series.name())).since(),
                    series.until()))
            .toList(),
        engine.modes().stream()
            .map(mode ->
                new ModeEntry(
                    mode.name(),
                    mode.minimumUnits(),
                    Objects.toString(mode.topologyKind(), ""),
                    mode.description()))
            .toList(),
        engine.actions().stream().map(ActionSummary::of).toList(),
        engine.parameters().stream()
            .map(parameter ->
                new Setting(
                    parameter.name(),
                    parameter.allowed(),
                    parameter.defaultValue(),
                    inForce(Impact.valueOf(parameter.impact().toUpperCase(Locale.ROOT))),
                    Objects.toString(parameter.since(), ""),
                    Objects.toString(parameter.until(), ""),
                    parameter.description(),
                    parameter.series()))
            .toList());
  }

  /** Returns a version that stands for the last release of a series. */
  public static EngineVersion lastRelease(EngineSeries series) {
    return series(series).lastRelease();
  }

  /** Returns the newest release series of the standard edition. */
  public Series newestSeries() {
    return series.reversed().stream()
        .filter(one -> one.qualifier().isEmpty())
        .findFirst()
        .orElseGet(series::getLast);
  }

  /** Finds a release series by its name, by a version, or by a version prefix. */
  public Optional<Series> seriesOf(String text) {
    return series.stream()
        .filter(one -> one.name().equals(text))
        .findFirst()
        .or(() ->
            EngineVersion.tryParse(text)
                .flatMap(
                    version -> series.stream().filter(one -> one.contains(version)).findFirst()))
        .or(() ->
            series.reversed().stream()
                .filter(one -> (one.since() + ".").startsWith(text + "."))
                .findFirst());
  }

  /**
   * Returns the parameters of a version, by name.
   *
   * @param text anything that {@link #seriesOf} accepts; a series stands for its last release
   */
  public Map<String, Setting> settings(String text) {
    var settings = new TreeMap<String, Setting>();
    seriesOf(text)
        .ifPresent(one -> {
          EngineVersion version =
              EngineVersion.tryParse(text).filter(one::contains).orElseGet(one::lastRelease);
          parameters.stream()
              .filter(setting -> setting.existsIn(one, version))
              .forEach(setting -> settings.putIfAbsent(setting.name(), setting));
        });
    return settings;
  }

  private static Series series(EngineSeries one) {
    return new Series(one.name(), one.since().toString(), one.until().toString());
  }

  private static ModeEntry mode(Mode mode) {
    return new ModeEntry(mode.name(), mode.minimumUnits(), mode.topologyKind(), mode.description());
  }

  private static List<Setting> settings(Engine engine) {
    return seriesByParameter(engine.descriptor(), engine::parameters).entrySet().stream()
        .map(entry ->
            setting(
                NewSetDefaults.applyTo(entry.getKey(), engine.revisedDefaults()),
                List.copyOf(entry.getValue())))
        .toList();
  }

  /**
   * Returns each parameter with the names of the release series whose first or last release has it.
   */
  public static Map<Parameter, Set<String>> seriesByParameter(
      EngineDescriptor engine, Function<EngineVersion, ParameterCatalog> catalogs) {
    var series = new LinkedHashMap<Parameter, Set<String>>();
    for (Series one : engine.series().stream().map(EngineManual::series).toList()) {
      Stream.of(one.lastRelease(), EngineVersion.parse(one.since()))
          .flatMap(version -> catalogs.apply(version).all().stream())
          .forEach(parameter ->
              series.computeIfAbsent(parameter, any -> new LinkedHashSet<>()).add(one.name()));
    }
    return series;
  }

  private static Setting setting(Parameter parameter, List<String> series) {
    EngineVersion since = parameter.served().since();
    EngineVersion until = parameter.served().until();
    return new Setting(
        parameter.name(),
        parameter.allowed(),
        parameter.defaultValue(),
        inForce(parameter),
        since == null ? "" : since.toString(),
        until == null ? "" : until.toString(),
        parameter.description(),
        series);
  }

  /** Describes when a changed value takes effect. */
  public static String inForce(Parameter parameter) {
    return inForce(parameter.impact());
  }

  private static String inForce(Impact impact) {
    return switch (impact) {
      case DYNAMIC -> "at once";
      case RESTART -> "after a restart";
      case IMMUTABLE -> "in a new set";
    };
  }
}
