package io.upm.host.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.spi.Problem;
import io.upm.spi.config.Spelling;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Validates JSON against a record, field by field, and fills in defaults. It reports all problems
 * at once, before any code of the record runs. Scalars are coerced to the record's types by {@link
 * ScalarCoercion}.
 */
final class RecordValidator {
  private static final int MAX_EXCERPT_LENGTH = 80;

  /** The element type of a raw collection. */
  private static final AnnotatedType ANYTHING = Object[].class.getAnnotatedSuperclass();

  private final JsonMapper mapper;
  private final List<Problem> problems = new ArrayList<>();

  RecordValidator(JsonMapper mapper) {
    this.mapper = mapper;
  }

  /**
   * Returns all problems. The tree gets defaults and coerced values, and loses its unknown fields.
   */
  List<Problem> check(Class<? extends Record> type, JsonNode tree, String path) {
    checkRecord(type, tree, path);
    return List.copyOf(problems);
  }

  /** Abbreviates a value for a message. */
  static String excerpt(JsonNode value) {
    String text = value.isValueNode() ? value.asText() : value.toString();
    return text.length() <= MAX_EXCERPT_LENGTH ? text : text.substring(0, MAX_EXCERPT_LENGTH) + "…";
  }

  private void checkRecord(Class<?> type, JsonNode tree, String path) {
    if (!(tree instanceof ObjectNode object)) {
      refuse(path, tree, "an object");
      return;
    }
    List<RecordField> fields = RecordField.of(type);
    Set<String> misspelt = rejectUnknownFields(fields, object, path);
    object.retain(fields.stream().map(RecordField::name).toList());
    for (RecordField field : fields) {
      if (!misspelt.contains(field.name())) {
        checkField(field, object, path + "." + field.name());
      }
    }
  }

  /** Rejects unknown fields. Returns the known fields that they probably misspell. */
  private Set<String> rejectUnknownFields(
      List<RecordField> fields, ObjectNode object, String path) {
    List<String> known = fields.stream().map(RecordField::name).toList();
    var misspelt = new HashSet<String>();
    for (Iterator<String> names = object.fieldNames(); names.hasNext(); ) {
      String name = names.next();
      if (!known.contains(name)) {
        List<String> suggestions =
            Spelling.meant(name, known).stream().filter(one -> !object.has(one)).toList();
        problems.add(
            new Problem(
                path,
                name,
                suggestions.isEmpty()
                    ? "there is no such field; known fields: " + String.join(", ", known)
                    : "write " + String.join(" or ", suggestions)));
        misspelt.addAll(suggestions);
      }
    }
    return misspelt;
  }

  private void checkField(RecordField field, ObjectNode object, String path) {
    if (!object.hasNonNull(field.name())) {
      field.defaultValue().ifPresent(value -> object.set(field.name(), value));
    }
    JsonNode value = object.get(field.name());
    if (value != null && !value.isNull()) {
      object.set(field.name(), checkValue(field.type(), field.annotations(), value, path));
    } else if (field.required()) {
      problems.add(new Problem(path, "", describeAllowed(field.type(), field.annotations())));
    }
  }

  /** Validates a value and returns it in the record's type. */
  private JsonNode checkValue(
      AnnotatedType type, List<Annotation> annotations, JsonNode given, String path) {
    Class<?> rawType = RecordField.raw(type.getType());
    if (rawType == Optional.class) {
      AnnotatedType inner = argument(type, 0);
      return checkValue(inner, mergeAnnotations(annotations, inner), given, path);
    }
    Predicate<JsonNode> allowed =
        one -> Constraints.of(annotations).stream().allMatch(constraint -> constraint.allows(one));
    JsonNode value = ScalarCoercion.coerce(Kind.of(rawType), choices(rawType), allowed, given);
    if (!matchesType(rawType, value) || !allowed.test(value)) {
      boolean unquoted = Kind.of(rawType) == Kind.TEXT && (given.isNumber() || given.isBoolean());
      refuse(
          path, given, describeAllowed(type, annotations) + (unquoted ? "; put it in quotes" : ""));
      return value;
    }
    if (rawType.isRecord()) {
      checkRecord(rawType, value, path);
    } else if (value instanceof ArrayNode array) {
      AnnotatedType element =
          type instanceof AnnotatedArrayType of
              ? of.getAnnotatedGenericComponentType()
              : argument(type, 0);
      for (int index = 0; index < array.size(); index++) {
        array.set(index, checkElement(element, array.get(index), path + "[" + index + "]"));
      }
    } else if (Map.class.isAssignableFrom(rawType)) {
      AnnotatedType element = argument(type, 1);
      value
          .properties()
          .forEach(entry ->
              entry.setValue(checkElement(element, entry.getValue(), path + "." + entry.getKey())));
    }
    return value;
  }

