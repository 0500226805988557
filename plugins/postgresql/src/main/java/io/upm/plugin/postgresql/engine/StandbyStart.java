package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ExcessWal;
import io.upm.plugin.postgresql.archive.TimelineHistory;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.VerifiedConninfo;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.plugin.postgresql.live.SynchronizedStandbySlots;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Starts a server of a replicated set as a standby, because the server can't know whether another
 * one was promoted while it was down. Only the topology promotes it, or lets a {@linkplain
 * HeldPrimaryStart held primary} resume.
 */
public record StandbyStart(Instance instance, ProcessRunner processes) {

  /** The setting with the epoch of the topology's last step on this server. */
  public static final String EPOCH = "upm.epoch";

  /**
   * The setting that says where the data comes from: {@link #EMPTY}, {@link #CLONED} or {@link
   * #inSyncMarker}. It is empty for data from any other source.
   */
  public static final String DATA_MARKER = "upm.standing";

  /** Marks data that was initialized and never accepted a write. */
  public static final String EMPTY = "blank";

  /**
   * Like {@link #EMPTY}, but {@code init_sql} has run on the data. Its server is the first primary.
   */
  public static final String SCRIPTED = "blank+init_sql";

  /**
   * Marks data that was cloned from another server, and may lack commits that this server has
   * acknowledged.
   */
  public static final String CLONED = "copy";

  /**
   * The health fact of a standby that is configured to follow a server, but receives nothing from
   * it.
   */
  public static final String PRIMARY_UNREACHABLE = "missesPrimary";

  /** The health fact of a server whose rewind was interrupted. */
  public static final String REWIND_INTERRUPTED = "rewindInterrupted";

  /**
   * The SQL condition that a standby is connected to its primary. The standby requests a reply
   * after half of wal_receiver_timeout.
   */
  public static final String IS_STREAMING =
      "EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming' AND (clock_timestamp() - last_msg_receipt_time"
          + " < current_setting('wal_receiver_timeout')::interval * 0.75) IS NOT FALSE"
          + " OR status = 'streaming' AND current_setting('wal_receiver_timeout') = '0')";

  /** The SQL condition that a standby's replay is waiting for a query to end. */
  public static final String REPLAY_CONFLICT =
      "EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'startup'"
          + " AND (wait_event_type IN ('Lock', 'BufferPin') OR starts_with(wait_event, 'RecoveryConflict')))";

  /** Each column but {@code standby} that is not empty becomes a health fact. */
  private static final String FACTS =
      """
      SELECT CASE WHEN standby AND current_setting('primary_conninfo') <> '' AND NOT %s THEN 'true' END AS deaf,
        CASE WHEN standby AND NOT EXISTS (SELECT FROM pg_stat_wal_receiver) AND %s THEN 'true' END AS blocked,
        CASE WHEN NOT standby AND standing <> '' THEN format('synchronous_commit=%%s fsync=%%s standbys=%%s',
          current_setting('synchronous_commit'), current_setting('fsync'), current_setting('synchronous_standby_names'))
        END AS commits, standby, standing, split_part(current_setting('server_version'), ' ', 1) AS version
      FROM (SELECT pg_is_in_recovery() AS standby, current_setting('%s', true) AS standing) server
      """
          .formatted(IS_STREAMING, REPLAY_CONFLICT, DATA_MARKER);

  public static final String STANDBY_SIGNAL = "standby.signal";

  /**
   * The settings that must not be lower on a standby than on its primary, with their names in
   * pg_control.
   */
  public static final Map<String, String> CAPACITY =
      Map.of(
          "max_connections",
          "max_connections",
          "max_worker_processes",
          "max_worker_processes",
          "max_wal_senders",
          "max_wal_senders",
          "max_prepared_transactions",
          "max_prepared_xacts",
          "max_locks_per_transaction",
          "max_locks_per_xact");

  private static final Set<String> PER_SERVER_SETTINGS =
      Set.of(DATA_MARKER, "primary_conninfo", "primary_slot_name", "synchronous_standby_names");
  private static final Pattern LINE = Pattern.compile("([\\w.]+) = '(.*)'");
  private static final String AUTO_CONF = "postgresql.auto.conf";
  private static final String FAILED = "the server can't be configured as a standby";
  private static final Set<String> CRASHED_STATES =
      Set.of("in production", "shutting down", "in crash recovery");

