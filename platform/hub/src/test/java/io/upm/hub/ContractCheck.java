package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.SpecVersion;
import io.upm.hub.api.HubJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Validates responses against {@code openapi.yaml}. An undeclared property is an error. */
public final class ContractCheck {
  private static final ObjectNode DOCUMENT = load();
  private static final Map<String, JsonSchema> SCHEMAS = new ConcurrentHashMap<>();

  /** An operation of the contract. */
  public record Operation(String method, String path, JsonNode definition) {
    public boolean isPublic() {
      return definition.has("security") && definition.path("security").isEmpty();
    }

    boolean matches(String requestMethod, String requestPath) {
      return method.equals(requestMethod)
          && requestPath.matches(path.replaceAll("\\{\\w+}", "[^/]+"));
    }
  }

  private ContractCheck() {}

  public static List<Operation> operations() {
    var operations = new ArrayList<Operation>();
    DOCUMENT
        .path("paths")
        .forEachEntry((path, methods) ->
            methods.forEachEntry((method, definition) ->
                operations.add(new Operation(method.toUpperCase(Locale.ROOT), path, definition))));
    return operations;
  }

  /**
   * Fails unless the contract declares this status, media type and body.
   *
   * @param path below {@code /api/v1}, without the query
   */
  public static void validateResponse(
      String method, String path, int status, String contentType, String body) {
    String what =
        "%s %s answered %d %s %s"
            .formatted(
                method,
                path,
                status,
                contentType,
                body.substring(0, Math.min(body.length(), 2_000)));
    JsonNode response =
        status >= 400
            ? DOCUMENT.at("/components/responses/Problem")
            : operations().stream()
                .filter(operation -> operation.matches(method, path))
                .findFirst()
                .map(operation ->
                    resolve(operation.definition().path("responses").path(String.valueOf(status))))
                .orElse(MissingNode.getInstance());
    assertThat(response.isMissingNode())
        .as("The status is not in openapi.yaml: %s", what)
        .isFalse();
    if (!response.has("content")) {
      assertThat(body).as(what).isEmpty();
      return;
    }
    String mediaType = contentType.split(";", 2)[0].strip();
    JsonNode schema = response.path("content").path(mediaType).path("schema");
    assertThat(schema.isMissingNode())
        .as("The media type is not in openapi.yaml: %s", what)
        .isFalse();
    if (schema.has("$ref")) {
      assertThat(schemaAt(schema.path("$ref").asText()).validate(parse(body))).as(what).isEmpty();
    }
  }

  /** Validates a value that has no response of its own, such as a line of a stream. */
  public static void validate(String schemaName, JsonNode value) {
    assertThat(schemaAt("#/components/schemas/" + schemaName).validate(value))
        .as("%s", value)
        .isEmpty();
  }

  static JsonNode parse(String json) {
    try {
      return HubJson.MAPPER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new AssertionError("This is not JSON: " + json, e);
    }
  }

  private static JsonNode resolve(JsonNode node) {
    return node.has("$ref") ? DOCUMENT.at(node.path("$ref").asText().substring(1)) : node;
  }

  private static JsonSchema schemaAt(String reference) {
    return SCHEMAS.computeIfAbsent(
        reference,
        _ -> {
          ObjectNode root =
              HubJson.object().put("$ref", reference.replace("components/schemas", "$defs"));
          root.set(
              "$defs",
              parse(
                  DOCUMENT
                      .at("/components/schemas")
                      .toString()
                      .replace("#/components/schemas/", "#/$defs/")));
          return JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012)
              .getSchema(
                  root, SchemaValidatorsConfig.builder().formatAssertionsEnabled(true).build());
        });
  }

  private static ObjectNode load() {
    try (InputStream file = ContractCheck.class.getResourceAsStream("/openapi.yaml")) {
      var document = (ObjectNode) new YAMLMapper().readTree(file);
      for (JsonNode schema : document.at("/components/schemas")) {
        if (schema.has("properties") && !schema.has("additionalProperties")) {
          ((ObjectNode) schema).put("additionalProperties", false);
        }
        schema
            .path("properties")
            .valueStream()
            .filter(property -> property.path("format").asText().equals("password"))
            .forEach(property -> ((ObjectNode) property).remove("format"));
      }
      return document;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
