package io.upm.host.codec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.upm.spi.Problem;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts a plugin's records to and from JSON. Each loaded plugin has its own codec, so Jackson's
 * caches of its classes are released with it.
 *
 * <p>The JSON is validated first: unknown and missing fields, types, allowed values, and the
 * Jakarta Validation annotations on the components. A component is required if it is
 * {@code @NotNull}, {@code @NotBlank}, {@code @NotEmpty} or primitive, and has no
 * {@code @JsonProperty(defaultValue)}. An absent component gets its default. Without a default, a
 * list, set, map or {@code Optional} is empty, and anything else is null.
 */
public final class RecordCodec {
  private static final int CACHED_TYPES = 200;
  private static final TypeReference<Map<String, Object>> MAP = new TypeReference<>() {};

  private final JsonMapper mapper;

  /**
   * @param loader class loader of the records
   */
  public RecordCodec(ClassLoader loader) {
    JsonMapper.Builder builder =
        JsonMapper.builder()
            .typeFactory(
                TypeFactory.defaultInstance()
                    .withClassLoader(loader)
                    .withCache(new LRUMap<>(CACHED_TYPES / 10, CACHED_TYPES)))
            .addModule(new Jdk8Module())
            .serializationInclusion(JsonInclude.Include.NON_ABSENT)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    var emptyForNull = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
    for (Class<?> container : List.of(Collection.class, List.class, Set.class, Map.class)) {
      builder.withConfigOverride(container, override -> override.setSetterInfo(emptyForNull));
    }
    this.mapper = builder.build();
  }

  /**
   * Converts JSON to a record.
   *
   * @param type the record's class
   * @param tree the JSON
   * @param path the tree's location in problem messages, such as {@code spec}
   */
  public <T extends Record> Conversion<T> read(Class<T> type, JsonNode tree, String path) {
    JsonNode complete = tree.deepCopy();
    List<Problem> problems = new RecordValidator(mapper).check(type, complete, path);
    if (!problems.isEmpty()) {
      return Conversion.refused(problems);
    }
    try {
      return Conversion.of(mapper.treeToValue(complete, type));
    } catch (JsonProcessingException | IllegalArgumentException e) {
      return Conversion.refused(List.of(problem(e, complete, path)));
    } catch (LinkageError | StackOverflowError | AssertionError e) {
      return Conversion.refused(
          List.of(
              new Problem(path, RecordValidator.excerpt(complete), DetachedThrowable.summary(e))));
    }
  }

  /**
   * Like {@link #read(Class, JsonNode, String)}, from text.
   *
   * @throws IllegalArgumentException if the text is not JSON
   */
  public <T extends Record> Conversion<T> read(Class<T> type, String json, String path) {
    try {
      return read(type, mapper.readTree(json), path);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(path + " is not JSON: " + e.getOriginalMessage(), e);
    }
  }

  /**
   * Like {@link #read(Class, JsonNode, String)}, from maps, lists, strings, numbers and booleans.
   */
  public <T extends Record> Conversion<T> read(Class<T> type, Map<String, ?> tree, String path) {
    return read(type, mapper.<JsonNode>valueToTree(tree), path);
  }

  /** Returns a copy with defaults, and without the fields that the record doesn't have. */
  public JsonNode withoutUnknownFields(Class<? extends Record> type, JsonNode tree) {
    JsonNode known = tree.deepCopy();
    new RecordValidator(mapper).check(type, known, "");
    return known;
  }

  /** Converts a record to JSON, omitting nulls and empty Optionals. */
  public JsonNode write(Record value) {
    return mapper.valueToTree(value);
  }

  /** Converts a record to maps, lists, strings, numbers and booleans. */
  public Map<String, Object> writeMap(Record value) {
    return mapper.convertValue(value, MAP);
  }

  /** Returns the schema of the form for a record. */
  public FormSchema form(Class<? extends Record> type) {
    return FormSchema.of(type, new RecordValidator(mapper));
  }

  /** Validates a record that was not created by {@link #read}. */
  public List<Problem> check(Record value, String path) {
    return new RecordValidator(mapper).check(value.getClass(), write(value), path);
  }

  private static Problem problem(Exception failure, JsonNode tree, String path) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    if (!(failure instanceof JsonMappingException mapping)) {
      return new Problem(path, RecordValidator.excerpt(tree), DetachedThrowable.summary(root));
    }
    var where = new StringBuilder(path);
    JsonNode node = tree;
    for (JsonMappingException.Reference step : mapping.getPath()) {
      if (step.getFieldName() == null) {
        where.append('[').append(step.getIndex()).append(']');
        node = node.path(step.getIndex());
      } else {
        where.append('.').append(step.getFieldName());
        node = node.path(step.getFieldName());
      }
    }
    String reason =
        switch (root) {
          case JsonProcessingException json -> json.getOriginalMessage();
          case IllegalArgumentException invalid -> String.valueOf(invalid.getMessage());
          default -> DetachedThrowable.summary(root);
        };
    return new Problem(where.toString(), RecordValidator.excerpt(node), reason);
  }
}
