package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Reads a workflow's YAML as JSON, and adds the line to each error. Tags create no objects, and
 * only JSON's scalars are recognized, so that {@code on} and {@code 22:00} stay strings.
 */
public final class WorkflowYaml {
  public static final String FIELD = "source";

  private static final int MAX_DEPTH = 30;

  /** Aliases can expand a short file without bounds. */
  private static final int MAX_VALUES = 10_000;

  /** Aliases repeat long texts, and each value's path repeats its keys. */
  private static final int MAX_CHARACTERS = 1 << 20;

  private final Map<String, Integer> lines = new HashMap<>();
  private int values;
  private long characters;

  private WorkflowYaml() {}

  /**
   * @param reader throws problems whose field is a path such as {@code steps[2].timeout}
   */
  static <T> T read(String source, Function<ObjectNode, T> reader) {
    var yaml = new WorkflowYaml();
    Node document = compose(source);
    try {
      return reader.apply((ObjectNode) yaml.toJson(document, "", 0));
    } catch (ApiProblem problem) {
      String field = problem.errors().isEmpty() ? "" : problem.errors().getFirst().field();
      throw ApiProblem.invalid(
          FIELD, "Line %d, %s".formatted(yaml.lineOf(field), problem.detail()));
    }
  }

  private static Node compose(String source) {
    var options = new LoaderOptions();
    options.setNestingDepthLimit(MAX_DEPTH);
    try {
      if (new Yaml(options).compose(new StringReader(source)) instanceof MappingNode mapping) {
        return mapping;
      }
    } catch (MarkedYAMLException e) {
      throw ApiProblem.invalid(
          FIELD,
          "Line %d is not valid YAML: %s. Within {…} and […], put a reference in quotes."
              .formatted(e.getProblemMark().getLine() + 1, e.getProblem()));
    } catch (YAMLException e) {
      throw ApiProblem.invalid(FIELD, "The file is not valid YAML: %s.".formatted(e.getMessage()));
    }
    throw ApiProblem.invalid(FIELD, "The file must be YAML with the fields name, title and steps.");
  }

  private JsonNode toJson(Node node, String path, int depth) {
    lines.putIfAbsent(path, node.getStartMark().getLine() + 1);
    if (++values > MAX_VALUES || depth > MAX_DEPTH) {
      throw ApiProblem.invalid(
          path, "Use at most %d values, nested at most %d deep.".formatted(MAX_VALUES, MAX_DEPTH));
    }
    characters +=
        path.length() + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
    if (characters > MAX_CHARACTERS) {
      throw ApiProblem.invalid(
          "",
          "With its aliases expanded, a workflow may have %d KiB.".formatted(MAX_CHARACTERS >> 10));
    }
    return switch (node) {
      case MappingNode mapping -> toObject(mapping, path, depth);
      case SequenceNode sequence -> {
        ArrayNode items = HubJson.MAPPER.createArrayNode();
        for (Node item : sequence.getValue()) {
          items.add(toJson(item, "%s[%d]".formatted(path, items.size()), depth + 1));
        }
        yield items;
      }
      case ScalarNode scalar ->
          scalar.isPlain() ? toScalar(scalar.getValue()) : TextNode.valueOf(scalar.getValue());
      default -> NullNode.getInstance();
    };
  }

  private ObjectNode toObject(MappingNode mapping, String path, int depth) {
    ObjectNode object = HubJson.object();
    for (NodeTuple entry : mapping.getValue()) {
      if (!(entry.getKeyNode() instanceof ScalarNode key)) {
        throw ApiProblem.invalid(path, "The name of a field must be a string.");
      }
      String field = (path.isEmpty() ? "" : path + ".") + key.getValue();
      lines.put(field, key.getStartMark().getLine() + 1);
      if (object.has(key.getValue())) {
        throw ApiProblem.invalid(field, "This field is given twice. Remove one of them.");
      }
      object.set(key.getValue(), toJson(entry.getValueNode(), field, depth + 1));
    }
    return object;
  }

  private static JsonNode toScalar(String text) {
    if (text.matches("-?(0|[1-9]\\d{0,17})")) {
      long number = Long.parseLong(text);
      return number == (int) number ? IntNode.valueOf((int) number) : LongNode.valueOf(number);
    }
    if (text.matches("-?(0|[1-9]\\d{0,17})\\.\\d{1,18}")) {
      // It keeps its last zero, so that the version 17.10 doesn't become 17.1.
      return DecimalNode.valueOf(new BigDecimal(text));
    }
    return switch (text) {
      case "true", "True", "TRUE" -> BooleanNode.TRUE;
      case "false", "False", "FALSE" -> BooleanNode.FALSE;
      case "", "~", "null" -> NullNode.getInstance();
      default -> TextNode.valueOf(text);
    };
  }

  /** A field that is missing has the line of its parent. */
  private int lineOf(String field) {
    String known = field;
    while (!lines.containsKey(known) && !known.isEmpty()) {
      known =
          known.substring(0, Math.max(0, Math.max(known.lastIndexOf('.'), known.lastIndexOf('['))));
    }
    return lines.getOrDefault(known, 1);
  }
}
