package io.upm.runtime.definition;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * Finds breaking changes between two versions of a CRD. Every manifest that was accepted before
 * must still be accepted, so a change counts as breaking unless it is provably compatible.
 */
public final class CrdCompatibility {
  /** The API server and the runtime write these fields, so they don't affect users' manifests. */
  private static final Set<String> IGNORED_FIELDS =
      Set.of("apiVersion", "kind", "metadata", "status");

  private final JsonNode before;
  private final JsonNode after;
  private final List<String> changes = new ArrayList<>();

  private CrdCompatibility(JsonNode before, JsonNode after) {
    this.before = before;
    this.after = after;
  }

  /** Returns the name of a CRD. */
  public static String name(JsonNode definition) {
    return definition.path("metadata").path("name").asText();
  }

  /**
   * Compares two versions of one CRD.
   *
   * @return one message for each breaking change; empty if there are none
   */
  public static List<String> breakingChanges(JsonNode before, JsonNode after) {
    return new CrdCompatibility(before.path("spec"), after.path("spec")).compare();
  }

  private List<String> compare() {
    requireSame("scope", before.path("scope"), after.path("scope"));
    for (String name : List.of("kind", "plural")) {
      requireSame("names." + name, before.path("names").path(name), after.path("names").path(name));
    }
    for (JsonNode version : before.path("versions")) {
      if (version.path("served").asBoolean()) {
        compareVersion(version);
      }
    }
    return List.copyOf(changes);
  }

  private void requireSame(String what, JsonNode one, JsonNode other) {
    if (!one.equals(other)) {
      changes.add(
          "%s changed from %s to %s".formatted(what, one.asText(), other.asText("nothing")));
    }
  }

  private void compareVersion(JsonNode old) {
    String name = old.path("name").asText();
    Optional<JsonNode> updated =
        StreamSupport.stream(after.path("versions").spliterator(), false)
            .filter(version -> version.path("name").asText().equals(name))
            .filter(version -> version.path("served").asBoolean())
            .findFirst();
    if (updated.isEmpty()) {
      changes.add("version %s was removed".formatted(name));
      return;
    }
    for (String subresource : List.of("status", "scale")) {
      if (old.path("subresources").has(subresource)
          && !updated.get().path("subresources").has(subresource)) {
        changes.add("subresource %s was removed".formatted(subresource));
      }
    }
    changes.addAll(
        SchemaCompatibility.breakingChanges(schema(old), schema(updated.get()), IGNORED_FIELDS));
  }

  private static JsonNode schema(JsonNode version) {
    return version.path("schema").path("openAPIV3Schema");
  }
}
