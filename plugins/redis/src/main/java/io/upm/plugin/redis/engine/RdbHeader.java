package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisEdition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header of an RDB snapshot or of an AOF's base file (see {@code rdbSaveInfoAuxFields} in
 * Redis' {@code rdb.c}).
 *
 * @param text its first bytes, one character per byte
 */
record RdbHeader(String text) {
  private static final int BYTES = 256;

  /** The magic string and the format version. Valkey has its own since 9.0. */
  private static final Pattern FORMAT = Pattern.compile("REDIS\\d{4}|VALKEY\\d{3}");

  private static final String CREATED = "ctime";

  /** The length encoding that marks a 32-bit integer. */
  private static final char INT32_ENCODING = 0xC2;

  /** The length of a shorter string is encoded in one byte. */
  private static final int ONE_BYTE_LENGTH_LIMIT = 64;

  static RdbHeader of(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new RdbHeader(new String(in.readNBytes(BYTES), StandardCharsets.ISO_8859_1));
    }
  }

  /** The magic string and the format version; empty if the file is not an RDB. */
  byte[] format() {
    Matcher format = FORMAT.matcher(text);
    return format.lookingAt() ? format.group().getBytes(StandardCharsets.ISO_8859_1) : new byte[0];
  }

  /** The version of the server that wrote it; empty if it is missing. */
  String writer() {
    // Only the first field counts, because a key may have such a name too.
    RedisEdition edition =
        valueOffset("valkey-ver") < valueOffset("redis-ver")
            ? RedisEdition.VALKEY
            : RedisEdition.REDIS;
    int offset = valueOffset(edition.id() + "-ver");
    int length = offset < text.length() ? text.charAt(offset) : ONE_BYTE_LENGTH_LIMIT;
    return length < ONE_BYTE_LENGTH_LIMIT && offset + 1 + length <= text.length()
        ? edition.qualify(text.substring(offset + 1, offset + 1 + length))
        : "";
  }

  /** The second in which the snapshot was started; the epoch if it is missing. */
  Instant createdAt() {
    int offset = valueOffset(CREATED);
    if (offset + 5 > text.length() || text.charAt(offset) != INT32_ENCODING) {
      return Instant.EPOCH;
    }
    byte[] number = text.substring(offset + 1, offset + 5).getBytes(StandardCharsets.ISO_8859_1);
    return Instant.ofEpochSecond(ByteBuffer.wrap(number).order(ByteOrder.LITTLE_ENDIAN).getInt());
  }

  /** The offset of a field's value, or the end of the text if the field is missing. */
  private int valueOffset(String name) {
    int offset = text.indexOf(name);
    return offset < 0 ? text.length() : offset + name.length();
  }
}
