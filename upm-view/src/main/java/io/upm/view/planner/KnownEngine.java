package io.upm.view.planner;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.EngineEdition;
import io.upm.api.EngineSpec;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Optional;

/** The content of an Engine object. */
public record KnownEngine(EngineSpec spec, List<EngineEdition> editions) {
  private static final JsonMapper JSON = new JsonMapper();

  public static KnownEngine of(JsonNode object) {
    return new KnownEngine(
        JSON.convertValue(object.path("spec"), EngineSpec.class), editionsOf(object));
  }

  public List<String> editionNames() {
    return editions.stream().map(EngineEdition::name).toList();
  }

  /** Returns a mode, or the engine's first one for an empty name. */
  public Optional<EngineSpec.Mode> mode(String name) {
    return spec.modes().stream()
        .filter(mode -> name.isEmpty() || mode.name().equals(name))
        .findFirst();
  }

  /** A qualified version names its edition itself. Any other is in the first matching series. */
  Optional<String> editionOf(String versionText) {
    return EngineVersion.tryParse(versionText).stream()
        .flatMap(version ->
            spec.series().stream()
                .filter(
                    series -> version.atLeast(series.since()) && version.before(series.until())))
        .limit(1)
        .flatMap(
            series -> editions.stream().filter(edition -> edition.series().contains(series.name())))
        .map(EngineEdition::name)
        .findFirst();
  }

  private static List<EngineEdition> editionsOf(JsonNode engine) {
    String json = engine.at("/metadata/annotations").path(EngineEdition.ANNOTATION).asText("[]");
    try {
      return List.of(JSON.readValue(json, EngineEdition[].class));
    } catch (JsonProcessingException e) {
      // The runtime restores an annotation that someone has edited.
      return List.of();
    }
  }
}
