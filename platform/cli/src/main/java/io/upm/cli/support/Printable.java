package io.upm.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Makes text from other users safe for a terminal. Control characters could move the cursor and
 * overwrite a plan, and bidirectional controls could reorder it, so both are shown as escapes.
 */
public final class Printable {
  private static final Pattern UNSAFE =
      Pattern.compile(
          "[\\p{Cc}\\p{Zl}\\p{Zp}\\x{61C}\\x{200E}\\x{200F}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}&&[^\\n]]");

  private Printable() {}

  /** Returns the text on one line, so that it can't pose as further lines of the output. */
  public static String line(String text) {
    return escape(text.replaceAll("\\r?\\n|\\t", " "));
  }

  /** Returns a field of a reply on one line. It is empty if the field is absent. */
  public static String field(JsonNode object, String name) {
    return line(object.path(name).asText(""));
  }

  /** Returns a copy of a reply in which each string is one printable line. */
  public static JsonNode tree(JsonNode node) {
    if (node.isArray()) {
      return JsonNodeFactory.instance
          .arrayNode()
          .addAll(node.valueStream().map(Printable::tree).toList());
    }
    if (node.isObject()) {
      ObjectNode copy = JsonNodeFactory.instance.objectNode();
      node.forEachEntry((name, value) -> copy.set(name, tree(value)));
      return copy;
    }
    return node.isTextual() ? TextNode.valueOf(line(node.asText())) : node;
  }

  /** Returns the text's lines. The caller indents or marks them. */
  public static List<String> lines(String text) {
    return text.stripTrailing().lines().map(Printable::line).toList();
  }

  /** Keeps line feeds. The escapes are those of JSON, so a JSON document keeps its values. */
  public static String escape(String text) {
    return UNSAFE
        .matcher(text)
        .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
  }
}
