package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.kit.volume.DirectoryProgress;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.VerifiedConninfo;
import io.upm.plugin.postgresql.engine.ServerStart;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Rewinds a stopped server to where it diverged from the primary, after saving the diverged WAL.
 * Until the data is consistent again, a marker file next to it keeps the server from starting.
 *
 * @param primaryConninfo the setting with which the server starts afterwards
 */
record Rewind(
    ActionContext context, PostgresLogin primary, String primaryConninfo, InstantSource clock) {

  /** Options of a connection string that make a program exit when it loses its server. */
  static final String CONNECTION_TIMEOUTS =
      " connect_timeout=10 keepalives_idle=10 keepalives_interval=5 keepalives_count=4";

  private static final Duration CHECKPOINT_TIMEOUT = Duration.ofMinutes(15);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(30);

  /** The offset of the page's WAL position in a page header. */
  private static final int PAGE_ADDRESS_OFFSET = 8;

  ActionResult run() {
    PostgresLayout layout = PostgresLayout.of(context.instance());
    WalPosition primaryWal = checkpointPrimary();
    return FileWork.get(
        "the data directory can't be rewound",
        () -> {
          List<Path> segments = segments(layout.data().resolve("pg_wal"));
          int timeline = Integer.parseInt(segments.getLast().getFileName().toString(), 0, 8, 16);
          if (timeline >= primaryWal.timeline()) {
            throw PluginException.user(
                "its timeline %d is not older than the primary's".formatted(timeline));
          }
          Path history = segments.getLast().resolveSibling("%08X.history".formatted(timeline));
          Map<Integer, Long> forks =
              WalPosition.parseHistory(Files.exists(history) ? Files.readString(history) : "");
          long divergence =
              new WalPosition(timeline, forks, Long.MAX_VALUE, 0, 0, timeline)
                  .divergencePoint(primaryWal);
          if (divergence < primaryWal.oldest()) {
            throw PluginException.user(
                "the primary no longer has the WAL from " + WalPosition.formatLsn(divergence));
          }
          String saved = saveDivergedWal(segments, divergence, layout.data());
          Directories.write(StandbyStart.rewindMarker(layout), saved + "\n");
          rewind(layout);
          Files.delete(StandbyStart.rewindMarker(layout));
          return new ActionResult(
              ("the server was rewound to %s. Its diverged WAL, up to timeline %d, is kept"
                      + " in %s until discard-replaced")
                  .formatted(WalPosition.formatLsn(divergence), timeline, saved),
              Map.of("replaced", saved, "divergedAt", WalPosition.formatLsn(divergence)));
        });
  }

  /** Before PostgreSQL 16, pg_rewind reads the primary's timeline from its last checkpoint. */
  private WalPosition checkpointPrimary() {
    try (var session = PostgresSession.open(primary, CHECKPOINT_TIMEOUT)) {
      if (session.inRecovery()) {
        throw PluginException.user("the donor is not a primary");
      }
      session.run("CHECKPOINT");
      return PostgresReader.read(session, PostgresReader.Detail.ALL).wal();
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  private static List<Path> segments(Path wal) throws IOException {
    try (Stream<Path> files = Files.list(wal)) {
      return files
          .filter(file -> file.getFileName().toString().matches("[0-9A-F]{24}"))
          .sorted()
          .toList();
    }
  }

  private String saveDivergedWal(List<Path> segments, long divergence, Path data)
      throws IOException {
    String name = DataExchange.asideName(DataExchange.REPLACED, clock.instant()) + "-wal";
    Path saved = Files.createDirectories(data.resolveSibling(name));
    // pg_rewind deletes or overwrites unarchived files, and the primary may not have them.
    new ReadyWal(data).copyInto(saved);
    for (Path segment : segments) {
      long bytes = Files.size(segment);
      long start = WalPosition.segmentStart(segment.getFileName().toString(), bytes);
      // Recycled segments still contain the pages of their previous use.
      if (start + bytes > divergence && firstPageAddress(segment) == start) {
        Files.copy(
            segment, saved.resolve(segment.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    Directories.flushFiles(saved);
    Directories.flush(saved);
    return name;
  }

  private static long firstPageAddress(Path segment) throws IOException {
    try (var in = Files.newInputStream(segment)) {
      byte[] head =
          Arrays.copyOf(
              in.readNBytes(PAGE_ADDRESS_OFFSET + Long.BYTES), PAGE_ADDRESS_OFFSET + Long.BYTES);
      return ByteBuffer.wrap(head).order(ByteOrder.nativeOrder()).getLong(PAGE_ADDRESS_OFFSET);
    }
  }

  private void rewind(PostgresLayout layout) throws IOException {
    PostgresPrograms programs = PostgresPrograms.of(context.instance());
    // After a crash, pg_rewind runs recovery in single-user mode, which a standby refuses.
    Files.deleteIfExists(layout.data().resolve(StandbyStart.STANDBY_SIGNAL));
    ServerStart.prepare(context.instance(), context.accounts());
    String output =
        programs.run(
            context.processes(),
            "pg_rewind",
            List.of(
                "--target-pgdata=" + layout.data(),
                "--source-server="
                    + primary.conninfo(layout.passfile())
                    + CONNECTION_TIMEOUTS
                    + VerifiedConninfo.options(primary, context.instance()),
                "--config-file=" + layout.configuration()),
            "",
            CloneStandby.COPY_TIMEOUT);
    if (!Files.exists(layout.data().resolve("backup_label"))) {
      throw PluginException.user(
          "pg_rewind found nothing to do: " + PostgresPrograms.lastLines(output));
    }
    StandbyStart.markCloned(layout.data(), primaryConninfo);
    // The data becomes consistent at a position that the primary may not have flushed yet.
    checkpointPrimary();
    // Recover to consistency here. Until then the server accepts no connections, so the topology
    // couldn't redirect it.
    List<String> arguments =
        List.of(
            "-D",
            layout.data().toString(),
            "--config_file=" + layout.configuration(),
            "--hot_standby=off",
            "--logging_collector=off",
            "--recovery_target=immediate",
            "--recovery_target_action=shutdown",
            "--primary_conninfo=" + CloneStandby.replicationConninfo(context, primary));
    new DirectoryProgress(layout.data(), STALL_TIMEOUT)
        .run(
            "the replay after the rewind",
            () ->
                programs.run(
                    context.processes(), "postgres", arguments, "", CloneStandby.COPY_TIMEOUT),
            _ -> {});
  }
}
