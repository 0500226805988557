package io.upm.plugin.mysql.provision;

import io.upm.plugin.kit.client.StoredPassword;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** The hashes that a clone's copied accounts get. No password has them. */
public final class UnusablePassword {
  /** For {@code caching_sha2_password}. MySQL's reserved accounts have it too. */
  public static final String CACHING_SHA2 =
      "$A$005$THISISACOMBINATIONOFINVALIDSALTANDPASSWORDTHATMUSTNEVERBRBEUSED";

  /** For {@code mysql_native_password}. */
  public static final String NATIVE = "*" + "0".repeat(40);

  private UnusablePassword() {}

  static boolean isStoredIn(StoredPassword stored) {
    return Set.of(CACHING_SHA2, NATIVE)
        .contains(new String(stored.kept(), StandardCharsets.ISO_8859_1));
  }
}
