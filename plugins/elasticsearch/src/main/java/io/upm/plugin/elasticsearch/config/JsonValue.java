package io.upm.plugin.elasticsearch.config;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A JSON value, from a response or a file. A missing field reads as empty, because {@code
 * filter_path} omits empty objects.
 */
public record JsonValue(JsonElement element) {
  public static final JsonValue MISSING = new JsonValue(JsonNull.INSTANCE);
  private static final Gson WRITER =
      new GsonBuilder().serializeNulls().disableHtmlEscaping().setPrettyPrinting().create();

  public static JsonValue parse(String text) {
    return new JsonValue(JsonParser.parseString(text));
  }

  /** Writes maps, lists and plain values. The result is valid YAML too. */
  public static String write(Object value) {
    return WRITER.toJson(value) + "\n";
  }

  public JsonValue at(String... path) {
    JsonElement current = element;
    for (String name : path) {
      if (!current.isJsonObject() || !current.getAsJsonObject().has(name)) {
        return MISSING;
      }
      current = current.getAsJsonObject().get(name);
    }
    return new JsonValue(current);
  }

  /**
   * Returns the value as a string. The items of an array are joined with commas, as in a list
   * setting.
   */
  public String text(String... path) {
    JsonValue value = at(path);
    return value.element.isJsonPrimitive()
        ? value.element.getAsString()
        : String.join(",", value.texts());
  }

  public long number(String... path) {
    String text = text(path);
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }

  public List<JsonValue> items(String... path) {
    JsonElement value = at(path).element;
    return value.isJsonArray()
        ? value.getAsJsonArray().asList().stream().map(JsonValue::new).toList()
        : List.of();
  }

  public List<String> texts(String... path) {
    return items(path).stream().map(JsonValue::text).toList();
  }

  public SortedMap<String, JsonValue> fields(String... path) {
    JsonElement value = at(path).element;
    var fields = new TreeMap<String, JsonValue>();
    if (value.isJsonObject()) {
      value
          .getAsJsonObject()
          .asMap()
          .forEach((name, field) -> fields.put(name, new JsonValue(field)));
    }
    return fields;
  }

  /** Returns the text of every leaf, keyed by its dotted path. */
  public SortedMap<String, String> flatten() {
    var leaves = new TreeMap<String, String>();
    fields()
        .forEach((name, field) -> {
          if (field.element.isJsonObject()) {
            field.flatten().forEach((below, text) -> leaves.put(name + "." + below, text));
          } else {
            leaves.put(name, field.text());
          }
        });
    return leaves;
  }
}
