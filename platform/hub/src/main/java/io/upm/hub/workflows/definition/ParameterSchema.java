package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The form of a workflow, in the subset of JSON Schema that the console renders. It turns what a
 * user has typed into clean values, and does no I/O.
 */
public record ParameterSchema(ObjectNode json) {
  private static final List<String> TYPES =
      List.of("string", "integer", "number", "boolean", "array", "object");
  private static final List<String> PICKERS =
      List.of("cluster", "project", "database", "plugin", "backupStore", "backup");
  private static final List<String> COUNTS =
      List.of("minLength", "maxLength", "minItems", "maxItems");
  private static final String[] KEYWORDS =
      """
      type title description default examples enum pattern format minLength maxLength minimum \
      maximum minItems maxItems items properties required additionalProperties x-picker x-cluster \
      x-project x-advanced\
      """
          .split(" ", -1);
  private static final int MAX_ITEMS = 1000;

  /** Checks the field {@code parameters} of a file, and numbers its properties for the form. */
  static ParameterSchema parse(RequestFields file) {
    RequestFields schema = file.object("parameters");
    schema.choice("type", List.of("object"));
    schema.tree().put("type", "object").withObjectProperty("properties");
    check(schema);
    return new ParameterSchema(schema.tree());
  }

  private static void check(RequestFields schema) {
    schema.only(KEYWORDS);
    ObjectNode tree = schema.tree();
    String type = schema.choice("type", TYPES).orElseThrow(() -> schema.missing("type"));
    tree.put("type", type);
    schema.choice("format", List.of("password", "date-time")).ifPresent(v -> tree.put("format", v));
    schema.choice("x-picker", PICKERS).ifPresent(picker -> tree.put("x-picker", picker));
    schema.flag("x-advanced").ifPresent(advanced -> tree.put("x-advanced", advanced));
    List.of("title", "description", "x-cluster", "x-project")
        .forEach(name -> schema.text(name).ifPresent(text -> tree.put(name, text)));
    List.of("enum", "examples").forEach(schema::texts);
    COUNTS.forEach(name -> schema.integer(name, 0, 16_384).ifPresent(n -> tree.put(name, n)));
    List.of("minimum", "maximum")
        .forEach(name -> number(schema, name).ifPresent(bound -> tree.put(name, bound)));
    schema.verbatim("pattern").ifPresent(pattern -> checkPattern(schema.path("pattern"), pattern));
    if (type.equals("array")) {
      check(schema.object("items"));
    }
    if (tree.path("additionalProperties").isObject()) {
      check(schema.object("additionalProperties"));
    }
    checkProperties(schema);
    if (schema.has("default")) {
      if (isPassword(tree)) {
        throw ApiProblem.invalid(
            schema.path("default"),
            "A password has no default, since all users can read the file.");
      }
      tree.set("default", read(schema, "default", tree));
    }
  }

  private static void checkProperties(RequestFields schema) {
    RequestFields properties = schema.object("properties");
    List<String> names = namesOf(properties.tree());
    for (String name : names) {
      if (!name.matches("[A-Za-z][\\w-]{0,62}")) {
        throw ApiProblem.notAllowed(
            properties.path(name), name, "letters, digits and dashes, starting with a letter");
      }
      check(properties.object(name));
      properties.object(name).tree().put("x-order", names.indexOf(name));
    }
    for (String name : schema.texts("required")) {
      if (!names.contains(name)) {
        throw ApiProblem.notAllowed(
            schema.path("required"), name, "one of the properties: " + String.join(", ", names));
      }
    }
  }

  private static void checkPattern(String field, String pattern) {
    try {
      var _ = Pattern.compile(pattern);
    } catch (PatternSyntaxException e) {
      throw ApiProblem.notAllowed(field, pattern, "a regular expression");
    }
  }

  List<String> names() {
    return namesOf(json.path("properties"));
  }

  /**
   * Returns the values with their defaults, and without those that are empty.
   *
   * @throws ApiProblem for the first value that is invalid or missing
   */
  public ObjectNode read(JsonNode values) {
    return readProperties(RequestFields.of(values, "parameters"), json);
  }

  public static boolean isPassword(JsonNode schema) {
    return schema.path("format").asText().equals("password");
  }

  private static ObjectNode readProperties(RequestFields values, JsonNode schema) {
    JsonNode properties = schema.path("properties");
    values.only(namesOf(properties).toArray(String[]::new));
    ObjectNode clean = HubJson.object();
    properties.forEachEntry((name, property) -> {
      JsonNode given = read(values, name, property);
      JsonNode value = given.isMissingNode() ? property.path("default") : given;
      if (!value.isMissingNode()) {
        clean.set(name, value.deepCopy());
      } else if (schema.path("required").valueStream().anyMatch(v -> v.asText().equals(name))) {
        throw values.missing(name);
      }
    });
    return clean;
  }

