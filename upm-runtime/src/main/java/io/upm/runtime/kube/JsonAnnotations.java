package io.upm.runtime.kube;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;

/** Reads and writes annotations whose value is a record as JSON. */
public final class JsonAnnotations {
  /** A later release may have added fields. */
  private static final JsonMapper MAPPER =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private JsonAnnotations() {}

  public static String write(Record value) {
    return CanonicalJson.tree(value).toString();
  }

  /** Returns empty if the annotation is missing or malformed. */
  public static <T extends Record> Optional<T> read(HasMetadata object, String key, Class<T> type) {
    Map<String, String> annotations = object.getMetadata().getAnnotations();
    String json = annotations == null ? null : annotations.get(key);
    try {
      return json == null ? Optional.empty() : Optional.ofNullable(MAPPER.readValue(json, type));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
