package io.upm.plugin.elasticsearch.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import io.upm.spi.Password;
import java.util.Arrays;

/** Hashes passwords with bcrypt, as both servers do by default. */
public final class PasswordHashes {
  private static final BCrypt.Version VERSION = BCrypt.Version.VERSION_2A;
  private static final int COST = 10;

  /** The minimum cost is enough for a random token, which is too long for a brute-force attack. */
  private static final int TOKEN_COST = 4;

  private PasswordHashes() {}

  public static String of(Password password) {
    return new String(
        BCrypt.with(VERSION, LongPasswordStrategies.truncate(VERSION)).hash(COST, password.utf8()),
        UTF_8);
  }

  /**
   * OpenSearch's library rejects some passwords with non-ASCII letters if the same hash is labelled
   * 2a.
   */
  public static String forOpenSearch(Password password) {
    return of(password).replace("$2a$", "$2y$");
  }

  /** The same token always gives the same hash, so that the server's files stay unchanged. */
  public static String ofToken(Password token) {
    return new String(
        BCrypt.with(VERSION)
            .hash(
                TOKEN_COST,
                Arrays.copyOf(Sha256.of(token.utf8()), BCrypt.SALT_LENGTH),
                token.utf8()),
        UTF_8);
  }

  public static boolean matches(Password password, String hash) {
    return !hash.isEmpty()
        && BCrypt.verifyer(VERSION, LongPasswordStrategies.truncate(VERSION))
            .verify(password.utf8(), hash.getBytes(UTF_8))
            .verified;
  }
}
