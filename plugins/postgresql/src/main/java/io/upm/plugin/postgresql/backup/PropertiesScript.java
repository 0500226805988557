package io.upm.plugin.postgresql.backup;

import io.upm.spi.PluginException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that a dump's {@code database.sql} has only the statements that {@link DumpedGlobals}
 * writes. 0.3.0 printed it with the owner's search path, so the owner's functions could add any.
 */
final class PropertiesScript {
  private static final Pattern STATEMENT =
      Pattern.compile(
          """
          SET client_encoding = UTF8; REVOKE ALL ON DATABASE :"DBNAME" FROM PUBLIC;
          |SELECT 'GRANT (?:CREATE|CONNECT|TEMPORARY) ON DATABASE ' \\|\\| quote_ident\\(current_database\\(\\)\\) \\|\\| \
          E?' TO (?:\\w++|(?:"(?:[^"'\\\\]|''|\\\\\\\\)*+")++)(?: WITH GRANT OPTION)?' WHERE <applies> \\\\gexec
          |SELECT <applies> AS applies \\\\gset
          \\\\if :applies
          (?:<alter> = <text>;|BEGIN; SELECT pg_catalog\\.set_config\\('(?:search_path|temp_tablespaces|[^'\\\\]*_libraries)', <text>, true\\); <alter> FROM CURRENT; COMMIT;)
          \\\\endif
          |COMMENT ON DATABASE :"DBNAME" IS (?:NULL|<text>);
          """
              .replace("<applies>", "'[tf]' OR to_regrole\\(<text>\\) IS NOT NULL")
              .replace("<alter>", "ALTER (?:ROLE <name> IN )?DATABASE :\"DBNAME\" SET <name>")
              .replace("<name>", "(?:\\w++|(?:\"[^\"]*+\")++)")
              .replace("<text>", "E?'(?:[^'\\\\]|''|\\\\\\\\)*+'"));

  private PropertiesScript() {}

  static void check(String script) {
    // psql skips the rest of a line after a zero byte.
    int end = script.contains("\0") ? script.indexOf('\0') : script.length();
    Matcher statement = STATEMENT.matcher(script);
    for (int at = 0; at < script.length(); at = statement.end()) {
      if (!statement.region(at, end).lookingAt()) {
        throw PluginException.user(
            ("Line %d of the dump's %s has a statement that UPM doesn't write, so nothing was restored."
                    + " A function of the database's owner may have added it during the backup."
                    + " To restore the data without the database's own settings and privileges, add the parameter skipSettings: true.")
                .formatted(script.substring(0, at).lines().count() + 1, DumpedGlobals.PROPERTIES));
      }
    }
  }
}
