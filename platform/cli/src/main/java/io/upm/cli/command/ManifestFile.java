package io.upm.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.YamlDocuments;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the manifests of one file. As with kubectl, the syntax is YAML 1.1 or JSON, and values
 * keep their types: an unquoted 17.10 reaches the API server as a number.
 */
public final class ManifestFile {
  private static final JsonMapper JSON = new JsonMapper();

  /**
   * One object of a file.
   *
   * @param place the file, and the line at which the object's document starts
   */
  public record Manifest(String place, GenericKubernetesResource object) {}

  private ManifestFile() {}

  /**
   * Parses all objects; a {@code List} counts as its items.
   *
   * @throws CliException with the file, the position and the cause of an error
   */
  public static List<Manifest> read(String file, String text) {
    var found = new ArrayList<Manifest>();
    new YamlDocuments(file, text, ExitCodes.FAILURE)
        .forEach(document -> add(document.value(), document, found));
    return found;
  }

  private static void add(JsonNode object, YamlDocuments.Document document, List<Manifest> found) {
    if (object.path("kind").asText().endsWith("List") && object.path("items").isArray()) {
      object.path("items").forEach(item -> add(item, document, found));
      return;
    }
    for (String field : List.of("apiVersion", "kind", "metadata.name")) {
      JsonNode value = object.at("/" + field.replace('.', '/'));
      if (!value.isTextual() || value.asText().isBlank()) {
        throw document.invalid("%s is missing, or is not a string".formatted(field));
      }
    }
    try {
      found.add(
          new Manifest(
              document.place(), JSON.treeToValue(object, GenericKubernetesResource.class)));
    } catch (JsonProcessingException e) {
      throw new CliException(
          ExitCodes.FAILURE, document.place() + ": metadata is invalid: " + e.getOriginalMessage());
    }
  }
}
