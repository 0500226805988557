package io.upm.host.credential;

import io.upm.spi.Password;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decodes passwords from the values of a Secret.
 *
 * <p>Plain values are UTF-8 text. Users of the legacy Go operators have encrypted values: a 16-byte
 * initialization vector followed by AES-256-CTR ciphertext, as raw bytes or in base64. The key is
 * 32 ASCII characters. That format has no checksum, so the only sign of a wrong key is a result
 * that is not text.
 */
public final class SecretValues {
  private static final int IV_BYTES = 16;
  private static final int KEY_BYTES = 32;

  private SecretValues() {}

  /**
   * Decodes one value.
   *
   * @param value the value of one key of a Secret
   * @param cipherKey the AES key; empty if values are not encrypted
   * @throws UnreadableSecretException if the value is not a password
   */
  public static Password decode(byte[] value, Optional<byte[]> cipherKey) {
    return cipherKey.isPresent() ? decrypt(value, cipherKey.get()) : plain(value);
  }

  /**
   * Returns whether a value is certainly encrypted. Ciphertext in base64 is indistinguishable from
   * a password.
   */
  public static boolean isEncrypted(byte[] value) {
    return value.length > IV_BYTES && text(value, lengthWithoutNewline(value)).isEmpty();
  }

  private static Password plain(byte[] value) {
    return text(value, lengthWithoutNewline(value))
        .orElseThrow(() ->
            new UnreadableSecretException(
                "the value is not text; if it is encrypted, name the Secret and key with its"
                    + " AES key"));
  }

  private static Password decrypt(byte[] value, byte[] cipherKey) {
    int keyLength = lengthWithoutNewline(cipherKey);
    if (keyLength != KEY_BYTES) {
      throw new UnreadableSecretException(
          "the AES key has %d bytes instead of %d".formatted(keyLength, KEY_BYTES));
    }
    var key = new SecretKeySpec(cipherKey, 0, KEY_BYTES, "AES");
    return decodeBase64(value)
        .flatMap(bytes -> decrypt(bytes, key))
        .or(() -> decrypt(value, key))
        .orElseThrow(() ->
            new UnreadableSecretException(
                value.length <= IV_BYTES
                    ? "the value is too short to be encrypted with an AES key"
                    : "the value does not decrypt to text: wrong AES key, or not encrypted"));
  }

  private static Optional<Password> decrypt(byte[] bytes, SecretKeySpec key) {
    if (bytes.length <= IV_BYTES) {
      return Optional.empty();
    }
    byte[] result;
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(Cipher.DECRYPT_MODE, key, new IvParameterSpec(bytes, 0, IV_BYTES));
      result = cipher.doFinal(bytes, IV_BYTES, bytes.length - IV_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM supports AES-256 in counter mode", e);
    }
    try {
      return text(result, result.length);
    } finally {
      Arrays.fill(result, (byte) 0);
    }
  }

  /** Decodes base64, or returns empty if the value is not base64. */
  private static Optional<byte[]> decodeBase64(byte[] value) {
    try {
      return Optional.of(
          Base64.getDecoder().decode(Arrays.copyOf(value, lengthWithoutNewline(value))));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<Password> text(byte[] bytes, int length) {
    CharBuffer chars;
    try {
      chars = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, length));
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
    if (chars.chars().anyMatch(Character::isISOControl)) {
      return Optional.empty();
    }
    var characters = new char[chars.length()];
    chars.get(characters);
    return Optional.of(Password.of(characters));
  }

  /** Returns the length without one trailing newline, which editors and {@code echo} add. */
  private static int lengthWithoutNewline(byte[] value) {
    int length = value.length;
    if (length > 0 && value[length - 1] == '\n') {
      length--;
      if (length > 0 && value[length - 1] == '\r') {
        length--;
      }
    }
    return length;
  }
}
