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
public final class Narrowing {
  /** The API server and the runtime write these fields, so they don't affect users' manifests. */
  private static final Set<String> NOT_THE_USERS =
      Set.of("apiVersion", "kind", "metadata", "status");

  private final JsonNode before;
  private final JsonNode after;
  private final List<String> found = new ArrayList<>();

  private Narrowing(JsonNode before, JsonNode after) {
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
  public static List<String> between(JsonNode before, JsonNode after) {
    return new Narrowing(before.path("spec"), after.path("spec")).found();
  }

  private List<String> found() {
    same("scope", before.path("scope"), after.path("scope"));
    for (String name : List.of("kind", "plural")) {
      same("names." + name, before.path("names").path(name), after.path("names").path(name));
    }
    for (JsonNode version : before.path("versions")) {
      if (version.path("served").asBoolean()) {
        version(version);
      }
    }
    return List.copyOf(found);
  }

  private void same(String what, JsonNode one, JsonNode other) {
    if (!one.equals(other)) {
      found.add("%s changed from %s to %s".formatted(what, one.asText(), other.asText("nothing")));
    }
  }

  private void version(JsonNode old) {
    String name = old.path("name").asText();
    Optional<JsonNode> fresh =
        StreamSupport.stream(after.path("versions").spliterator(), false)
            .filter(version -> version.path("name").asText().equals(name))
            .filter(version -> version.path("served").asBoolean())
            .findFirst();
    if (fresh.isEmpty()) {
      found.add("version %s was removed".formatted(name));
      return;
    }
    for (String subresource : List.of("status", "scale")) {
      if (old.path("subresources").has(subresource)
          && !fresh.get().path("subresources").has(subresource)) {
        found.add("subresource %s was removed".formatted(subresource));
      }
    }
    found.addAll(SchemaNarrowing.between(schema(old), schema(fresh.get()), NOT_THE_USERS));
  }

  private static JsonNode schema(JsonNode version) {
    return version.path("schema").path("openAPIV3Schema");
  }
}