  private static JsonNode read(RequestFields values, String name, JsonNode schema) {
    if (!values.has(name)) {
      return MissingNode.getInstance();
    }
    Optional<? extends JsonNode> value =
        switch (schema.path("type").asText()) {
          case "boolean" -> values.flag(name).map(BooleanNode::valueOf);
          case "integer" ->
              values
                  .integer(
                      name,
                      schema.path("minimum").asInt(-999_999_999),
                      schema.path("maximum").asInt(999_999_999))
                  .map(IntNode::valueOf);
          case "number" -> readNumber(values, name, schema).map(DecimalNode::valueOf);
          case "array" -> Optional.of(readItems(values, name, schema));
          case "object" -> Optional.of(readObject(values.object(name), schema));
          default -> readText(values, name, schema).map(TextNode::valueOf);
        };
    if (value.isPresent() && schema.has("enum")) {
      RequestFields.parseChoice(values.path(name), value.get().asText(), choices(schema));
    }
    return value.isPresent() ? value.get() : MissingNode.getInstance();
  }

  private static JsonNode readObject(RequestFields values, JsonNode schema) {
    if (!schema.path("properties").isEmpty()) {
      return readProperties(values, schema);
    }
    if (!schema.path("additionalProperties").isObject()) {
      // It may be a merge patch, in which null has a meaning.
      return values.tree().deepCopy();
    }
    ObjectNode map = HubJson.object();
    namesOf(values.tree())
        .forEach(key -> map.set(key, read(values, key, schema.path("additionalProperties"))));
    return map.removeIf(JsonNode::isMissingNode);
  }

  private static JsonNode readItems(RequestFields values, String name, JsonNode schema) {
    JsonNode given = values.tree().path(name);
    int minimum = schema.path("minItems").asInt(0);
    int maximum = schema.path("maxItems").asInt(MAX_ITEMS);
    ArrayNode items = HubJson.MAPPER.createArrayNode();
    if (given.isArray() && given.size() <= maximum) {
      for (JsonNode item : given) {
        String field = "%s[%d]".formatted(values.path(name), items.size());
        items.add(
            read(
                RequestFields.of(HubJson.object().set(field, item), ""),
                field,
                schema.path("items")));
      }
      if (items.removeIf(JsonNode::isMissingNode).size() >= minimum) {
        return items;
      }
    }
    throw ApiProblem.invalid(
        values.path(name), "It must be a list of %d to %d items.".formatted(minimum, maximum));
  }

  private static Optional<BigDecimal> readNumber(
      RequestFields values, String name, JsonNode schema) {
    Optional<BigDecimal> number = number(values, name);
    number.ifPresent(value -> {
      if (schema.has("minimum") && value.compareTo(schema.path("minimum").decimalValue()) < 0) {
        throw ApiProblem.notAllowed(
            values.path(name), value.toPlainString(), "at least " + schema.path("minimum"));
      }
      if (schema.has("maximum") && value.compareTo(schema.path("maximum").decimalValue()) > 0) {
        throw ApiProblem.notAllowed(
            values.path(name), value.toPlainString(), "at most " + schema.path("maximum"));
      }
    });
    return number;
  }

  private static Optional<BigDecimal> number(RequestFields values, String name) {
    return values
        .text(name)
        .map(text -> {
          if (!text.matches("[-+]?\\d{1,18}(\\.\\d{1,18})?([eE][-+]?\\d)?")) {
            throw ApiProblem.notAllowed(values.path(name), text, "a number such as 1.5");
          }
          return new BigDecimal(text);
        });
  }

  private static Optional<String> readText(RequestFields values, String name, JsonNode schema) {
    values.requireNoFraction(name);
    if (schema.has("enum")) {
      return values.choice(name, choices(schema));
    }
    String field = values.path(name);
    if (schema.path("format").asText().equals("date-time")) {
      return values.time(name).map(Instant::toString);
    }
    Optional<String> value =
        (isPassword(schema) ? values.verbatim(name) : values.forSpec().text(name))
            .map(text -> schema.has("x-picker") ? text.toLowerCase(Locale.ROOT) : text);
    value.ifPresent(text -> {
      String shown = isPassword(schema) ? "(hidden)" : text;
      int length = text.codePointCount(0, text.length());
      if (length < schema.path("minLength").asInt(0)) {
        throw ApiProblem.notAllowed(
            field, shown, "at least %s characters".formatted(schema.path("minLength")));
      }
      if (length > schema.path("maxLength").asInt(Integer.MAX_VALUE)) {
        throw ApiProblem.notAllowed(
            field, shown, "at most %s characters".formatted(schema.path("maxLength")));
      }
      if (!BoundedPattern.find(field, schema.path("pattern").asText(), text)) {
        throw ApiProblem.notAllowed(
            field, shown, "a value that matches " + schema.path("pattern").asText());
      }
    });
    return value;
  }

  private static List<String> choices(JsonNode schema) {
    return schema.path("enum").valueStream().map(JsonNode::asText).toList();
  }

  private static List<String> namesOf(JsonNode object) {
    return object.propertyStream().map(Map.Entry::getKey).toList();
  }
}
