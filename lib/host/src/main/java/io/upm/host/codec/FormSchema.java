package io.upm.host.codec;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.host.codec.RecordValidator.Kind;
import io.upm.spi.action.FormField;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The JSON schema from which a form for a plugin's record is generated. It uses a closed subset:
 * strings, integers, numbers, booleans, arrays, maps and nested objects, without references or
 * alternatives. Any other component is described as text or as a map, and listed as unsupported.
 *
 * @param json the schema, which refers to no class of the plugin
 * @param unsupported one message for each component that a form can't show faithfully
 */
public record FormSchema(ObjectNode json, List<String> unsupported) {
  /** The position of a property in its form. It is needed because the API server sorts keys. */
  private static final String ORDER = "x-order";

  private static final String ADVANCED = "x-advanced";
  private static final String HIDDEN = "x-hidden";

  public FormSchema {
    unsupported = List.copyOf(unsupported);
  }

  static FormSchema of(Class<? extends Record> record, RecordValidator validator) {
    var generator = new Generator(validator);
    return new FormSchema(generator.record(record, ""), generator.unsupported);
  }

  private static final class Generator {
    private final RecordValidator validator;
    private final List<String> unsupported = new ArrayList<>();
    private final Set<Class<?>> enclosing = new HashSet<>();

    Generator(RecordValidator validator) {
      this.validator = validator;
    }

    ObjectNode record(Class<?> record, String path) {
      ObjectNode schema = ofType("object");
      if (!enclosing.add(record)) {
        unsupported.add("%s contains itself: use a record that isn't recursive".formatted(path));
        return schema.set("additionalProperties", ofType("string"));
      }
      ObjectNode properties = schema.putObject("properties");
      for (RecordField field : RecordField.of(record)) {
        ObjectNode property =
            field(field, path.isEmpty() ? field.name() : path + "." + field.name());
        properties.set(field.name(), property.put(ORDER, properties.size()));
        if (field.required()) {
          schema.withArrayProperty("required").add(field.name());
        }
      }
      enclosing.remove(record);
      return schema;
    }

    private ObjectNode field(RecordField field, String path) {
      Optional<FormField> hint = field.annotation(FormField.class);
      ObjectNode schema = value(field.type(), field.annotations(), hint, path);
      field
          .annotation(JsonPropertyDescription.class)
          .ifPresent(description -> schema.put("description", description.value()));
      field.defaultValue().ifPresent(value -> schema.set("default", inTypeOf(schema, value)));
      if (hint.filter(FormField::advanced).isPresent()) {
        schema.put(ADVANCED, true);
      }
      if (hint.filter(FormField::hidden).isPresent()) {
        if (field.required()) {
          unsupported.add(
              "%s is required but hidden: show it, or give it a default".formatted(path));
        } else {
          schema.put(HIDDEN, true);
        }
      }
      return schema;
    }

    private ObjectNode value(
        AnnotatedType type, List<Annotation> annotations, Optional<FormField> hint, String path) {
      Class<?> raw = RecordField.raw(type.getType());
      if (raw == Optional.class) {
        AnnotatedType inner = RecordValidator.argument(type, 0);
        return value(inner, RecordValidator.mergeAnnotations(annotations, inner), hint, path);
      }
      ObjectNode schema =
          switch (Kind.of(raw)) {
            case TEXT -> ofType("string");
            case INTEGER -> ofType("integer");
            case NUMBER -> ofType("number");
            case BOOLEAN -> ofType("boolean");
            case CHOICE -> FormConstraints.choice(validator.choices(raw));
            case LIST -> ofType("array").set("items", element(itemType(type), hint, path + "[]"));
            case OBJECT ->
                raw.isRecord()
                    ? record(raw, path)
                    : ofType("object")
                        .set(
                            "additionalProperties",
                            element(RecordValidator.argument(type, 1), hint, path + ".*"));
            case OTHER -> otherAsText(raw, hint, path);
          };
      return FormConstraints.apply(
          schema, annotations, hint.map(one -> List.of(one.choices())).orElse(List.of()));
    }

    private ObjectNode element(AnnotatedType type, Optional<FormField> hint, String path) {
      return value(type, List.of(type.getAnnotations()), hint, path);
    }

    private ObjectNode otherAsText(Class<?> type, Optional<FormField> hint, String path) {
      if (hint.filter(one -> one.text() || one.hidden()).isEmpty()) {
        unsupported.add(
            ("%s has the type %s: use a string, number, boolean, enum, list, map or record,"
                    + " or add @FormField(text = true)")
                .formatted(path, type.getSimpleName()));
      }
      return ofType("string");
    }

    private static AnnotatedType itemType(AnnotatedType list) {
      return list instanceof AnnotatedArrayType array
          ? array.getAnnotatedGenericComponentType()
          : RecordValidator.argument(list, 0);
    }

    /** A string that is shown as a boolean has its default as text. */
    private static JsonNode inTypeOf(ObjectNode schema, JsonNode value) {
      return value.isTextual() && schema.path("type").asText().equals("boolean")
          ? JsonNodeFactory.instance.booleanNode(value.asBoolean())
          : value;
    }
  }

  static ObjectNode ofType(String type) {
    return JsonNodeFactory.instance.objectNode().put("type", type);
  }
}
