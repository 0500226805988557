package io.upm.plugin.mysql.event;

import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.PersistentSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Periodically reads which events are disabled on the local server while it is writable. Replicas
 * have all events disabled, so this can't be found out after the source has failed. Only an account
 * that may alter events can see them.
 */
public final class EventWatch implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** The interval while events are about to be enabled. */
  private static final Duration SHORT_INTERVAL = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofMillis(1500);

  private static final String DISABLED =
      "SELECT event_schema AS db, event_name AS name, "
          + ScheduledEvent.DISABLED_BY_REPLICATION
          + " AS is_left FROM information_schema.events WHERE status <> 'ENABLED'";

  private final PersistentSession session;
  private final EventRefresh refresh;
  private Map<String, String> facts = Map.of();
  private long due = System.nanoTime();

  public EventWatch(Accounts accounts, EventRefresh refresh) {
    this.session = PersistentSession.ofAdministrator(accounts);
    this.refresh = refresh;
  }

  /**
   * Adds the facts about events to a server's health.
   *
   * @param remaining the time available; the check is skipped if it is too short
   */
  public synchronized Health addFacts(
      Health health, MysqlServerState state, Instance instance, Duration remaining) {
    if (!state.isWritable()) {
      facts = Map.of();
      due = System.nanoTime();
    } else if (isDue() && remaining.compareTo(TIMEOUT) >= 0) {
      check(instance);
    }
    Health all = health;
    for (Map.Entry<String, String> fact : facts.entrySet()) {
      all = all.withFact(fact.getKey(), fact.getValue());
    }
    return all;
  }

  private boolean isDue() {
    return System.nanoTime() - due >= 0 || refresh.isRequested();
  }

  private void check(Instance instance) {
    Duration interval = INTERVAL;
    try {
      facts = session.use(instance, TIMEOUT, EventWatch::read);
      interval = ReportedEvents.anyDisabledByReplication(facts) ? SHORT_INTERVAL : INTERVAL;
      refresh.markChecked();
    } catch (SQLException e) {
      // Keep the last result. A failed check doesn't make the server unhealthy.
    }
    due = System.nanoTime() + interval.toNanos();
  }

  private static Map<String, String> read(MysqlSession session) throws SQLException {
    List<Map<String, String>> rows = session.rows(DISABLED);
    return ReportedEvents.facts(anyDisabledByReplication(rows), EventNames.joined(names(rows)));
  }

  private static boolean anyDisabledByReplication(List<Map<String, String>> rows) {
    return rows.stream().anyMatch(row -> "1".equals(row.get("is_left")));
  }

  /**
   * Returns the {@link EventNames} of the events that users disabled.
   *
   * @return empty if replication disabled some, so that this can't be determined
   */
  static Optional<List<String>> disabled(MysqlSession session) throws SQLException {
    List<Map<String, String>> rows = session.rows(DISABLED);
    return anyDisabledByReplication(rows) ? Optional.empty() : Optional.of(names(rows));
  }

  private static List<String> names(List<Map<String, String>> rows) {
    var names = new ArrayList<String>();
    for (Map<String, String> row : rows) {
      names.add(EventNames.of(row.getOrDefault("db", ""), row.getOrDefault("name", "")));
    }
    return names;
  }

  @Override
  public void close() {
    session.close();
  }
}
