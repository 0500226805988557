package io.upm.operations.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.operations.catalog.CatalogCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses the Databases and DatabaseUsers in a stored {@link SetDefinition}. Hundreds of them
 * wouldn't fit into its annotation, and each of a set's Backups has a copy. Has no side effects.
 */
final class PackedDeclarations {
  static final String PLAIN = "declared";

  /** The JSON of {@link #PLAIN}, with gzip and Base64. */
  static final String PACKED = "declaredGzip";

  /** A shorter list stays readable. */
  private static final int MAX_PLAIN_BYTES = 4_000;

  /** Any writer of a bucket can choose the data that are unpacked. */
  private static final int MAX_UNPACKED_BYTES = 1 << 20;

  private PackedDeclarations() {}

  /** Leaves a list unchanged that is short, or too long to be unpacked. */
  static void pack(ObjectNode definition) {
    byte[] plain = definition.path(PLAIN).toString().getBytes(StandardCharsets.UTF_8);
    if (plain.length <= MAX_PLAIN_BYTES || plain.length > MAX_UNPACKED_BYTES) {
      return;
    }
    var packed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(packed)) {
      gzip.write(plain);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    definition.remove(PLAIN);
    definition.put(PACKED, Base64.getEncoder().encodeToString(packed.toByteArray()));
  }

  /** Returns the list in either form. The result is no array if there is none, or a damaged one. */
  static JsonNode read(JsonNode definition) {
    if (!definition.has(PACKED)) {
      return definition.path(PLAIN);
    }
    try (var gzip =
        new GZIPInputStream(
            new ByteArrayInputStream(
                Base64.getDecoder().decode(definition.path(PACKED).asText())))) {
      return CatalogCodec.parse(gzip.readNBytes(MAX_UNPACKED_BYTES));
    } catch (IOException | IllegalArgumentException damaged) {
      return definition.path(PLAIN);
    }
  }

  static boolean isDamaged(JsonNode definition) {
    return definition.has(PACKED) && !read(definition).isArray();
  }
}
