package io.upm.plugin.kit.importing;

import io.upm.spi.PluginException;
import io.upm.spi.capability.ImportCapability.Match;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects the row counts and checksums of the tables on both servers. */
public final class TableComparison {
  private final List<String> differences = new ArrayList<>();
  private int tables;
  private long rows;
  private boolean ofKeys;

  /**
   * Returns the result for an engine that has keys instead of tables.
   *
   * @param differences each such as "the value of key a"
   */
  public static TableComparison ofKeys(long keys, List<String> differences) {
    var comparison = new TableComparison();
    comparison.ofKeys = true;
    comparison.rows = keys;
    comparison.differences.addAll(differences);
    return comparison;
  }

  /** Adds a table. Each side is a row with the columns {@code row_count} and {@code checksum}. */
  public void add(String table, Map<String, String> source, Map<String, String> target) {
    long sourceRows = Long.parseLong(source.getOrDefault("row_count", ""));
    long targetRows = Long.parseLong(target.getOrDefault("row_count", ""));
    tables++;
    rows += sourceRows;
    if (sourceRows != targetRows) {
      differences.add(
          "%s (%d rows on the source, %d on the target)".formatted(table, sourceRows, targetRows));
    } else if (!source.equals(target)) {
      differences.add("%s (%d rows on both, with different values)".formatted(table, sourceRows));
    }
  }

  /** Adds a table that only one server has. */
  public void addUnmatched(String table) {
    differences.add(table + " (on only one of the servers)");
  }

  /**
   * Returns the totals.
   *
   * @throws PluginException of kind USER if a table differs
   */
  Match requireEqual() {
    if (!differences.isEmpty()) {
      throw PluginException.user(
          "These %s from the source: %s. Abort the import and start it again."
              .formatted(ofKeys ? "differ" : "tables differ", ImportFindings.list(differences)));
    }
    if (ofKeys) {
      return new Match(
          "Types, values and expiry times match in all %d keys.".formatted(rows),
          Map.of("keys", rows));
    }
    return new Match(
        "Row counts and checksums match in all %d tables (%d rows).".formatted(tables, rows),
        Map.of("tables", (long) tables, "rows", rows));
  }
}
