package io.upm.plugin.kit.metric;

import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.instance.Health;
import io.upm.spi.metric.MetricSample;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs the user's SQL queries in the background, so that a slow one delays no scrape, and scrapes
 * add no load. A query that fails has no samples, and becomes a warning in the instance's health.
 */
public final class CustomMetrics implements AutoCloseable {
  /** The parameter with the queries. */
  public static final String PARAMETER = "custom_metrics";

  /** After this time the engine must abort a query. */
  public static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

  private final PeriodicAdvice runs;
  private volatile List<MetricSample> samples = List.of();

  /** The engine's part. */
  public interface Sessions {
    /** Returns the name of the monitoring account. */
    String user();

    /** Logs in with the monitoring account. An empty database stands for the default. */
    SqlSession open(String database, Duration timeout) throws SQLException;

    /**
     * Selects the database if the login hasn't, makes the session read-only, and sets {@link
     * #QUERY_TIMEOUT}.
     */
    void restrict(SqlSession session, String database) throws SQLException;
  }

  public CustomMetrics(Clock clock) {
    runs = new PeriodicAdvice(clock);
  }

  /** Checks the layout of the parameter. Only the engine can check the SQL. */
  public static List<Problem> check(Map<String, String> parameters) {
    String text = parameters.getOrDefault(PARAMETER, "");
    try {
      var _ = CustomQuery.parseAll(text);
      return List.of();
    } catch (IllegalArgumentException e) {
      return List.of(
          new Problem(
              "spec.parameters." + PARAMETER,
              text.strip().lines().findFirst().orElse(""),
              String.valueOf(e.getMessage())));
    }
  }

  /** Starts a run if one is due, and adds the failures of the last one. */
  public Health onProbe(Health health, Supplier<String> parameter, Sessions sessions) {
    if (!health.ready()) {
      samples = List.of();
      return health;
    }
    return runs.addTo(health, () -> run(parameter.get(), sessions));
  }

  /** Returns the results of the last run. */
  public List<MetricSample> samples() {
    return samples;
  }

  /** Returns the warnings by metric. */
  Map<String, String> run(String parameter, Sessions sessions) {
    var found = new ArrayList<MetricSample>();
    var failures = new TreeMap<String, String>();
    // A login costs the agent more than most queries.
    var byDatabase = new HashMap<String, SqlSession>();
    for (CustomQuery query : CustomQuery.parseAll(parameter)) {
      try {
        SqlSession session = byDatabase.get(query.database());
        if (session == null) {
          session = sessions.open(query.database(), QUERY_TIMEOUT);
          byDatabase.put(query.database(), session);
        }
        session.within(QUERY_TIMEOUT.multipliedBy(2));
        sessions.restrict(session, query.database());
        found.addAll(query.samples(session.rows(query.limitedSql())));
      } catch (SQLException | PluginException | IllegalArgumentException e) {
        // The connection may be broken.
        Optional.ofNullable(byDatabase.remove(query.database())).ifPresent(SqlSession::close);
        failures.put(
            query.name(),
            "Metric %s is missing: %s. %s"
                .formatted(query.name(), reason(e), advice(reason(e), sessions.user())));
      }
    }
    byDatabase.values().forEach(SqlSession::close);
    samples = List.copyOf(found);
    return failures;
  }

  /** Engines share no SQLSTATE for these two failures. */
  private static String advice(String reason, String user) {
    if (reason.contains(" denied ")) {
      return "For each table that it reads, run: GRANT SELECT ON <table> TO " + user;
    }
    return reason.matches(".*(statement timeout|execution time).*")
        ? "Its query must end within %d s".formatted(QUERY_TIMEOUT.toSeconds())
        : "Correct spec.parameters." + PARAMETER;
  }

  /** The message of a data exception may quote a row. */
  private static String reason(Exception failure) {
    return failure instanceof SQLException error
            && String.valueOf(error.getSQLState()).matches("(22|P0|45).*")
        ? "it fails with SQLSTATE " + error.getSQLState()
        : String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
  }

  @Override
  public void close() {
    runs.close();
  }
}