  /** Long enough for any crash recovery. */
  private static final Duration RECOVERY_TIMEOUT = Duration.ofDays(1);

  /**
   * Returns the marker of a server that has every commit that it ever acknowledged. It includes the
   * name, so it is invalid in a clone on another server.
   */
  public static String inSyncMarker(String server) {
    return "whole:" + server;
  }

  /** Whether the topology has marked the unit's data as in sync. */
  static boolean isMarkedInSync(Instance instance) {
    return inSyncMarker(instance.identity().unit())
        .equals(readAutoConf(PostgresLayout.of(instance).data()).get(DATA_MARKER));
  }

  /** Whether the unit is part of a replicated set, and no client has written to its data. */
  static boolean isEmptyMember(Instance instance) {
    return PostgresEngine.isReplicated(instance.mode())
        && isEmptyMarker(
            readAutoConf(PostgresLayout.of(instance).data()).getOrDefault(DATA_MARKER, ""));
  }

  /** Whether a marker says that no client has written to the data. */
  public static boolean isEmptyMarker(String marker) {
    return marker.equals(EMPTY) || marker.equals(SCRIPTED);
  }

  /** Returns the marker file that exists while a rewind changes the data. */
  public static Path rewindMarker(PostgresLayout layout) {
    return layout.rewindMarker();
  }

  /**
   * Returns the role and the health facts. When one of them changes, the topology checks the
   * servers at once.
   */
  static Health readHealth(PostgresSession session) throws SQLException {
    Map<String, String> row = session.row(FACTS).orElseThrow();
    var facts = new HashMap<String, String>();
    Map.of(
            "deaf",
            PRIMARY_UNREACHABLE,
            "blocked",
            "replayBlocked",
            "commits",
            "commits",
            "standing",
            "standing",
            "version",
            Health.RUNNING_VERSION)
        .forEach((column, fact) -> facts.put(fact, row.getOrDefault(column, "")));
    facts.values().removeIf(String::isEmpty);
    return new Health(
        true, true, "t".equals(row.get("standby")) ? "standby" : "primary", "", facts, Map.of());
  }

  /** Returns what the server waits for, if its data can't be started. */
  static Optional<Health> awaits(Instance instance) {
    return Files.exists(rewindMarker(PostgresLayout.of(instance)))
        ? Optional.of(
            Health.down(
                    "the server is re-cloned from the primary, because its rewind was interrupted")
                .withFact(REWIND_INTERRUPTED, "true"))
        : Optional.empty();
  }

  /**
   * Prepares the data directory for the start, and returns the server's command with the options
   * that the data requires.
   */
  ProcessSpec prepareStart(ProcessSpec server, HeldPrimaryStart held) {
    PostgresLayout layout = PostgresLayout.of(instance);
    var command = new ArrayList<>(server.command());
    boolean isEmpty = isEmptyMarker(readAutoConf(layout.data()).getOrDefault(DATA_MARKER, ""));
    if (held.takePermit(instance)) {
      SynchronizedStandbySlots.writeForPrimaryStart(instance);
    } else if (PostgresEngine.isReplicated(instance.mode())) {
      if (isEmpty) {
        applyLoweredSettings();
      } else {
        abortCrashedTransactions();
      }
      createStandbySignal(layout.data());
    } else if (isEmpty) {
      FileWork.run(FAILED, () -> Files.deleteIfExists(layout.data().resolve(STANDBY_SIGNAL)));
      markData(layout.data(), "");
    }
    if (Files.exists(layout.data().resolve(STANDBY_SIGNAL))
        && Files.exists(layout.data().resolve("global"))) {
      FileWork.run(FAILED, () -> removeSkippedTimelines(layout.data().resolve("pg_wal")));
      Map<String, String> control = readControlData();
      new ExcessWal(layout.data()).eraseIfRequested(control);
      command.addAll(capacityOverrides(control));
    }
    command.addAll(new CopiedSubscriptions(layout.data()).serverOptions());
    if (!PeerVerification.isRequested(instance)) {
      FileWork.run(FAILED, () -> removeVerification(layout.data()));
    }
    var environment = new HashMap<>(server.environment());
    environment.put("PGPASSFILE", layout.passfile().toString());
    return new ProcessSpec(command, environment, server.directory());
  }

