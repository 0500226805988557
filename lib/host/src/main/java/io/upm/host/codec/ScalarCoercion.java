package io.upm.host.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Coerces YAML scalars that have missing or superfluous quotes, such as {@code overwrite: true} for
 * a string or {@code parallel: "4"} for a number.
 */
final class ScalarCoercion {
  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}(\\.\\d{1,18})?");

  private ScalarCoercion() {}

  /**
   * Returns the value in the expected type, or unchanged if that is ambiguous. A number never
   * becomes a string, because YAML has already read 8.10 as 8.1, 2024_01 as 202401 and 0010 as 8.
   *
   * @param choices the constants of an enum, matched case-insensitively
   * @param allowed whether the field accepts a value
   */
  static JsonNode coerce(
      RecordValidator.Kind kind,
      List<String> choices,
      Predicate<JsonNode> allowed,
      JsonNode value) {
    if (kind == RecordValidator.Kind.TEXT) {
      return value.isBoolean() && isUnambiguous(value.booleanValue(), allowed)
          ? TextNode.valueOf(value.asText())
          : value;
    }
    if (!value.isTextual()) {
      return value;
    }
    String text = value.textValue();
    return switch (kind) {
      case INTEGER ->
          INTEGER.matcher(text).matches() ? LongNode.valueOf(Long.parseLong(text)) : value;
      case NUMBER ->
          NUMBER.matcher(text).matches() ? DecimalNode.valueOf(new BigDecimal(text)) : value;
      case BOOLEAN -> text.equals("true") || text.equals("false") ? booleanNode(text) : value;
      case CHOICE ->
          choices.contains(text)
              ? value
              : choices.stream()
                  .filter(text::equalsIgnoreCase)
                  .findFirst()
                  .<JsonNode>map(TextNode::valueOf)
                  .orElse(value);
      case TEXT, LIST, OBJECT, OTHER -> value;
    };
  }

  /** Returns whether the field accepts no other word that YAML reads as the same boolean. */
  private static boolean isUnambiguous(boolean expected, Predicate<JsonNode> allowed) {
    return Stream.of(expected ? "true y yes on" : "false n no off")
        .flatMap(words -> Stream.of(words.split(" ")))
        .flatMap(word ->
            Stream.of(
                word,
                word.toUpperCase(Locale.ROOT),
                word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1)))
        .noneMatch(
            word -> !word.equals(String.valueOf(expected)) && allowed.test(TextNode.valueOf(word)));
  }

  private static JsonNode booleanNode(String text) {
    return BooleanNode.valueOf(Boolean.parseBoolean(text));
  }
}
