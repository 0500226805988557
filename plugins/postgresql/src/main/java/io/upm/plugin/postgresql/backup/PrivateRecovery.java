package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.TimelineHistory;
import io.upm.plugin.postgresql.archive.WalHistory;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.time.StoredTime;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.instance.ProcessRunner.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Replays WAL in a server that no client can reach, until it is promoted at the target. Only a few
 * files are prefetched, so the volume needs no space for all of them. The server waits for each
 * expected file, so a failure of the object store is never mistaken for the end of the WAL.
 *
 * @param data the data directory
 * @param staging its parent
 */
record PrivateRecovery(Path data, Path staging, ActionContext context) {
  static final Duration UNLIMITED = Duration.ofDays(30);

  private static final int PREFETCH_FILES = 4;
  private static final int FILES_PER_FLUSH = 16;

  /** The WAL may need more replication origins than the set does today, and they cost little. */
  private static final int MINIMUM_ORIGINS = 1024;

  /**
   * Runs in the data directory. A failure means to the server that the archive has no such file.
   */
  private static final String RESTORE_COMMAND =
      "while test -e ../due/%f; do sleep 0.02; done; test -e ../fetched/%f && mv ../fetched/%f %p";

  /**
   * Where the recovery ended.
   *
   * @param history the history of the timeline that starts there
   * @param lastCommit the time of the last replayed commit, in UTC
   */
  record EndPoint(TimelineHistory history, Optional<String> lastCommit) {
    long lsn() {
      return history.forks().getLast().lsn();
    }
  }

  /**
   * Where a server was shut down that is still in recovery.
   *
   * @param target leads a copy of its data to the same point
   * @param lastCommit the time of the last commit before its last restartpoint, or of a later one
   */
  record StopPoint(RecoveryTarget target, Optional<String> lastCommit) {}

  /** The server's finished run. */
  private record Exit(Future<Result> server, boolean wasPromoted) {
    Optional<String> lastCommit() {
      return server.state() == Future.State.SUCCESS
          ? PrivateRecovery.lastCommit(server.resultNow().output())
          : Optional.empty();
    }
  }

  /**
   * Returns empty if the WAL covers a target time, but has no later commit to stop at.
   *
   * @param firstFile the index of the first file to fetch; {@code pg_wal} has the earlier ones
   */
  Optional<EndPoint> run(
      WalReplayPath replayPath, long firstFile, WalHistory archive, RecoveryTarget target)
      throws IOException {
    Exit exit =
        replay(
            replayPath, firstFile, name -> download(name, archive), settings(replayPath, target));
    if (!exit.wasPromoted()) {
      if (endedBeforeTarget(exit.server()) && covers(replayPath, archive, target)) {
        return Optional.empty();
      }
      throw failure(exit.server(), replayPath, target);
    }
    var endPoint = new EndPoint(newHistory(), exit.lastCommit());
    requireAllWal(replayPath, target, endPoint);
    return Optional.of(endPoint);
  }

  /** Without a target, the server treats an unreadable record as the end of the WAL. */
  static void requireAllWal(WalReplayPath replayPath, RecoveryTarget target, EndPoint endPoint) {
    if (target.isEndOfWal() && endPoint.lsn() < replayPath.lastFileStart()) {
      throw PluginException.user(
          ("the archived WAL can't be read beyond %s, although there is more. Restore"
                  + " until that position")
              .formatted(BasePoint.formatLsn(endPoint.lsn())));
    }
  }

  /**
   * Replays up to the target, and leaves data whose recovery can continue.
   *
   * @param firstFile the index of the first file to fetch; {@code pg_wal} has the earlier ones
   */
  StopPoint runWithoutPromotion(
      WalReplayPath replayPath, long firstFile, WalHistory archive, RecoveryTarget target)
      throws IOException {
    // A server without a target would be promoted at the end of the WAL.
    Map<String, String> settings =
        settings(
            replayPath,
            target.settings().isEmpty() ? target.beforeRecordAt(Long.MAX_VALUE) : target);
    settings.put("recovery_target_action", "shutdown");
    // Each restartpoint then logs the time of the last commit.
    settings.put("log_checkpoints", "on");
    Exit exit = replay(replayPath, firstFile, name -> download(name, archive), settings);
    if (endedBeforeTarget(exit.server())
        && (target.settings().isEmpty() || covers(replayPath, archive, target))) {
      return new StopPoint(target.atEndOfWal(), exit.lastCommit());
    }
    if (exit.server().state() != Future.State.SUCCESS || !exit.server().resultNow().succeeded()) {
      throw failure(exit.server(), replayPath, target);
    }
    return new StopPoint(target, exit.lastCommit());
  }

  /** Promotes data whose {@code pg_wal} reaches the target. The path must have no files. */
  EndPoint runOnLocalWal(WalReplayPath replayPath, RecoveryTarget target) throws IOException {
    Exit exit = replay(replayPath, 0, Path::of, settings(replayPath, target));
    if (!exit.wasPromoted()) {
      throw failure(exit.server(), replayPath, target);
    }
    return new EndPoint(newHistory(), exit.lastCommit());
  }

