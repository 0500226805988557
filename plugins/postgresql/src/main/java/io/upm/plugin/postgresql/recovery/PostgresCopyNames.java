package io.upm.plugin.postgresql.recovery;

import java.sql.SQLException;

/** Chooses the name of a copy: NAME_recovered, then NAME_recovered_2, and so on. */
final class PostgresCopyNames {
  /** The limit of 63 bytes applies in the server's encoding. */
  private static final String SHORTEN =
      "SELECT name FROM generate_series(1, 63) n, concat(left(?, n), ?::text) name WHERE octet_length(name) <= 63 ORDER BY n DESC LIMIT 1";

  interface UsedNames {
    boolean contains(String name) throws SQLException;
  }

  private PostgresCopyNames() {}

  static String firstUnused(String original, UsedNames used, PostgresRecoverySession session)
      throws SQLException {
    for (int number = 1; ; number++) {
      String name =
          session
              .column(SHORTEN, original, number == 1 ? "_recovered" : "_recovered_" + number)
              .getFirst();
      if (!used.contains(name)) {
        return name;
      }
    }
  }
}
