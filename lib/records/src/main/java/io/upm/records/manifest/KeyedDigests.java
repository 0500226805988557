package io.upm.records.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.spi.store.EncryptionKey;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes HMAC-SHA256 with a key that is derived from a store's key for one purpose. */
public final class KeyedDigests {
  private static final String ALGORITHM = "HmacSHA256";

  private KeyedDigests() {}

  /** Returns the hexadecimal digest of the values, each prefixed with its length. */
  public static String of(EncryptionKey key, String purpose, List<Object> values) {
    return HexFormat.of().formatHex(hmac(hmac(key.bytes(), List.of(purpose)), values));
  }

  private static byte[] hmac(byte[] key, List<Object> values) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      for (Object value : values) {
        byte[] bytes = String.valueOf(value).getBytes(UTF_8);
        mac.update((bytes.length + ":").getBytes(UTF_8));
        mac.update(bytes);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
