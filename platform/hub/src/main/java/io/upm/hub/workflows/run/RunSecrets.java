package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.HubJson;
import io.upm.hub.workflows.definition.ParameterSchema;
import io.upm.operations.plan.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Hides the secrets among a run's parameters wherever they appear. A parameter is secret if its
 * schema or its name says so. It does no I/O.
 */
public final class RunSecrets {
  private static final String MASK = "<redacted>";
  private static final int MAX_MESSAGE_LENGTH = 2000;

  private final List<String> values = new ArrayList<>();
  private final JsonNode shownParameters;
  private final Redaction redaction;

  public RunSecrets(ParameterSchema schema, JsonNode parameters) {
    JsonNode masked = mask(parameters, schema.json(), /* secret= */ false);
    redaction = new Redaction(values);
    shownParameters = redaction.object(masked);
  }

  public JsonNode shownParameters() {
    return shownParameters;
  }

  String text(String text) {
    return redaction.text(text);
  }

  /** Also hides a short secret, if the text is nothing else. */
  String value(String text) {
    return !text.isEmpty() && values.contains(text) ? MASK : text(text);
  }

  /** Also shortens it to what the store keeps. */
  String message(String text) {
    String redacted = text(text);
    return redacted.length() > MAX_MESSAGE_LENGTH
        ? redacted.substring(0, MAX_MESSAGE_LENGTH - 1) + "…"
        : redacted;
  }

  public JsonNode json(JsonNode json) {
    return redaction.object(withoutValues(json));
  }

  /** {@link Redaction} ignores short values, since they could be words within a text. */
  private JsonNode withoutValues(JsonNode json) {
    if (json.isValueNode()) {
      return json.isTextual() && values.contains(json.asText()) ? TextNode.valueOf(MASK) : json;
    }
    JsonNode copy = json.deepCopy();
    if (copy instanceof ObjectNode object) {
      object.properties().forEach(field -> field.setValue(withoutValues(field.getValue())));
    } else if (copy instanceof ArrayNode items) {
      items.removeAll().addAll(json.valueStream().map(this::withoutValues).toList());
    }
    return copy;
  }

  private JsonNode mask(JsonNode value, JsonNode schema, boolean secret) {
    if (value.isObject()) {
      ObjectNode object = HubJson.object();
      for (Map.Entry<String, JsonNode> field : value.properties()) {
        JsonNode own =
            schema.path("properties").has(field.getKey())
                ? schema.path("properties").path(field.getKey())
                : schema.path("additionalProperties");
        object.set(field.getKey(), mask(field.getValue(), own, isSecret(field.getKey())));
      }
      return object;
    }
    if (value.isArray()) {
      return HubJson.MAPPER
          .createArrayNode()
          .addAll(
              value.valueStream().map(item -> mask(item, schema.path("items"), secret)).toList());
    }
    if ((secret || ParameterSchema.isPassword(schema)) && (value.isTextual() || value.isNumber())) {
      values.add(value.asText());
      return TextNode.valueOf(MASK);
    }
    return value;
  }

  /** In the REST API, the field {@code secret} is the name of a Secret. */
  private static boolean isSecret(String name) {
    return (Redaction.isSecret(name) && !name.equals("secret"))
        || name.toLowerCase(Locale.ROOT).matches(".*encryption[-_]?key");
  }
}
