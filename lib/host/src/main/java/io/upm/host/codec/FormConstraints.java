package io.upm.host.codec;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import jakarta.validation.constraints.Size;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Expresses the constraints that {@link Constraints} checks as keywords of a {@link FormSchema}.
 */
final class FormConstraints {
  /** Matches what may surround the words of a pattern: groups, case flags and optional blanks. */
  private static final String AROUND_WORDS = "\\(\\?i[:)]|\\(\\?:|\\\\s\\*|\\)\\??|[(|]";

  /**
   * Finds syntax that JavaScript lacks or reads differently: flags, atomic groups, possessive
   * quantifiers, intersections and some escapes.
   */
  private static final java.util.regex.Pattern JAVA_ONLY =
      java.util.regex.Pattern.compile("\\(\\?[^:=!<]|[*+?}]\\+|&&|\\\\[AGHPQRVXZaehpvz]");

  private FormConstraints() {}

  static ObjectNode choice(List<String> values) {
    ObjectNode schema = FormSchema.ofType("string");
    values.forEach(schema.putArray("enum")::add);
    return schema;
  }

  /** Returns the schema with its bounds, and with the choices if it is that of a string. */
  static ObjectNode apply(ObjectNode schema, List<Annotation> annotations, List<String> hinted) {
    String type = schema.path("type").asText();
    List<String> choices = hinted.isEmpty() ? wordsOfPattern(annotations) : hinted;
    if (type.equals("string") && !choices.isEmpty()) {
      return isFlag(choices, annotations) ? FormSchema.ofType("boolean") : choice(choices);
    }
    String length =
        switch (type) {
          case "array" -> "Items";
          case "object" -> "Properties";
          default -> "Length";
        };
    for (Annotation annotation : annotations) {
      switch (annotation) {
        case NotBlank _, NotEmpty _ -> raise(schema, "min" + length, 1);
        case Min one -> raise(schema, "minimum", one.value());
        case Positive _ -> raise(schema, "minimum", 1);
        case PositiveOrZero _ -> raise(schema, "minimum", 0);
        case Max one -> schema.put("maximum", one.value());
        case Size one -> {
          if (one.min() > 0) {
            raise(schema, "min" + length, one.min());
          }
          if (one.max() < Integer.MAX_VALUE) {
            schema.put("max" + length, one.max());
          }
        }
        // Bean Validation matches the whole value, but a schema's pattern matches anywhere in it.
        case Pattern one when !JAVA_ONLY.matcher(one.regexp()).find() ->
            schema.put("pattern", "^(?:" + one.regexp() + ")$");
        default -> {
          // A form can't check this one. The host still does.
        }
      }
    }
    return schema;
  }

  private static void raise(ObjectNode schema, String bound, long value) {
    schema.put(bound, Math.max(value, schema.path(bound).asLong(value)));
  }

  /** Returns the words of a pattern that allows nothing else, such as {@code (zstd|gzip)?}. */
  private static List<String> wordsOfPattern(List<Annotation> annotations) {
    for (Annotation annotation : annotations) {
      if (annotation instanceof Pattern pattern) {
        List<String> words =
            Stream.of(pattern.regexp().split(AROUND_WORDS, -1))
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
        if (words.stream()
            .allMatch(word -> word.matches("[\\w-]+") && word.matches(pattern.regexp()))) {
          return words;
        }
      }
    }
    return List.of();
  }

  /** Whether a string only has the values true and false, and the codec accepts booleans for it. */
  private static boolean isFlag(List<String> choices, List<Annotation> annotations) {
    List<Constraints.Constraint> constraints = Constraints.of(annotations);
    return Set.of("true", "false").containsAll(choices)
        && choices.stream()
            .map(word -> BooleanNode.valueOf(Boolean.parseBoolean(word)))
            .map(flag ->
                ScalarCoercion.coerce(
                    RecordValidator.Kind.TEXT,
                    List.of(),
                    value -> constraints.stream().allMatch(one -> one.allows(value)),
                    flag))
            .allMatch(TextNode.class::isInstance);
  }
}
