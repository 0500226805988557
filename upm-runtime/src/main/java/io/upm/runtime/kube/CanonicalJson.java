package io.upm.runtime.kube;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.host.archive.Digests;
import java.nio.charset.StandardCharsets;

/**
 * Serializes objects to canonical JSON, with sorted keys and without unset fields. Equal objects
 * therefore have equal hashes, whichever library version created them.
 */
public final class CanonicalJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(
                  JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS))
          .build();

  private CanonicalJson() {}

  /** Converts an object to a JSON tree. */
  public static JsonNode tree(Object object) {
    return MAPPER.valueToTree(object);
  }

  /** Returns the SHA-256 of the object's JSON, in lower-case hexadecimal. */
  public static String hash(Object object) {
    try {
      byte[] text = MAPPER.writeValueAsString(object).getBytes(StandardCharsets.UTF_8);
      return Digests.sha256(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("can't serialize to JSON: " + object.getClass(), e);
    }
  }
}
