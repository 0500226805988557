package io.upm.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import java.io.IOException;
import java.util.Optional;

/**
 * Reads {@code spec.version}, which may be any JSON value. The schema has no type for it, because
 * the API server's own error for a number can't say that quotes are missing.
 *
 * <p>YAML reads an unquoted 17.10 as 17.1, so a number must never be used as a version. Anything
 * other than a string is therefore read as an invalid version, which validation rejects.
 */
public final class VersionText extends StdDeserializer<String> {
  private static final long serialVersionUID = 1L;
  private static final String UNQUOTED = "unquoted ";

  VersionText() {
    super(String.class);
  }

  @Override
  public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    JsonNode value = context.readTree(parser);
    return value.isTextual() ? value.asText() : UNQUOTED + value;
  }

  /** The value that was given instead of a string; empty if the version is a string. */
  public static Optional<String> unquoted(String version) {
    return version.startsWith(UNQUOTED)
        ? Optional.of(version.substring(UNQUOTED.length()))
        : Optional.empty();
  }
}
