package io.upm.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The limits of an object's spec and status. In a free-form field, the API server stores far more
 * than a recursive reader can process. UPM refuses an object beyond these limits, and doesn't act
 * on a stored one.
 */
public final class ObjectLimits {
  /** A Pod template needs about 15 levels. */
  public static final int MAX_DEPTH = 100;

  /** A value of three bytes in JSON takes a hundred in memory. A Unit has about 500 values. */
  public static final int MAX_VALUES = 20_000;

  /** A key that the runtime's cache puts into a spec of which it keeps only a part. */
  public static final String SHORTENED = "upm.io/shortened";

  public static final int MAX_KEY_LENGTH = 10_000;
  private static final int SHOWN_LEVELS = 3;
  private static final int SHOWN_KEY_LENGTH = 40;
  private static final JsonMapper JSON = new JsonMapper();

  private ObjectLimits() {}

  /**
   * A limit that an object exceeds.
   *
   * @param field the start of the path to the value, such as {@code spec.parameters.a}
   * @param limit what is allowed
   */
  public record Excess(String field, String limit) {
    /** Returns the message for users. The namespace is empty for a cluster-scoped object. */
    public String describe(String kind, String namespace, String name) {
      return "%s %s can't be read, because %s exceeds a limit: %s."
          .formatted(kind, namespace.isEmpty() ? name : namespace + "/" + name, field, limit);
    }
  }

  /** Says why an object can't be read, with its namespace and name, if that is so. */
  public static Optional<String> whyUnreadable(JsonNode object) {
    return firstExcess(object)
        .map(excess ->
            excess.describe(
                object.path("kind").asText(),
                object.at("/metadata/namespace").asText(),
                object.at("/metadata/name").asText()));
  }

  public static Optional<Excess> firstExcess(JsonNode object) {
    try (JsonParser parser = object.traverse()) {
      return firstExcess(parser);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Checks the top-level fields of a generic object. */
  public static Optional<Excess> firstExcess(Map<String, ?> fields) {
    return firstExcess(JSON.<JsonNode>valueToTree(fields));
  }

  /** Consumes a parser that has one object. */
  static Optional<Excess> firstExcess(JsonParser parser) throws IOException {
    int depth = 0;
    int values = 0;
    for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
      if (token.isStructEnd()) {
        depth--;
      } else if (token != JsonToken.FIELD_NAME && ++values > MAX_VALUES) {
        return excess(parser, "a spec or status may have at most %d values".formatted(MAX_VALUES));
      } else if (token.isStructStart() && ++depth > MAX_DEPTH) {
        return excess(parser, "values may be nested at most %d levels deep".formatted(MAX_DEPTH));
      } else if (token == JsonToken.FIELD_NAME) {
        values = depth == 1 ? 0 : values;
        if (depth == 2 && parser.currentName().equals(SHORTENED)) {
          return Optional.of(
              new Excess(
                  "spec",
                  "large objects take more of the runtime's memory than they may, so delete or"
                      + " shrink some, and then edit this one"));
        } else if (depth == 1 && parser.currentName().equals("metadata")) {
          // The managed fields only repeat the keys of the other parts.
          parser.nextToken();
          parser.skipChildren();
        } else if (parser.currentName().length() > MAX_KEY_LENGTH) {
          return excess(parser, "a key may have at most %d characters".formatted(MAX_KEY_LENGTH));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Excess> excess(JsonParser parser, String limit) {
    var keys = new ArrayDeque<String>();
    for (JsonStreamContext level = parser.getParsingContext();
        level != null;
        level = level.getParent()) {
      if (level.inObject() && level.hasCurrentName()) {
        keys.addFirst(level.getCurrentName());
      }
    }
    String field =
        keys.stream()
            .limit(SHOWN_LEVELS)
            .takeWhile(key -> key.length() <= SHOWN_KEY_LENGTH)
            .collect(Collectors.joining("."));
    return Optional.of(new Excess(field, limit));
  }
}
