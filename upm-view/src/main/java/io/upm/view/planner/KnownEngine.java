package io.upm.view.planner;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.EngineEdition;
import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.spi.engine.EngineVersion;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The content of an Engine object.
 *
 * @param traits empty if a runtime before 0.3.0 has published it
 */
public record KnownEngine(
    EngineSpec spec, List<EngineEdition> editions, Optional<EngineTraits> traits) {
  private static final JsonMapper JSON = new JsonMapper();

  public static KnownEngine of(JsonNode object) {
    return new KnownEngine(
        JSON.convertValue(object.path("spec"), EngineSpec.class),
        annotation(object, EngineEdition.ANNOTATION, EngineEdition[].class)
            .map(Arrays::asList)
            .orElse(List.of()),
        annotation(object, EngineTraits.ANNOTATION, EngineTraits.class));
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

  /** Returns an object's annotations with this engine's. */
  public Map<String, String> annotate(Map<String, String> existing) {
    var annotations = new TreeMap<>(existing);
    annotations.remove(EngineEdition.ANNOTATION);
    if (!editions.isEmpty()) {
      annotations.put(EngineEdition.ANNOTATION, JSON.valueToTree(editions).toString());
    }
    traits.ifPresent(
        known -> annotations.put(EngineTraits.ANNOTATION, JSON.valueToTree(known).toString()));
    return annotations;
  }

  private static <T> Optional<T> annotation(JsonNode engine, String key, Class<T> type) {
    try {
      return Optional.ofNullable(
          JSON.readValue(engine.at("/metadata/annotations").path(key).asText("null"), type));
    } catch (JsonProcessingException e) {
      // The runtime restores an annotation that someone has edited.
      return Optional.empty();
    }
  }
}
