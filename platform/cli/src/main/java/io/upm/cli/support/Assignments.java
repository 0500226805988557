package io.upm.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads arguments of the form {@code NAME=VALUE}. */
public final class Assignments {
  private static final JsonMapper JSON = new JsonMapper();

  private Assignments() {}

  /** Returns the values by name. A value is text, and may contain further equals signs. */
  public static Map<String, String> flat(List<String> arguments) {
    var values = new LinkedHashMap<String, String>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      String name = argument.substring(0, Math.max(0, equals)).strip();
      if (name.isEmpty()) {
        throw new CliException(
            ExitCodes.USAGE, "\"%s\" is not of the form NAME=VALUE".formatted(argument));
      }
      values.put(name, argument.substring(equals + 1).strip());
    }
    return values;
  }

  /**
   * Returns the values as a tree. A dot in a name selects a field of an object, unless it follows a
   * backslash. A value in braces or brackets is JSON.
   */
  public static ObjectNode nested(List<String> arguments) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    flat(arguments)
        .forEach((name, value) -> {
          List<String> path =
              Stream.of(name.split("(?<!\\\\)\\.", -1))
                  .map(part -> part.replace("\\.", "."))
                  .toList();
          ObjectNode parent = root;
          for (String field : path.subList(0, path.size() - 1)) {
            if (parent.has(field) && !parent.path(field).isObject()) {
              throw new CliException(
                  ExitCodes.USAGE,
                  "%s: \"%s\" already has a value, so it can't have fields".formatted(name, field));
            }
            parent = parent.withObjectProperty(field);
          }
          parent.set(path.getLast(), parse(name, value));
        });
    return root;
  }

  private static JsonNode parse(String name, String value) {
    if (!value.startsWith("{") && !value.startsWith("[")) {
      return JsonNodeFactory.instance.textNode(value);
    }
    try {
      return JSON.readTree(value);
    } catch (JsonProcessingException e) {
      throw new CliException(
          ExitCodes.USAGE,
          "%s: %s is not valid JSON. Write a list as [\"a\",\"b\"], and an object as {\"a\":\"b\"}"
              .formatted(name, value));
    }
  }
}
