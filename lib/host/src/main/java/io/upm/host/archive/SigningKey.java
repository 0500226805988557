package io.upm.host.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A private signing key from a file: Ed25519, or ECDSA with P-256 and SHA-256. The key never
 * appears in messages.
 */
public final class SigningKey {
  /** The field size that identifies curve P-256. */
  private static final int P256_BITS = 256;

  private static final int MAX_BYTES = 4096;
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

  private final PrivateKey key;

  private SigningKey(PrivateKey key) {
    this.key = key;
  }

  /**
   * Reads PKCS #8 in PEM, as {@code openssl genpkey} writes it.
   *
   * @throws IllegalArgumentException if the file contains something else, or is world-readable
   */
  public static SigningKey read(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw invalidKey(file);
    }
    checkPermissions(file);
    Matcher pem = PEM.matcher(Files.readString(file));
    if (!pem.find()) {
      throw invalidKey(file);
    }
    return new SigningKey(decode(file, Base64.getMimeDecoder().decode(pem.group(1))));
  }

  /** Returns a signature of the file's bytes as one line of base64. */
  public String sign(Path file) throws IOException {
    boolean elliptic = key instanceof ECPrivateKey;
    try (var content = Files.newInputStream(file)) {
      var signature = Signature.getInstance(elliptic ? "SHA256withECDSA" : "Ed25519");
      signature.initSign(key);
      var buffer = new byte[64 << 10];
      for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
        signature.update(buffer, 0, read);
      }
      return Base64.getEncoder().encodeToString(signature.sign()) + "\n";
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM supports Ed25519 and P-256", e);
    }
  }

  private static PrivateKey decode(Path file, byte[] encoded) {
    for (String algorithm : List.of("Ed25519", "EC")) {
      try {
        PrivateKey key =
            KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        if (!(key instanceof ECPrivateKey elliptic)
            || elliptic.getParams().getCurve().getField().getFieldSize() == P256_BITS) {
          return key;
        }
      } catch (GeneralSecurityException e) {
        // Try the next algorithm. The exception is dropped, because its message might reveal key
        // material.
      }
    }
    throw invalidKey(file);
  }

  private static void checkPermissions(Path file) throws IOException {
    var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view != null
        && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ)) {
      throw new IllegalArgumentException(
          "%s is readable by every user of this machine; restrict it: chmod 600 %s"
              .formatted(file, file));
    }
  }

  private static IllegalArgumentException invalidKey(Path file) {
    return new IllegalArgumentException(
        ("%s is not an unencrypted Ed25519 or P-256 private key in PEM; generate"
                + " one: openssl genpkey -algorithm ed25519")
            .formatted(file));
  }
}
