package io.upm.plugin.postgresql.config;

import static java.util.Objects.requireNonNull;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates {@code parameters.table} from the {@code pg_settings} of real servers. */
public final class SettingsTable {
  private static final String QUERY =
      """
      SELECT name, vartype, unit, min_val, max_val, array_to_string(enumvals, ',') AS words, boot_val, context, short_desc
      FROM pg_settings WHERE context <> 'internal' AND category NOT IN ('Developer Options') ORDER BY lower(name) COLLATE "C"
      """;

  private static final String HEAD =
      """
      # Made from the servers' pg_settings by PostgresAssumptionsIT, with -Dupm.golden.update=true.
      # Descriptions of the server's settings are its own: (c) The PostgreSQL Global Development Group, PostgreSQL License.
      # name | type | unit | range | default | impact | served | description
      client_networks | STRING |  | - | all | DYNAMIC | - | The networks that clients may log in from: all, or a comma-separated list.
      require_tls | BOOLEAN |  | - | off | DYNAMIC | - | Refuses logins without TLS from other hosts.
      superuser_networks | STRING |  | - | all | DYNAMIC | - | The networks that the superuser may log in from, besides its own Pod and UPM: all, none, or a comma-separated list.
      pg_hba | STRING | lines | - |  | DYNAMIC | - | Your own rules for pg_hba.conf. They come after those for UPM's accounts, and before those for client_networks.
      custom_metrics | STRING | lines | - | | DYNAMIC | - | Queries whose results become metrics, each after a line such as "-- metric: open_orders".
      init_sql | STRING | lines | - |  | DYNAMIC | - | A psql script that the superuser runs once, when the set's data is created. Later changes have no effect.
      * | STRING |  | - |  | RESTART | - | Any other setting of the server or of an extension. If the server can reload it, it applies at once.
      encoding | STRING |  | - | UTF8 | IMMUTABLE | - | Encoding of new databases. It must match the locale.
      locale | STRING |  | - | C.UTF-8 | IMMUTABLE | - | Locale of new databases, which determines collation and character classification.
      locale_provider | ENUMERATION |  | libc icu builtin | libc | IMMUTABLE | - | Locale provider of new databases. builtin needs PostgreSQL 17 or later.
      data_checksums | BOOLEAN |  | - | on | IMMUTABLE | - | Enables page checksums, so that corruption is detected.
      """;

  private static final Map<String, String> FOUND =
      Map.of(
          "shared_buffers", "(a quarter of the memory)",
          "effective_cache_size", "(three quarters of the memory)",
          "maintenance_work_mem", "(a sixteenth of the memory, 16MB to 2GB)",
          "work_mem", "(a quarter of the memory by max_connections, 1MB to 256MB)",
          "max_parallel_workers", "(the CPUs, at most 8)",
          "max_parallel_workers_per_gather", "(half the CPUs, at most 4)",
          "max_parallel_maintenance_workers", "(half the CPUs, at most 4)",
          "max_wal_size", "(a tenth of the volume, 64MB to 16GB)",
          "max_slot_wal_keep_size", "(a quarter of the volume)");

  /** Maps a setting's name to its table lines, and each line to the major versions that have it. */
  private final Map<String, Map<String, List<Integer>>> lines =
      new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /** Adds a server's settings. Call it for the oldest major version first. */
  public void add(int major, PostgresSession session) throws SQLException {
    for (Map<String, String> row : session.rows(QUERY)) {
      String name = cell(row, "name");
      // Only Debian's build has extension_destdir.
      if (!PostgresParameters.isReserved(name) && !name.equals("extension_destdir")) {
        String about = cell(row, "short_desc").replace('|', '/').replaceFirst("\\.?$", ".");
        lines
            .computeIfAbsent(name, _ -> new LinkedHashMap<>())
            .computeIfAbsent(
                columns(row) + " | %s | " + about.replace("%", "%%"), _ -> new ArrayList<>())
            .add(major);
      }
    }
  }

  private static String columns(Map<String, String> row) {
    String name = cell(row, "name");
    String range =
        cell(row, "min_val").isEmpty()
            ? "-"
            : plain(cell(row, "min_val")) + ".." + plain(cell(row, "max_val"));
    String type =
        switch (cell(row, "vartype")) {
          case "bool" -> "BOOLEAN";
          case "integer" -> cell(row, "unit").isEmpty() ? "INTEGER" : "STRING";
          case "real" -> cell(row, "unit").isEmpty() ? "DECIMAL" : "STRING";
          // The table can't hold values with spaces, so the server validates those.
          case "enum" -> cell(row, "words").contains(" ") ? "STRING" : "ENUMERATION";
          default -> "STRING";
        };
    if (type.equals("ENUMERATION")) {
      // With ON and OFF in capitals, the catalog also accepts true and false, into which YAML turns
      // them.
      range =
          cell(row, "words")
              .replace(',', ' ')
              .replaceAll("\\bon\\b", "ON")
              .replaceAll("\\boff\\b", "OFF");
    }
    // The official images support all compression methods, but some stand-in images don't.
    range =
        Map.of("wal_compression", "pglz lz4 zstd ON OFF", "default_toast_compression", "pglz lz4")
            .getOrDefault(name, range);
    String boot =
        cell(row, "vartype").equals("real") ? plain(cell(row, "boot_val")) : cell(row, "boot_val");
    String usual =
        FOUND.getOrDefault(
            name, PostgresConfig.DEFAULTS.getOrDefault(name, name.startsWith("krb_") ? "" : boot));
    // For settings with the context "backend", open sessions keep their old value.
    String impact = cell(row, "context").equals("postmaster") ? "RESTART" : "DYNAMIC";
    return String.join(
        " | ", name, type, cell(row, "unit"), range, usual.replace("%", "%%"), impact);
  }

  /** Caps the number, because the largest double has 309 digits. */
  private static String plain(String number) {
    return new BigDecimal(number).min(new BigDecimal("1e18")).stripTrailingZeros().toPlainString();
  }

  public String text() {
    var text = new StringBuilder(HEAD);
    lines
        .values()
        .forEach(kinds ->
            kinds.forEach((line, series) -> {
              String served =
                  (series.getFirst() == 15 ? "" : series.getFirst() + ".0")
                      + ".."
                      + (series.getLast() == 18 ? "" : series.getLast() + 1 + ".0");
              text.append(line.formatted(served.equals("..") ? "-" : served)).append('\n');
            }));
    return text.toString();
  }

  private static String cell(Map<String, String> row, String column) {
    return requireNonNull(row.get(column));
  }
}
