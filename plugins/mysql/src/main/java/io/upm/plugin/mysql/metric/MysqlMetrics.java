package io.upm.plugin.mysql.metric;

import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.plugin.kit.metric.MetricTable;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.PersistentSession;
import io.upm.plugin.mysql.config.UpmParameters;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a server's metrics in five queries, with the least privileged account. None of them needs
 * the performance schema to be enabled, and none depends on the amount of data.
 */
public final class MysqlMetrics implements EngineMetrics, AutoCloseable {
  private static final MetricTable TABLE =
      MetricTable.read(MysqlMetrics.class).withWords(1, "ON", "YES").withWords(0, "OFF", "NO");

  private static final String CURRENT_LSN = "innodb_redo_log_current_lsn";
  private static final String CHECKPOINT_LSN = "innodb_redo_log_checkpoint_lsn";

  private static final String STATUS =
      "SHOW GLOBAL STATUS WHERE variable_name IN " + names("status", CURRENT_LSN, CHECKPOINT_LSN);
  private static final String VARIABLES =
      "SHOW GLOBAL VARIABLES WHERE variable_name IN "
          + names("variables", "version", "version_comment", "server_uuid");
  private static final String INNODB =
      "SELECT name, count FROM information_schema.innodb_metrics WHERE status = 'enabled' AND name IN "
          + names("innodb");
  private static final String CHANNELS = "SHOW REPLICA STATUS";

  private static final String MEMBERS =
      "SELECT member_id, member_state, member_role FROM"
          + " performance_schema.replication_group_members";

  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

  private final PersistentSession session;
  private final PeriodicAdvice lockWaits;
  private final Accounts accounts;
  private final CustomMetrics custom;

  public MysqlMetrics(Accounts accounts, Clock clock) {
    this.accounts = accounts;
    this.lockWaits = new PeriodicAdvice(clock);
    this.custom = new CustomMetrics(clock);
    this.session = new PersistentSession(accounts);
  }

  /** Runs the custom metrics when they are due, and adds their failures and long lock waits. */
  public Health onProbe(Instance instance, Health health) {
    return custom.onProbe(
        lockWaits.addTo(health, () -> findLockWaits(instance)),
        () -> UpmParameters.customMetrics(instance),
        new MysqlMonitorSessions(instance, accounts));
  }

  private Map<String, String> findLockWaits(Instance instance) {
    try {
      return session.use(instance, CHECK_TIMEOUT, MysqlLockWaits::find);
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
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
    try {
      List<MetricSample> samples = session.use(instance, timeout, MysqlMetrics::read);
      samples.addAll(binaryLogs(MysqlDataLayout.of(instance)));
      return samples;
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    } catch (IOException e) {
      throw PluginException.retryable("the binary logs can't be listed: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    lockWaits.close();
    custom.close();
    session.close();
  }

  private static List<MetricSample> read(MysqlSession session) throws SQLException {
    Map<String, String> variables = session.pairs(VARIABLES);
    Map<String, String> status = session.pairs(STATUS);
    var samples = new ArrayList<MetricSample>();
    String build = variables.getOrDefault("version_comment", "");
    samples.add(
        TABLE.sample("mysql_version_info", 1, variables.getOrDefault("version", ""), build));
    samples.addAll(TABLE.samples("variables", variables));
    samples.addAll(TABLE.samples("status", status));
    checkpointAge(status).ifPresent(samples::add);
    samples.addAll(TABLE.samples("innodb", session.pairs(INNODB)));
    session.rows(CHANNELS).forEach(row -> samples.addAll(channel(row)));
    samples.addAll(members(session.rows(MEMBERS), variables.getOrDefault("server_uuid", "")));
    return samples;
  }

  /** Computes the checkpoint age from two LSNs. */
  static Optional<MetricSample> checkpointAge(Map<String, String> status) {
    Optional<Double> checkpoint = TABLE.number(status.getOrDefault(CHECKPOINT_LSN, ""));
    return TABLE
        .number(status.getOrDefault(CURRENT_LSN, ""))
        .flatMap(current -> checkpoint.map(last -> Math.max(0, current - last)))
        .map(age -> TABLE.sample("mysql_innodb_checkpoint_age_bytes", age));
  }

  /** A receiver that is still connecting counts as not running. */
  static List<MetricSample> channel(Map<String, String> row) {
    var values = new TreeMap<>(row);
    values.computeIfPresent("replica_io_running", (name, word) -> word.equals("Yes") ? word : "No");
    return TABLE.samples("channel", values, row.getOrDefault("channel_name", ""));
  }

  /**
   * A server that is in no group has one row without an id, or none.
   *
   * @param uuid this server's UUID
   */
  static List<MetricSample> members(List<Map<String, String>> rows, String uuid) {
    var counts = new TreeMap<String, Integer>();
    var samples = new ArrayList<MetricSample>();
    for (Map<String, String> row : rows) {
      String id = row.getOrDefault("member_id", "");
      if (!id.isEmpty()) {
        String state = row.getOrDefault("member_state", "");
        counts.merge(state, 1, Integer::sum);
        if (id.equals(uuid)) {
          String role = row.getOrDefault("member_role", "");
          samples.add(TABLE.sample("mysql_group_replication_member_info", 1, state, role));
        }
      }
    }
    counts.forEach((state, count) ->
        samples.add(TABLE.sample("mysql_group_replication_members", count, state)));
    return samples;
  }

  /** Reads the file sizes directly, because the server would open every file to report them. */
  private static List<MetricSample> binaryLogs(MysqlDataLayout layout) throws IOException {
    long count = 0;
    long bytes = 0;
    try (var files = Files.newDirectoryStream(layout.binaryLogs(), "binlog.[0-9]*")) {
      for (Path file : files) {
        // The length is 0 for a file that the server has just purged.
        bytes += file.toFile().length();
        count++;
      }
    }
    return List.of(
        TABLE.sample("mysql_binary_logs", count),
        TABLE.sample("mysql_binary_logs_size_bytes", bytes));
  }

  private static String names(String source, String... more) {
    return Stream.concat(TABLE.names(source).stream(), Stream.of(more))
        .collect(Collectors.joining("', '", "('", "')"));
  }
}
