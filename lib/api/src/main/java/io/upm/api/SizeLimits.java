package io.upm.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.ObjectLimits.Excess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * The sizes that users may give an object of UPM's kinds, in bytes of compact JSON. They leave
 * space for what UPM derives from it. An object that is stored with more may keep its size.
 */
public final class SizeLimits {
  public static final int MAX_SPEC_BYTES = 128 << 10;

  /** Kubernetes allows 256 KiB of annotations, and UPM adds its own. */
  public static final int MAX_METADATA_BYTES = 160 << 10;

  /** The limit of a spec that the runtime may have derived: a Unit's or an Engine's. */
  public static final int MAX_DERIVED_SPEC_BYTES = 2 * MAX_SPEC_BYTES;

  /** Enough to stop, promote or upgrade an object that is over a limit. */
  public static final int SMALL_EDIT_BYTES = 1 << 10;

  private static final int SHOWN_KEY_LENGTH = 60;

  private SizeLimits() {}

  /**
   * Returns the limit that a new or changed object exceeds.
   *
   * @param old the stored object; a missing or null node for a new one
   */
  public static Optional<Excess> firstExcess(JsonNode object, JsonNode old) {
    boolean isUnit = object.path("kind").asText().equals("Unit");
    boolean isDerived = isUnit || object.path("kind").asText().equals("Engine");
    int limit = isDerived ? MAX_DERIVED_SPEC_BYTES : MAX_SPEC_BYTES;
    long spec = bytes(object.path("spec"));
    if (exceeds(spec, limit, bytes(old.path("spec")))) {
      return Optional.of(
          new Excess(largestField("spec", object.path("spec")), describe("the spec", spec, limit)));
    }
    long metadata = metadataBytes(object);
    return isUnit || !exceeds(metadata, MAX_METADATA_BYTES, metadataBytes(old))
        ? Optional.empty()
        : Optional.of(
            new Excess(
                "metadata",
                describe("the text of the labels and annotations", metadata, MAX_METADATA_BYTES)));
  }

  /**
   * Whether a size is refused.
   *
   * @param stored the size that the object has now; 0 for a new one
   */
  public static boolean exceeds(long size, long limit, long stored) {
    return size > (stored > limit ? stored + SMALL_EDIT_BYTES : limit);
  }

  public static String describe(String subject, long bytes, long limit) {
    return "%s has %d KiB, and may have at most %d KiB"
        .formatted(subject, Math.ceilDiv(bytes, 1024), limit >> 10);
  }

  public static long bytes(JsonNode value) {
    return value.toString().getBytes(StandardCharsets.UTF_8).length;
  }

  /** Returns the size of an object's labels and annotations. */
  public static long metadataBytes(JsonNode object) {
    return bytes(object.at("/metadata/labels")) + bytes(object.at("/metadata/annotations"));
  }

  /** Returns the path of the innermost field that has more than half of a value's size. */
  public static String largestField(String path, JsonNode value) {
    return value
        .propertyStream()
        .map(field -> Map.entry(field.getKey(), bytes(field.getValue())))
        .max(Comparator.comparing(Map.Entry::getValue))
        .filter(field -> 2 * field.getValue() > bytes(value))
        .map(Map.Entry::getKey)
        .filter(key -> key.length() <= SHOWN_KEY_LENGTH)
        .map(key -> largestField(path + "." + key, value.get(key)))
        .orElse(path);
  }

  /** Checks the text in a stored object's spec. Consumes a parser that has one object. */
  static Optional<Excess> checkStoredSpec(JsonParser parser) throws IOException {
    long characters = 0;
    int depth = 0;
    for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      if (depth == 1 && token == JsonToken.FIELD_NAME && !parser.currentName().equals("spec")) {
        parser.nextToken();
        parser.skipChildren();
      } else if (token == JsonToken.FIELD_NAME || token == JsonToken.VALUE_STRING) {
        characters += parser.getTextLength();
      }
    }
    return characters <= MAX_DERIVED_SPEC_BYTES
        ? Optional.empty()
        : Optional.of(new Excess("spec", describe("the spec", characters, MAX_SPEC_BYTES)));
  }
}
