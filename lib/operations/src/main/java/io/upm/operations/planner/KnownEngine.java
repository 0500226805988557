package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineEdition;
import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.api.UnitSetSpec;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The content of an Engine object. */
public record KnownEngine(EngineSpec spec) {
  public static KnownEngine of(JsonNode object) {
    return new KnownEngine(EngineMigration.readSpec(object));
  }

  public List<EngineEdition> editions() {
    return spec.editions();
  }

  public Optional<EngineTraits> traits() {
    return Optional.ofNullable(spec.traits());
  }

  public List<String> editionNames() {
    return editions().stream().map(EngineEdition::name).toList();
  }

  /** Returns a mode, or the engine's first one for an empty name. */
  public Optional<EngineSpec.Mode> mode(String name) {
    return spec.modes().stream()
        .filter(mode -> name.isEmpty() || mode.name().equals(name))
        .findFirst();
  }

  /** Returns the release series that have a set's edition and version. */
  public Stream<EngineSpec.Series> seriesOf(UnitSetSpec set) {
    Optional<EngineEdition> own =
        editions().stream().filter(one -> one.name().equals(set.edition())).findFirst();
    return spec.series().stream()
        .filter(series -> isWithin(set, series.since(), series.until()))
        .filter(series ->
            editions().stream()
                .filter(one -> one.series().contains(series.name()))
                .findFirst()
                .equals(own));
  }

  public List<EngineSpec.Parameter> parametersOf(UnitSetSpec set) {
    List<String> series = seriesOf(set).map(EngineSpec.Series::name).toList();
    return spec.parameters().stream()
        .filter(one -> one.series().stream().anyMatch(series::contains))
        .filter(one -> isWithin(set, one.since(), one.until()))
        .toList();
  }

  private static boolean isWithin(UnitSetSpec set, @Nullable String since, @Nullable String until) {
    return EngineVersion.tryParse(set.version())
        .filter(version -> since == null || version.atLeast(since))
        .filter(version -> until == null || version.before(until))
        .isPresent();
  }

  /** A qualified version names its edition itself. Any other is in the first matching series. */
  Optional<String> editionOf(String versionText) {
    return EngineVersion.tryParse(versionText).stream()
        .flatMap(version ->
            spec.series().stream()
                .filter(
                    series -> version.atLeast(series.since()) && version.before(series.until())))
        .limit(1)
        .flatMap(series ->
            editions().stream().filter(edition -> edition.series().contains(series.name())))
        .map(EngineEdition::name)
        .findFirst();
  }
}
