package io.upm.cli.ticket;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.text.TicketSettingsText;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the texts of {@code --set} to the types in a workflow's schema. So 17.10 stays a string
 * where a version is expected. The hub checks ranges, patterns and allowed values.
 */
final class WorkflowParameters {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i)(.*\\.)?(password|passphrase|secretKey|encryptionKey)");

  private final String workflow;
  private final JsonNode schema;
  private final ObjectNode values = JSON.createObjectNode();

  WorkflowParameters(JsonNode workflow) {
    this.workflow = Printable.field(workflow, "name");
    this.schema = workflow.path("schema");
  }

  /** Sets a value that other users of the machine can see, so it must not be a secret. */
  void setFromArgument(String name, String text) {
    JsonNode property = set(name, text);
    if (SECRET_NAME.matcher(name).matches() || hasSecret(property, text)) {
      throw new CliException(
          ExitCodes.USAGE,
          ("--set %1$s: other users of this machine can see a command's arguments. Put the value"
                  + " into a file, and use --set-file %1$s=FILE")
              .formatted(name));
    }
  }

  /** An object may have a password among its fields. */
  private static boolean hasSecret(JsonNode property, String text) {
    return TicketSettingsText.isSecret(property)
        || property
            .path("properties")
            .propertyStream()
            .anyMatch(field ->
                text.contains('"' + field.getKey() + '"') && hasSecret(field.getValue(), text));
  }

  /** Sets a value, and returns its schema. */
  JsonNode set(String name, String text) {
    JsonNode parentSchema = schema;
    ObjectNode parent = values;
    String rest = name;
    while (true) {
      // The key of a map may have dots, as a label's does.
      boolean isMap =
          !parentSchema.has("properties") && isObject(parentSchema) && !rest.equals(name);
      String[] parts = isMap ? new String[] {rest} : rest.split("\\.", 2);
      String key = isMap ? rest : fieldName(parentSchema, parts[0], name);
      JsonNode property =
          isMap
              ? parentSchema.path("additionalProperties")
              : parentSchema.path("properties").path(key);
      if (parts.length == 1) {
        parent.set(key, convert(name, text, property));
        return property;
      }
      parent = parent.path(key) instanceof ObjectNode existing ? existing : parent.putObject(key);
      parentSchema = property;
      rest = parts[1];
    }
  }

  /**
   * Returns the values.
   *
   * @throws CliException if required ones are missing
   */
  ObjectNode complete() {
    List<String> missing =
        schema
            .path("required")
            .valueStream()
            .map(JsonNode::asText)
            .filter(
                name -> !values.has(name) && !schema.path("properties").path(name).has("default"))
            .toList();
    if (!missing.isEmpty()) {
      throw usage(
          "workflow %s needs a value for: %s. Pass each with --set NAME=VALUE."
              .formatted(workflow, String.join(", ", missing)));
    }
    return values;
  }

  private static boolean isObject(JsonNode property) {
    return property.path("type").asText().equals("object");
  }

  /** Finds a field whatever its case, and also as {@code new-name} for {@code newName}. */
  private String fieldName(JsonNode parentSchema, String typed, String name) {
    List<String> known =
        parentSchema.path("properties").propertyStream().map(Map.Entry::getKey).toList();
    if (known.contains(typed)) {
      return typed;
    }
    return known.stream()
        .filter(typed.replaceAll("[-_]", "")::equalsIgnoreCase)
        .findFirst()
        .orElseThrow(() ->
            usage(
                "workflow %s has no parameter \"%s\".%s"
                    .formatted(
                        workflow,
                        name,
                        known.isEmpty()
                            ? ""
                            : " Use one of: %s.".formatted(String.join(", ", known)))));
  }

  private JsonNode convert(String name, String text, JsonNode property) {
    String type = property.path("type").asText("string");
    String plain = text.strip();
    if (type.equals("string") || plain.isEmpty()) {
      // The hub treats an empty value as omitted.
      return TextNode.valueOf(text);
    }
    return switch (type) {
      case "integer" -> {
        require(plain.matches("[+-]?\\d{1,18}"), name, plain, "a whole number");
        yield JSON.getNodeFactory().numberNode(Long.parseLong(plain));
      }
      case "number" -> {
        require(
            plain.matches("[+-]?(\\d{1,18}(\\.\\d{0,18})?|\\.\\d{1,18})"),
            name,
            plain,
            "a number such as 1.5");
        yield DecimalNode.valueOf(new BigDecimal(plain));
      }
      case "boolean" -> {
        require(plain.matches("(?i)true|yes|on|false|no|off"), name, plain, "true or false");
        yield BooleanNode.valueOf(plain.matches("(?i)true|yes|on"));
      }
      case "array" -> plain.startsWith("[") ? parseJson(name, plain) : list(name, plain, property);
      default -> parseJson(name, plain);
    };
  }

  private JsonNode list(String name, String text, JsonNode property) {
    ArrayNode items = JSON.createArrayNode();
    Stream.of(text.split(",", -1))
        .filter(item -> !item.isBlank())
        .forEach(item -> items.add(convert(name, item.strip(), property.path("items"))));
    return items;
  }

  /** The text may be from a file with a password, so the message doesn't quote it. */
  private JsonNode parseJson(String name, String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw usage(
          "%s: the value is not valid JSON. Write a list as a,b or [\"a\",\"b\"]. Write an object as {\"a\":\"b\"}, or set its fields as %s.a=b."
              .formatted(name, name));
    }
  }

  private void require(boolean valid, String name, String text, String allowed) {
    if (!valid) {
      throw usage("%s: \"%s\" is not allowed. Use %s.".formatted(name, text, allowed));
    }
  }

  private CliException usage(String message) {
    return new CliException(
        ExitCodes.USAGE,
        Printable.line(
            "%s For details, run: upm ticket workflows %s".formatted(message, workflow)));
  }
}