  /** Runs the server until it exits, or stops it once it is promoted. */
  private Exit replay(
      WalReplayPath replayPath,
      long firstFile,
      Function<String, Path> download,
      Map<String, String> settings)
      throws IOException {
    List<String> files =
        LongStream.range(firstFile, replayPath.files()).mapToObj(replayPath::name).toList();
    prepare(replayPath, files);
    Exit exit;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Result> server = threads.submit(() -> runServer(settings));
      try {
        var flush = new EarlyFlush(data.resolve("base"), threads);
        fetchWal(files, download, server, flush);
        await(server, this::isPromoted);
        exit = new Exit(server, /* wasPromoted= */ !server.isDone());
        if (exit.wasPromoted()) {
          List<String> stop =
              List.of(
                  "stop", "--pgdata=" + data, "--mode=fast", "--timeout=" + UNLIMITED.toSeconds());
          programs().run(context.processes(), "pg_ctl", stop, "", UNLIMITED);
          await(server, () -> false);
        }
        flush.await();
      } finally {
        server.cancel(true);
      }
    }
    cleanUp();
    return exit;
  }

  private void cleanUp() throws IOException {
    for (String folder : List.of("fetched", "downloading", "due")) {
      Directories.delete(staging.resolve(folder));
    }
  }

  private static boolean endedBeforeTarget(Future<Result> server) {
    return server.state() == Future.State.SUCCESS
        && server
            .resultNow()
            .output()
            .contains("recovery ended before configured recovery target was reached");
  }

  /** Whether the last file was still written at the target time, so it has every earlier commit. */
  boolean covers(WalReplayPath replayPath, WalHistory archive, RecoveryTarget target) {
    return target.isTime()
        && replayPath.files() > 0
        && StoredTime.parse(
                archive
                    .file(replayPath.lastName(), context)
                    .manifest()
                    .position()
                    .get(CatalogKeys.UNTIL))
            .filter(closed -> !closed.isBefore(target.time()))
            .isPresent();
  }

  private static Optional<String> lastCommit(String log) {
    return log.lines()
        .filter(line -> line.matches(".*[Ll]ast completed transaction.*"))
        .map(line -> line.replaceFirst(".*log time (\\S+) (\\S+)\\+00.*", "$1T$2Z"))
        .reduce((_, later) -> later);
  }

  private void prepare(WalReplayPath replayPath, List<String> files) throws IOException {
    Files.createDirectory(staging.resolve("fetched"));
    Files.createDirectory(staging.resolve("downloading"));
    Path due = Files.createDirectory(staging.resolve("due"));
    for (String name : files) {
      Files.createFile(due.resolve(name));
    }
    if (replayPath.history().isPresent()) {
      TimelineHistory history = replayPath.history().get();
      Files.writeString(data.resolve("pg_wal").resolve(history.name()), history.text());
    }
    Files.writeString(staging.resolve("postgresql.conf"), "");
    Files.writeString(staging.resolve("pg_hba.conf"), "local all all reject\n");
    Files.writeString(data.resolve("recovery.signal"), "");
  }

  private Map<String, String> settings(WalReplayPath replayPath, RecoveryTarget target) {
    var settings = new TreeMap<>(target.settings());
    settings.putAll(settingsOfSet());
    settings.put("config_file", staging.resolve("postgresql.conf").toString());
    settings.put("hba_file", staging.resolve("pg_hba.conf").toString());
    settings.put("ident_file", "/dev/null");
    settings.put("listen_addresses", "");
    settings.put("unix_socket_directories", "@upm" + staging.getFileName());
    // Only a hot standby needs as many connections as the server that wrote the WAL.
    settings.put("hot_standby", "off");
    settings.put("huge_pages", "off");
    settings.put("dynamic_shared_memory_type", "sysv");
    settings.put("max_logical_replication_workers", "0");
    settings.put("autovacuum", "off");
    settings.put("log_checkpoints", "off");
    // Everything is flushed before it replaces the current data.
    settings.put("fsync", "off");
    // One process replays the WAL. It shouldn't also have to write the buffers that it evicts.
    settings.put("bgwriter_delay", "10ms");
    settings.put("bgwriter_lru_maxpages", "10000");
    settings.put("bgwriter_lru_multiplier", "10");
    settings.put("max_wal_size", Math.max(256, 4 * replayPath.base().segmentBytes() >> 20) + "MB");
    settings.put("restore_command", RESTORE_COMMAND);
    settings.put("recovery_target_action", "promote");
    settings.put(
        "recovery_target_timeline",
        replayPath.history().map(to -> String.valueOf(to.timeline())).orElse("current"));
    return settings;
  }

  /**
   * Too few replication origins make the server panic. Commit timestamps are dropped unless they
   * are tracked.
   */
  private Map<String, String> settingsOfSet() {
    Map<String, String> configured =
        SettingsFile.read(PostgresLayout.of(context.instance()).configuration());
    String origins =
        PostgresEngine.majorVersion(context.instance()) >= 18
            ? "max_active_replication_origins"
            : "max_replication_slots";
    int count = Math.max(MINIMUM_ORIGINS, Integer.decode(configured.getOrDefault(origins, "0")));
    return Map.of(
        origins,
        String.valueOf(count),
        "track_commit_timestamp",
        configured.getOrDefault("track_commit_timestamp", "off"));
  }

  /**
   * Runs the server, and restarts it if the WAL raises a limit. The server records the new limit in
   * its control file before it fails.
   */
  private Result runServer(Map<String, String> settings) {
    List<String> limits = limits();
    while (true) {
      var arguments = new ArrayList<>(List.of("-D", data.toString()));
      settings.forEach((name, value) -> arguments.add("--" + name + "=" + value));
      arguments.addAll(limits);
      Result result =
          context.processes().run(programs().spec("postgres", arguments), new byte[0], UNLIMITED);
      List<String> required = result.succeeded() ? limits : limits();
      if (required.equals(limits)) {
        return result;
      }
      limits = required;
    }
  }

  /** Returns the limits that prepared transactions need. */
  private List<String> limits() {
    Map<String, String> control = programs().controlData(context.processes(), data);
    return List.of(
        "--max_prepared_transactions=" + control.get("max_prepared_xacts setting"),
        "--max_locks_per_transaction=" + control.get("max_locks_per_xact setting"));
  }

  private void fetchWal(
      List<String> files, Function<String, Path> download, Future<Result> server, EarlyFlush flush)
      throws IOException {
    Path fetched = staging.resolve("fetched");
    long done = 0;
    try (var downloads =
        new ParallelTransfers<>(
            files.iterator(),
            ParallelTransfers.parallelismOf(context.instance()),
            download::apply)) {
      for (String name : files) {
        await(server, () -> isPromoted() || names(fetched).size() < PREFETCH_FILES);
        if (server.isDone() || isPromoted()) {
          return;
        }
        context.progress(new Progress(done++, files.size(), "replaying WAL files"));
        Files.move(downloads.next(), fetched.resolve(name));
        Files.delete(staging.resolve("due").resolve(name));
        if (done % FILES_PER_FLUSH == 0) {
          flush.startUnlessRunning();
        }
      }
    }
  }

  private Path download(String name, WalHistory archive) {
    Path target = staging.resolve("downloading").resolve(name);
    FoundBackup file = archive.file(name, context);
    file.getFile(file.manifest().objects().getFirst().key(), target, _ -> {});
    return target;
  }

  private interface FileCondition {
    boolean holds() throws IOException;
  }

  private static void await(Future<Result> server, FileCondition condition) throws IOException {
    while (!server.isDone() && !condition.holds()) {
      pause();
    }
  }

  static void pause() {
    try {
      Thread.sleep(20);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("the restore was interrupted", e);
    }
  }

  /** Reads the last line of the lock file, as pg_ctl does (pidfile.h). */
  private boolean isPromoted() throws IOException {
    try {
      return Files.readString(data.resolve("postmaster.pid"), StandardCharsets.ISO_8859_1)
          .strip()
          .endsWith("\nready");
    } catch (NoSuchFileException notYet) {
      return false;
    }
  }

  private static PluginException failure(
      Future<Result> server, WalReplayPath replayPath, RecoveryTarget target) {
    if (server.state() == Future.State.FAILED) {
      return PluginException.retryable(
          "recovery failed: " + server.exceptionNow().getMessage(), server.exceptionNow());
    }
    String log = server.resultNow().output();
    if (endedBeforeTarget(server)) {
      String last = lastCommit(log).map(time -> " (last commit: " + time + ")").orElse("");
      String reason =
          replayPath
              .gap()
              .map(gap -> ", because " + gap)
              .orElse("; or latest, for all that is archived");
      return Place.wrong(
          "until",
          target.text(),
          "a point between the end of this backup and the end of the archived WAL" + last + reason);
    }
    String fatal =
        log.lines()
            .filter(line -> line.matches(".*(FATAL|PANIC): .*"))
            .reduce((_, later) -> later)
            .orElse(log);
    return PluginException.user("recovery failed: " + PostgresPrograms.lastLines(fatal));
  }

  private TimelineHistory newHistory() throws IOException {
    String timeline =
        programs().controlData(context.processes(), data).get("Latest checkpoint's TimeLineID");
    String name = new TimelineHistory(Long.parseLong(timeline), "").name();
    return TimelineHistory.of(name, Files.readString(data.resolve("pg_wal").resolve(name)));
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private PostgresPrograms programs() {
    return PostgresPrograms.of(context.instance());
  }
}