  /** The CA is gone, and a standby may need its primary before the runtime can log in. */
  private static void removeVerification(Path data) throws IOException {
    Path file = data.resolve(AUTO_CONF);
    String settings = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    if (VerifiedConninfo.isIn(settings)) {
      OwnerOnly.write(
          file, VerifiedConninfo.removeFrom(settings).getBytes(StandardCharsets.ISO_8859_1));
      Directories.flush(file);
      Directories.flush(data);
    }
  }

  /**
   * Makes a cleanly stopped primary write its configured values to the WAL, which only a primary
   * can do.
   */
  public void applyLoweredSettings() {
    PostgresLayout layout = PostgresLayout.of(instance);
    Map<String, String> control = readControlData();
    if ("shut down".equals(control.get("Database cluster state"))
        && !Files.exists(layout.data().resolve(STANDBY_SIGNAL))
        && !capacityOverrides(control).isEmpty()) {
      runSingleUser(List.of());
    }
  }

  /**
   * A standby accepts no connections while a transaction with more than 64 subtransactions may be
   * open, and the transactions of a crashed primary never end. Crash recovery ends them. It runs
   * only in that case, because it writes checkpoints on the old timeline. They contain no commit
   * and come after all WAL that any standby has, but they require a rewind if another server was
   * promoted.
   */
  private void abortCrashedTransactions() {
    Path data = PostgresLayout.of(instance).data();
    // A clone has the control file of its donor.
    if (!Files.exists(data.resolve("global"))
        || Files.exists(data.resolve("backup_label"))
        || Files.exists(data.resolve("recovery.signal"))) {
      return;
    }
    Map<String, String> control = readControlData();
    if (CRASHED_STATES.contains(control.getOrDefault("Database cluster state", ""))
        && mayHaveOverflowed(data, control)) {
      FileWork.run(FAILED, () -> Files.deleteIfExists(data.resolve(STANDBY_SIGNAL)));
      var options = new ArrayList<>(capacityOverrides(control));
      // Standbys and a rewind need the WAL that these checkpoints would remove.
      options.add("--wal_keep_size=" + Integer.MAX_VALUE);
      runSingleUser(options);
    }
  }

  /** Every checkpoint except a shutdown checkpoint logs which transactions are open. */
  private boolean mayHaveOverflowed(Path data, Map<String, String> control) {
    String from = control.getOrDefault("Latest checkpoint's REDO location", "");
    String to = control.getOrDefault("Latest checkpoint location", "");
    if (from.equals(to)) {
      return false;
    }
    List<String> arguments =
        List.of(
            "--path=" + data.resolve("pg_wal"),
            "--timeline=" + control.get("Latest checkpoint's TimeLineID"),
            "--start=" + from,
            "--end=" + to,
            "--rmgr=Standby");
    ProcessRunner.Result logged =
        processes.run(
            PostgresPrograms.of(instance).spec("pg_waldump", arguments),
            new byte[0],
            RECOVERY_TIMEOUT);
    return logged
        .output()
        .lines()
        .noneMatch(line -> line.contains("RUNNING_XACTS") && !line.contains("subxid ov"));
  }

  /** Starts and stops the server in single-user mode, in which no client can reach it. */
  private void runSingleUser(List<String> options) {
    PostgresLayout layout = PostgresLayout.of(instance);
    var arguments =
        new ArrayList<>(
            List.of(
                "--single",
                "-D",
                layout.data().toString(),
                "--config_file=" + layout.configuration()));
    arguments.addAll(options);
    arguments.add("postgres");
    PostgresPrograms.of(instance).run(processes, "postgres", arguments, "", RECOVERY_TIMEOUT);
  }

