package io.upm.plugin.postgresql.metric;

import io.upm.plugin.kit.client.KeptConnection.Use;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.plugin.kit.metric.MetricTable;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.CachedSession;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the server's statistics as metrics, and as warnings in its health. */
public final class PostgresMetrics implements EngineMetrics, AutoCloseable {
  private static final MetricTable TABLE = MetricTable.read(PostgresMetrics.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

  /** The timeout for each step of a check. */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

  private final AgentContext context;
  private final CustomMetrics custom;
  private final CachedSession cachedSession;
  private final Function<Instance, Map<String, String>> archiver;
  private final Map<String, Map<String, String>> bloat = new ConcurrentHashMap<>();
  private volatile Map<String, String> advice = Map.of();
  private @Nullable Thread checkThread;
  private Instant nextCheck = Instant.MIN;
  private int checkCount;

  /**
   * Creates the collector.
   *
   * @param archiver supplies the metric values of WAL archiving
   */
  public PostgresMetrics(AgentContext context, Function<Instance, Map<String, String>> archiver) {
    this.archiver = archiver;
    this.context = context;
    this.custom = new CustomMetrics(context.clock());
    this.cachedSession = new CachedSession(context.accounts());
  }

  @Override
  public List<MetricSample> custom() {
    return custom.samples();
  }

  @Override
  public List<MetricFamily> families() {
    return TABLE.families();
  }

  @Override
  public List<MetricSample> collect(Instance instance, Duration timeout) {
    List<MetricSample> samples = TABLE.samples("archiver", archiver.apply(instance));
    try {
      cachedSession
          .use(instance, timeout.dividedBy(2), timeout.dividedBy(2), MetricQuery::runAll)
          .forEach((query, rows) ->
              rows.forEach(row ->
                  samples.addAll(
                      TABLE.samples(
                          query.name().toLowerCase(Locale.ROOT),
                          row,
                          Stream.ofNullable(row.get("label")).toArray(String[]::new)))));
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
    bloat.forEach((database, row) -> samples.addAll(TABLE.samples("bloat", row, database)));
    return samples;
  }

  /**
   * Adds the warnings of the last check. Checks run twice a minute, even if nobody collects
   * metrics. They run in the background, because a probe must report a hung server at once.
   */
  public synchronized Health addWarnings(Instance instance, Health health) {
    if (health.ready()
        && (checkThread == null || !checkThread.isAlive())
        && !context.clock().instant().isBefore(nextCheck)) {
      nextCheck = context.clock().instant().plus(CHECK_INTERVAL);
      checkThread = Thread.ofVirtual().name("postgresql-health").start(() -> check(instance));
    }
    var facts =
        new HashMap<>(
            custom
                .onProbe(
                    health,
                    () ->
                        SettingsFile.read(PostgresLayout.of(instance).configuration())
                            .getOrDefault(CustomMetrics.PARAMETER, ""),
                    new PostgresMonitorSessions(instance, context.accounts()))
                .facts());
    advice.forEach((topic, message) -> facts.put(Health.ADVICE + topic, message));
    return new Health(
        health.alive(), health.ready(), health.role(), health.reason(), facts, health.gauges());
  }

  /**
   * Only a session in a database can see its tables, so each check measures the bloat of one
   * database in turn.
   */
  private void check(Instance instance) {
    try {
      PostgresLogin login = PostgresLogin.administrator(instance, context.accounts());
      Map<MetricQuery, List<Map<String, String>>> results = query(instance, MetricQuery::runAll);
      Map<String, String> found =
          new HashMap<>(query(instance, session -> ReplicationWarnings.find(instance, session)));
      List<String> databases =
          results.getOrDefault(MetricQuery.DATABASES, List.of()).stream()
              .filter(row -> "t".equals(row.get("open")))
              .map(row -> row.getOrDefault("label", ""))
              // A session in a template keeps databases from being created from it.
              .filter(name -> !name.equals("template1"))
              .sorted()
              .toList();
      bloat.keySet().retainAll(databases);
      found.putAll(HealthWarnings.of(results, bloat));
      advice = found;
      String database =
          databases.isEmpty() ? login.database() : databases.get(checkCount++ % databases.size());
      readBloat(instance, login.withDatabase(database)).ifPresent(row -> bloat.put(database, row));
    } catch (SQLException | PluginException ignored) {
      // The last results stay valid until the next check.
    }
  }

  private Optional<Map<String, String>> readBloat(Instance instance, PostgresLogin login)
      throws SQLException {
    if (login.database().equals(PostgresLogin.MAINTENANCE)) {
      return query(instance, session -> session.row(MetricQuery.BLOAT));
    }
    try (var session = PostgresSession.openForMonitoring(login, SESSION_TIMEOUT)) {
      return session.row(MetricQuery.BLOAT);
    }
  }

  private <T> T query(Instance instance, Use<PostgresSession, T, SQLException, SQLException> use)
      throws SQLException {
    return cachedSession.use(instance, SESSION_TIMEOUT, SESSION_TIMEOUT, use);
  }

  /**
   * The session for periodic checks. A login costs more than their queries, and the probe's session
   * must stay free.
   */
  public CachedSession session() {
    return cachedSession;
  }

  @Override
  public synchronized void close() {
    if (checkThread != null) {
      checkThread.interrupt();
    }
    custom.close();
    cachedSession.close();
  }
}