  private JsonNode checkElement(AnnotatedType type, JsonNode value, String path) {
    List<Annotation> annotations = List.of(type.getAnnotations());
    if (!value.isNull()) {
      return checkValue(type, annotations, value, path);
    }
    problems.add(new Problem(path, "", describeAllowed(type, annotations)));
    return value;
  }

  private boolean matchesType(Class<?> type, JsonNode value) {
    return switch (Kind.of(type)) {
      case TEXT -> value.isTextual();
      case INTEGER -> value.isIntegralNumber() && (isWideInteger(type) || value.canConvertToInt());
      case NUMBER -> value.isNumber();
      case BOOLEAN -> value.isBoolean();
      case CHOICE -> value.isTextual() && choices(type).contains(value.textValue());
      case LIST -> value.isArray();
      case OBJECT -> value.isObject();
      case OTHER -> true;
    };
  }

  private static boolean isWideInteger(Class<?> type) {
    return type == long.class || type == Long.class || type == java.math.BigInteger.class;
  }

  /** Describes the values that a field accepts. */
  private String describeAllowed(AnnotatedType type, List<Annotation> annotations) {
    Class<?> rawType = RecordField.raw(type.getType());
    if (rawType == Optional.class) {
      AnnotatedType inner = argument(type, 0);
      return describeAllowed(inner, mergeAnnotations(annotations, inner));
    }
    String kind =
        switch (Kind.of(rawType)) {
          case TEXT -> "text";
          case INTEGER -> "a whole number";
          case NUMBER -> "a number";
          case BOOLEAN -> "true or false";
          case CHOICE -> "one of " + String.join(", ", choices(rawType));
          case LIST -> "a list";
          case OBJECT -> "an object";
          case OTHER -> "a value";
        };
    String bounds =
        Constraints.of(annotations).stream()
            .map(Constraints.Constraint::description)
            .filter(words -> !words.isEmpty())
            .collect(Collectors.joining(", "));
    return bounds.isEmpty() ? kind : kind + ", " + bounds;
  }

  /** Returns an enum's constants in their JSON form and order, or an empty list for other types. */
  List<String> choices(Class<?> type) {
    return !type.isEnum()
        ? List.of()
        : Arrays.stream(type.getEnumConstants())
            .map(constant -> mapper.convertValue(constant, String.class))
            .toList();
  }

  private void refuse(String path, JsonNode value, String allowed) {
    problems.add(new Problem(path, excerpt(value), allowed));
  }

  static List<Annotation> mergeAnnotations(List<Annotation> outer, AnnotatedType inner) {
    var all = new HashSet<>(outer);
    all.addAll(List.of(inner.getAnnotations()));
    return List.copyOf(all);
  }

  static AnnotatedType argument(AnnotatedType type, int index) {
    return type instanceof AnnotatedParameterizedType generic
        ? generic.getAnnotatedActualTypeArguments()[index]
        : ANYTHING;
  }

  /** The kind of JSON value that represents a Java type. */
  enum Kind {
    TEXT,
    INTEGER,
    NUMBER,
    BOOLEAN,
    CHOICE,
    LIST,
    OBJECT,
    OTHER;

    private static final Set<Class<?>> INTEGER_TYPES =
        Set.of(
            int.class,
            Integer.class,
            long.class,
            Long.class,
            short.class,
            Short.class,
            java.math.BigInteger.class);
    private static final Set<Class<?>> DECIMAL_TYPES =
        Set.of(double.class, Double.class, float.class, Float.class, java.math.BigDecimal.class);

    static Kind of(Class<?> type) {
      if (CharSequence.class.isAssignableFrom(type)) {
        return TEXT;
      }
      if (INTEGER_TYPES.contains(type)) {
        return INTEGER;
      }
      if (DECIMAL_TYPES.contains(type)) {
        return NUMBER;
      }
      if (type == boolean.class || type == Boolean.class) {
        return BOOLEAN;
      }
      if (type.isEnum()) {
        return CHOICE;
      }
      if (type.isArray() || Collection.class.isAssignableFrom(type)) {
        return LIST;
      }
      return type.isRecord() || Map.class.isAssignableFrom(type) ? OBJECT : OTHER;
    }
  }
}
