package io.upm.acceptance.node.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Manifests of the tests, from {@code src/test/resources}. */
public final class Manifests {
  static final String ADMIN = "root";
  public static final String PROVISION = "prov";
  public static final String PASSWORD = "it's \"a\" pässword\\ %s";

  private Manifests() {}

  /** Reads a file and replaces its {@code ${name}} placeholders, given as name-value pairs. */
  public static String file(String name, String... replacements) {
    String text = read("/" + name);
    for (int i = 0; i < replacements.length; i += 2) {
      text = text.replace("${" + replacements[i] + "}", replacements[i + 1]);
    }
    return text;
  }

  /** Returns a MySQL UnitSet with semi-synchronous replication. */
  static String replicated(String name, int units) {
    return file(
        "unitset.yaml",
        "name",
        name,
        "version",
        "8.4.2",
        "units",
        String.valueOf(units),
        "mode",
        "rpl_semi_sync");
  }

  /**
   * Returns a Secret with one unencrypted password for all users. It is full of special characters.
   */
  public static String secret(String name) {
    String encoded = Base64.getEncoder().encodeToString(PASSWORD.getBytes(StandardCharsets.UTF_8));
    return """
    apiVersion: v1
    kind: Secret
    metadata: {name: %s}
    type: Opaque
    data: {root: %2$s, repl: %2$s, mon: %2$s, prov: %2$s}
    """
        .formatted(name, encoded);
  }

  /**
   * Returns the same passwords encrypted as the previous operator did: AES-256-CTR, with the IV
   * first. The key is in a separate Secret.
   */
  public static String encryptedSecret(String name, String keySecret) {
    String key = "0123456789abcdefghijklmnopqrstuv";
    return """
    apiVersion: v1
    kind: Secret
    metadata: {name: %s}
    type: Opaque
    stringData: {AES_SECRET_KEY: %s}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: %s}
    type: Opaque
    data: {root: %s, repl: %s, mon: %s, prov: %s}
    """
        .formatted(
            keySecret, key, name, encrypted(key), encrypted(key), encrypted(key), encrypted(key));
  }

  private static String encrypted(String key) {
    return encrypted(PASSWORD, key.getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the encrypted password in base64, for a Secret's {@code data}. */
  static String encrypted(String password, byte[] key) {
    byte[] vector = new byte[16];
    new SecureRandom().nextBytes(vector);
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(vector));
      byte[] text = cipher.doFinal(password.getBytes(StandardCharsets.UTF_8));
      return Base64.getEncoder()
          .encodeToString(
              ByteBuffer.allocate(vector.length + text.length).put(vector).put(text).array());
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static String read(String resource) {
    try (var stream = Manifests.class.getResourceAsStream(resource)) {
      return new String(
          Objects.requireNonNull(stream, resource).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
