package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.binlog.RowCounter.LoggedTable;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.TableName;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the server's current estimates of its tables' rows, and their cascades. It connects at the
 * first question, and has its own session, so that a locked table can't break the archiver's. Not
 * thread-safe.
 */
public final class TableStatistics implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TableStatistics.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final String ROWS =
      "SELECT table_rows AS n FROM information_schema.tables WHERE table_schema = ? AND table_name = ? AND table_rows IS NOT NULL";

  private static final String CHILDREN =
      "SELECT constraint_schema AS db, table_name AS name, delete_rule AS rule FROM information_schema.referential_constraints WHERE unique_constraint_schema = ? AND referenced_table_name = ? AND delete_rule IN ('CASCADE', 'SET NULL')";

  private final Map<LoggedTable, List<Map<String, String>>> children = new HashMap<>();
  private final Instance unit;
  private final Accounts accounts;
  private @Nullable MysqlSession session;
  private boolean isUnreachable;

  public TableStatistics(Instance unit, Accounts accounts) {
    this.unit = unit;
    this.accounts = accounts;
  }

  /** Returns 0 if the table doesn't exist, or the server doesn't answer. */
  public long estimateRows(LoggedTable table) {
    return query(ROWS, table).stream()
        .mapToLong(row -> Long.parseLong(row.getOrDefault("n", "0")))
        .findFirst()
        .orElse(0);
  }

  /**
   * Passes on each entry, and with a deletion one for each table that its foreign keys change too.
   * The log has nothing about those rows.
   */
  Consumer<Accident> withCascades(Consumer<Accident> found) {
    return entry -> {
      found.accept(entry);
      if (entry.kind() == Accident.Kind.DELETE) {
        var table = new LoggedTable(entry.database(), entry.table().name());
        cascadesOf(table)
            .forEach((child, kind) ->
                found.accept(
                    new Accident(
                        entry.time(),
                        kind,
                        child.database(),
                        new TableName(/* schema= */ "", child.name()),
                        entry.transaction(),
                        entry.target())));
      }
    };
  }

  private Map<LoggedTable, Accident.Kind> cascadesOf(LoggedTable table) {
    var reached = new LinkedHashMap<LoggedTable, Accident.Kind>();
    var parents = new ArrayDeque<>(List.of(table));
    while (!parents.isEmpty()) {
      for (Map<String, String> key :
          children.computeIfAbsent(parents.remove(), parent -> query(CHILDREN, parent))) {
        var child = new LoggedTable(key.getOrDefault("db", ""), key.getOrDefault("name", ""));
        if (child.equals(table)) {
          continue;
        }
        if (!"CASCADE".equals(key.get("rule"))) {
          reached.putIfAbsent(child, Accident.Kind.UPDATE);
        } else if (reached.put(child, Accident.Kind.DELETE) != Accident.Kind.DELETE) {
          parents.add(child);
        }
      }
    }
    return reached;
  }

  private List<Map<String, String>> query(String query, LoggedTable table) {
    if (isUnreachable) {
      return List.of();
    }
    try {
      if (session == null) {
        session = MysqlSession.open(MysqlLogin.administrator(unit, accounts), TIMEOUT);
        // By default, the server answers with values that are up to a day old.
        session.run("SET information_schema_stats_expiry = 0, lock_wait_timeout = 1");
      }
      session.within(TIMEOUT);
      return session.rows(query, table.database(), table.name());
    } catch (SQLException e) {
      isUnreachable = session == null;
      LOG.warn(
          "A table's size or its foreign keys are unknown, so its accidents may be inexact: {}",
          e.toString());
      return List.of();
    }
  }

  @Override
  public void close() {
    if (session != null) {
      session.close();
    }
  }
}
