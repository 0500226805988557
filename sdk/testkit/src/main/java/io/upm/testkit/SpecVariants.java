package io.upm.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Generates specs that each differ from a valid one in one place, to imitate users' mistakes. */
final class SpecVariants {
  private final JsonNode valid;
  private final List<JsonNode> variants = new ArrayList<>();

  private SpecVariants(JsonNode valid) {
    this.valid = valid;
  }

  static List<JsonNode> of(JsonNode valid) {
    var all = new SpecVariants(valid);
    all.variants.add(JsonNodeFactory.instance.objectNode());
    all.vary("", valid);
    return all.variants;
  }

  private void vary(String path, JsonNode node) {
    if (node instanceof ObjectNode object) {
      object
          .properties()
          .forEach(entry -> {
            String inner = path + "/" + entry.getKey();
            change(path, parent -> ((ObjectNode) parent).remove(entry.getKey()));
            for (JsonNode other : invalidValues(entry.getValue())) {
              change(path, parent -> ((ObjectNode) parent).set(entry.getKey(), other));
            }
            vary(inner, entry.getValue());
          });
    } else if (node instanceof ArrayNode array) {
      change(path, list -> ((ArrayNode) list).removeAll());
      for (int index = 0; index < array.size(); index++) {
        JsonNode element = array.get(index);
        change(path, list -> ((ArrayNode) list).add(element));
        vary(path + "/" + index, element);
      }
    }
  }

  private static List<JsonNode> invalidValues(JsonNode value) {
    if (value.isTextual()) {
      return List.of(
          TextNode.valueOf(""),
          TextNode.valueOf("-"),
          TextNode.valueOf("no such 'thing' `\"\\; --"),
          TextNode.valueOf("x".repeat(300)));
    }
    return value.isNumber()
        ? List.of(IntNode.valueOf(0), IntNode.valueOf(-1), IntNode.valueOf(Integer.MAX_VALUE))
        : List.of();
  }

  private void change(String path, Consumer<JsonNode> change) {
    JsonNode variant = valid.deepCopy();
    change.accept(variant.at(path));
    variants.add(variant);
  }
}
