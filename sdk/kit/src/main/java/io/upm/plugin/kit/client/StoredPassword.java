package io.upm.plugin.kit.client;

import io.upm.spi.Password;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * A MySQL password hash that can be compared with a cleartext password. A test login would only
 * work for a user that may connect from this host.
 *
 * @param plugin the authentication plugin
 * @param kept the stored authentication string
 */
public record StoredPassword(String plugin, byte[] kept) {
  private static final String CACHING = "caching_sha2_password";
  private static final String SHA256 = "sha256_password";
  private static final String NATIVE = "mysql_native_password";

  /**
   * The prefix length: {@code $A$}, three hexadecimal digits for thousands of rounds, and {@code
   * $}.
   */
  private static final int CACHING_HEAD = 7;

  /** The length of the prefix {@code $5$}. */
  private static final int SHA256_HEAD = 3;

  private static final int SALT = 20;
  private static final int ROUNDS = 5000;

  /**
   * Whether the hash matches the password. Returns empty for an authentication plugin that stores
   * no known hash.
   */
  public Optional<Boolean> isOf(Password password) {
    return switch (plugin) {
      case CACHING -> Optional.of(matchesCaching(password.utf8()));
      case SHA256 -> Optional.of(matches(password.utf8(), SHA256_HEAD, 1, ROUNDS));
      case NATIVE -> Optional.of(matchesNative(password.utf8()));
      default -> Optional.empty();
    };
  }

  private boolean matchesCaching(byte[] password) {
    if (kept.length < CACHING_HEAD) {
      return false;
    }
    String thousands = new String(kept, 3, 3, StandardCharsets.ISO_8859_1);
    return thousands.matches("[0-9A-Fa-f]{3}")
        && matches(password, CACHING_HEAD, 0, Integer.parseInt(thousands, 16) * 1000);
  }

  /**
   * @param gap the number of bytes between the salt and the digest
   */
  private boolean matches(byte[] password, int head, int gap, int rounds) {
    int digest = head + SALT + gap;
    if (kept.length <= digest) {
      return false;
    }
    byte[] salt = Arrays.copyOfRange(kept, head, head + SALT);
    byte[] expected = Arrays.copyOfRange(kept, digest, kept.length);
    byte[] actual =
        Sha256Crypt.digest(password, salt, rounds).getBytes(StandardCharsets.ISO_8859_1);
    return MessageDigest.isEqual(actual, expected);
  }

  private boolean matchesNative(byte[] password) {
    return nativeHash(password)
        .equals(new String(kept, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT));
  }

  /** Returns the hash that {@code mysql_native_password} stores. */
  public static String nativeHash(byte[] password) {
    try {
      var sha1 = MessageDigest.getInstance("SHA-1");
      return "*" + HexFormat.of().withUpperCase().formatHex(sha1.digest(sha1.digest(password)));

    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM provides SHA-1", e);
    }
  }

  /** Compares the hash by content. {@link #toString} never shows it. */
  @Override
  public boolean equals(Object other) {
    return other instanceof StoredPassword that
        && plugin.equals(that.plugin)
        && Arrays.equals(kept, that.kept);
  }

  @Override
  public int hashCode() {
    return 31 * plugin.hashCode() + Arrays.hashCode(kept);
  }

  @Override
  public String toString() {
    return "StoredPassword[" + plugin + "]";
  }
}
