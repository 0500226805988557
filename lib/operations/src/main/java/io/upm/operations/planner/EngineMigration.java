package io.upm.operations.planner;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.EngineEdition;
import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.api.Names;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Opens an Engine object from UPM 0.4.0 or earlier, which has its editions and traits in JSON
 * annotations.
 *
 * <p>The runtime writes these annotations beside the fields for as long as it supports the tool and
 * the hub of 0.4.0. Without them, those refuse each edition, and delete a set without warning of
 * the sets that depend on it.
 */
public final class EngineMigration {
  private static final String EDITIONS = Names.GROUP + "/editions";
  private static final String TRAITS = Names.GROUP + "/traits";
  private static final JsonMapper JSON = new JsonMapper();

  private EngineMigration() {}

  static EngineSpec readSpec(JsonNode object) {
    EngineSpec spec = JSON.convertValue(object.path("spec"), EngineSpec.class);
    return spec.traits() != null
        ? spec
        : spec.with(
            annotation(object, EDITIONS, EngineEdition[].class)
                .map(Arrays::asList)
                .orElse(spec.editions()),
            annotation(object, TRAITS, EngineTraits.class).orElse(null));
  }

  /** Returns an object's annotations with those that repeat this spec. */
  public static Map<String, String> annotate(Map<String, String> existing, EngineSpec spec) {
    var annotations = new TreeMap<>(existing);
    annotations.remove(EDITIONS);
    if (!spec.editions().isEmpty()) {
      annotations.put(EDITIONS, JSON.valueToTree(spec.editions()).toString());
    }
    if (spec.traits() != null) {
      annotations.put(TRAITS, JSON.valueToTree(spec.traits()).toString());
    }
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
