package io.upm.host.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A record component as a JSON field. It defines for both the codec and the CRDs which fields are
 * required and what their defaults are.
 *
 * @param name the name in JSON
 * @param type the type with its type annotations
 * @param annotations annotations on the component itself
 */
public record RecordField(String name, AnnotatedType type, List<Annotation> annotations) {
  /** Used only for trees, so it never caches a plugin's class. */
  private static final JsonMapper JSON = new JsonMapper();

  public RecordField {
    annotations = List.copyOf(annotations);
  }

  /** Returns the components of a record in declaration order. */
  public static List<RecordField> of(Class<?> record) {
    var fields = new ArrayList<RecordField>();
    for (RecordComponent component : record.getRecordComponents()) {
      fields.add(of(record, component));
    }
    return fields;
  }

  private static RecordField of(Class<?> record, RecordComponent component) {
    List<Annotation> annotations;
    try {
      // Jackson's and Jakarta's annotations do not target record components, so the compiler puts
      // them on the component's private field.
      annotations =
          Arrays.asList(record.getDeclaredField(component.getName()).getDeclaredAnnotations());
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("a record has a field for each component", e);
    }
    String name =
        find(annotations, JsonProperty.class)
            .map(JsonProperty::value)
            .filter(value -> !value.isEmpty())
            .orElse(component.getName());
    return new RecordField(name, component.getAnnotatedType(), annotations);
  }

  /** Returns whether the field must be present. */
  public boolean required() {
    boolean wanted =
        has(NotNull.class)
            || has(NotBlank.class)
            || has(NotEmpty.class)
            || (type.getType() instanceof Class<?> plain && plain.isPrimitive());
    return wanted && defaultValue().isEmpty();
  }

  /**
   * Returns the default of an absent field: a string for string and enum types, and otherwise
   * parsed as JSON.
   */
  public Optional<JsonNode> defaultValue() {
    return annotation(JsonProperty.class)
        .map(JsonProperty::defaultValue)
        .filter(text -> !text.isEmpty())
        .map(this::literal);
  }

  private JsonNode literal(String text) {
    Class<?> plain = raw(type.getType());
    if (CharSequence.class.isAssignableFrom(plain) || plain.isEnum()) {
      return TextNode.valueOf(text);
    }
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return TextNode.valueOf(text);
    }
  }

  /** Returns the simple names of Jakarta constraints that neither the codec nor a CRD enforces. */
  public List<String> uncheckedConstraints() {
    return annotations.stream()
        .map(Annotation::annotationType)
        .filter(kind -> kind.getPackage().equals(NotNull.class.getPackage()))
        .filter(kind -> !Constraints.CHECKED.contains(kind))
        .map(Class::getSimpleName)
        .toList();
  }

  public <A extends Annotation> Optional<A> annotation(Class<A> wanted) {
    return find(annotations, wanted);
  }

  private boolean has(Class<? extends Annotation> wanted) {
    return annotation(wanted).isPresent();
  }

  static Class<?> raw(Type type) {
    return switch (type) {
      case Class<?> plain -> plain;
      case ParameterizedType generic -> (Class<?>) generic.getRawType();
      default -> Object.class;
    };
  }

  private static <A extends Annotation> Optional<A> find(
      List<Annotation> annotations, Class<A> wanted) {
    return annotations.stream().filter(wanted::isInstance).map(wanted::cast).findFirst();
  }
}