  private Map<String, String> readControlData() {
    return PostgresPrograms.of(instance).controlData(processes, PostgresLayout.of(instance).data());
  }

  /**
   * Returns options for the values that the WAL requires, where the configured values are lower.
   */
  private List<String> capacityOverrides(Map<String, String> control) {
    PostgresLayout layout = PostgresLayout.of(instance);
    var configured =
        new HashMap<>(
            Map.of(
                "max_connections",
                "100",
                "max_worker_processes",
                "8",
                "max_wal_senders",
                "10",
                "max_locks_per_transaction",
                "64"));
    configured.putAll(SettingsFile.read(layout.configuration()));
    configured.putAll(readAutoConf(layout.data()));
    var options = new ArrayList<String>();
    new TreeMap<>(CAPACITY)
        .forEach((name, controlName) -> {
          int needed = Integer.parseInt(control.getOrDefault(controlName + " setting", "0"));
          if (needed > Integer.decode(configured.getOrDefault(name, "0"))) {
            options.add("--%s=%d".formatted(name, needed));
          }
        });
    return options;
  }

  /**
   * Cleans up after an aborted promotion. The server would otherwise take the last placeholder as
   * its target timeline.
   */
  private static void removeSkippedTimelines(Path wal) throws IOException {
    try (Stream<Path> files = Files.list(wal)) {
      for (Path history :
          files
              .filter(file -> file.toString().endsWith(".history"))
              .sorted(Comparator.reverseOrder())
              .toList()) {
        if (!TimelineHistory.SKIPPED_TIMELINE.startsWith(Files.readString(history).strip())) {
          return;
        }
        Files.delete(history);
      }
    }
  }

  public static void createStandbySignal(Path data) {
    if (Files.isDirectory(data) && !Files.exists(data.resolve(STANDBY_SIGNAL))) {
      FileWork.run(FAILED, () -> Directories.write(data.resolve(STANDBY_SIGNAL), ""));
    }
  }

  /** Returns 0 for data that was never part of a topology. */
  public static long epoch(Path data) {
    return Long.parseLong(readAutoConf(data).getOrDefault(EPOCH, "0"));
  }

  /**
   * Marks data that was created or restored. The server then follows no primary and waits for no
   * standby.
   *
   * @param marker empty for restored data, which is then never replaced automatically
   */
  public static void markData(Path data, String marker) {
    markData(data, marker, List.of());
  }

  /**
   * Marks a clone, which streams from its donor until the topology redirects it. If it was taken
   * during a transaction with many subtransactions, it accepts no connections until it has seen
   * that transaction end.
   *
   * @param donor the connection string of the donor
   */
  public static void markCloned(Path data, String donor) {
    markData(data, CLONED, List.of("primary_conninfo = " + Quoted.setting(donor)));
    createStandbySignal(data);
  }

  private static void markData(Path data, String marker, List<String> extraLines) {
    Path file = data.resolve(AUTO_CONF);
    FileWork.run(
        FAILED,
        () -> {
          var lines =
              new ArrayList<>(
                  Files.exists(file)
                      ? Files.readString(file, StandardCharsets.ISO_8859_1).lines().toList()
                      : List.of());
          lines.removeIf(line -> PER_SERVER_SETTINGS.contains(line.strip().split("[ =]", 2)[0]));
          lines.add("%s = '%s'".formatted(DATA_MARKER, marker));
          // The file's other bytes stay as they are, whatever their encoding.
          extraLines.forEach(line ->
              lines.add(
                  new String(line.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1)));
          OwnerOnly.write(
              file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.ISO_8859_1));
          Directories.flush(file);
          Directories.flush(data);
        });
  }

  private static Map<String, String> readAutoConf(Path data) {
    var settings = new HashMap<String, String>();
    if (Files.exists(data.resolve(AUTO_CONF))) {
      FileWork.get(
              FAILED,
              () -> Files.readAllLines(data.resolve(AUTO_CONF), StandardCharsets.ISO_8859_1))
          .stream()
          .map(LINE::matcher)
          .filter(Matcher::matches)
          .forEach(line -> settings.put(line.group(1), line.group(2)));
    }
    return settings;
  }
}
