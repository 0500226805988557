package io.upm.hub.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.UUID;
import java.util.stream.Collectors;

/** Generates the ids, secrets and digests by which rows are found. */
public final class StoreKeys {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int SECRET_BYTES = 32;

  private StoreKeys() {}

  /** Returns a UUIDv7, as RFC 9562 defines it. */
  public static String newId(Instant now) {
    long timeAndVersion = (now.toEpochMilli() << 16) | 0x7000 | RANDOM.nextInt(0x1000);
    long variantAndRandom = (RANDOM.nextLong() >>> 2) | Long.MIN_VALUE;
    return new UUID(timeAndVersion, variantAndRandom).toString();
  }

  public static String newSecret() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(randomBytes(SECRET_BYTES));
  }

  public static byte[] randomBytes(int length) {
    var bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  /** Returns the SHA-256 of the text's UTF-8 bytes, in hex. */
  public static String digest(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Writes each part after its length in bytes and a colon, so that no other parts are equal. */
  public static String digestOfParts(Object... parts) {
    return digest(
        Arrays.stream(parts)
            .map(String::valueOf)
            .map(part -> part.getBytes(UTF_8).length + ":" + part)
            .collect(Collectors.joining()));
  }
}
