package io.upm.plugin.postgresql.standby;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.standby.SourceReport;
import io.upm.plugin.kit.standby.StandbyProgress;
import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.plugin.kit.standby.Upstream;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.WalArchive;
import io.upm.plugin.postgresql.archive.WalFeed;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.FirstElection;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps a server in recovery from another cluster's archive or stream. The server itself alternates
 * between the two.
 */
final class PostgresFollower implements AutoCloseable {
  static final String GENERATION = "generation";
  static final String SNAPSHOT = "snapshot";
  static final String TIMELINE = "timeline";

  private static final String FAILED = "the source's WAL can't be stored";

  /** A source that is only cut off may start further timelines, whose numbers must stay its own. */
  private static final int TIMELINES_LEFT_TO_SOURCE = 10;

  /**
   * The set's units no longer stream from each other, so their slots would only fill the volume.
   */
  private static final String DROP_SLOTS =
      "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_type = 'physical' AND starts_with(slot_name, 'upm_') AND NOT active";

  private final AgentContext agent;
  private final FollowingServer server = new FollowingServer();
  private final WalFeed feed;

  PostgresFollower(Instance instance, AgentContext agent) {
    this.agent = agent;
    this.feed = FileWork.get(FAILED, () -> new WalFeed(instance, agent));
  }

  /** Returns whether the settings have changed. */
  static boolean writeSettings(Upstream source) {
    var settings =
        new TreeMap<>(
            Map.of(
                "restore_command",
                WalFeed.RESTORE_COMMAND,
                "recovery_min_apply_delay",
                source.delay().toSeconds() + "s"));
    // Each attempt is logged, and the agent wakes the server when it has a file.
    settings.put("wal_retrieve_retry_interval", "10s");
    if (source.isForced() || source.finalPosition().isPresent()) {
      // Writers are waiting, so queries must no longer delay the replay.
      settings.putAll(Map.of("max_standby_archive_delay", "0", "max_standby_streaming_delay", "0"));
    }
    if (PostgresEngine.majorVersion(source.instance()) >= 17) {
      settings.put("sync_replication_slots", "off");
    }
    Path file = PostgresLayout.of(source.instance()).standbySettings();
    if (Files.exists(file) && SettingsFile.read(file).equals(settings)) {
      return false;
    }
    FileWork.run(FAILED, () -> Files.createDirectories(file.resolveSibling("")));
    SettingsFile.write(file, settings);
    return true;
  }

  StandbyProgress follow(Upstream source) {
    if (writeSettings(source)) {
      reload(source);
    }
    try {
      FollowingServer.Replay before = readOrSupply(source);
      WalFeed.Supply supply =
          before.isStreaming() && source.address().isPresent()
              ? WalFeed.Supply.NOTHING
              : supply(source, OptionalLong.of(before.lsn()));
      boolean isForeign =
          source
              .report()
              .filter(report -> !report.value(GENERATION).equals(generation(source)))
              .isPresent();
      server.alterSystem(
          source,
          Map.of(
              "primary_slot_name",
              "",
              "primary_conninfo",
              source
                  .address()
                  .filter(_ -> !isForeign && !supply.isDiverged())
                  .map(address -> conninfo(source.instance(), address))
                  .orElse("")));
      server.session(source).run(DROP_SLOTS);
      FollowingServer.Replay replay = server.read(source);
      if (supply.hasNews() && replay.isStarved()) {
        reload(source);
      }
      if (replay.isPaused()) {
        resumeIfNeeded(source);
      }
      return progress(source, replay, supply, isForeign, replay.lsn() != before.lsn());
    } catch (SQLException e) {
      server.close();
      throw PostgresFailure.queryFailed(e);
    }
  }

  /** A server may need more WAL before it accepts a session, or the current password. */
  private FollowingServer.Replay readOrSupply(Upstream source) throws SQLException {
    try {
      return server.read(source);
    } catch (SQLException | PluginException e) {
      server.close();
      if (supply(source, OptionalLong.empty()).hasNews()) {
        reload(source);
      }
      throw e;
    }
  }

  private static StandbyProgress progress(
      Upstream source,
      FollowingServer.Replay replay,
      WalFeed.Supply supply,
      boolean isForeign,
      boolean hasMoved) {
    Phase phase = Phase.APPLYING;
    if (supply.isDiverged() && !isForeign) {
      phase = Phase.DIVERGED;
    } else if (replay.isStreaming()) {
      phase = Phase.STREAMING;
    } else if ((replay.isDelayed() && source.delay().isPositive())
        || (!supply.hasNews()
            && !hasMoved
            && (replay.isStarved() || source.address().isPresent()))) {
      phase = Phase.WAITING;
    }
    String problem = supply.gap().map(name -> source.gap("the WAL file " + name)).orElse("");
    if (isForeign) {
      problem = source.foreignData();
    } else if (replay.isPaused()) {
      problem = "Its WAL replay is paused. To continue, run: SELECT pg_wal_replay_resume()";
    }
    Instant until =
        source
            .report()
            .filter(report ->
                !isForeign && !supply.isDiverged() && replay.includes(report.value(SNAPSHOT)))
            .map(SourceReport::time)
            .filter(replay.until()::isBefore)
            .orElse(replay.until());
    boolean hasFinalPosition =
        !isForeign
            && !supply.isDiverged()
            && source
                .finalPosition()
                .filter(checkpoint -> replay.lsn() > BasePoint.lsn(checkpoint))
                .isPresent();
    return new StandbyProgress(
        phase, BasePoint.formatLsn(replay.lsn()), replay.lsn(), until, hasFinalPosition, problem);
  }

  private WalFeed.Supply supply(Upstream source, OptionalLong replayed) {
    return source
        .store()
        .map(store -> FileWork.get(FAILED, () -> feed.supply(source, store, replayed)))
        .orElse(WalFeed.Supply.NOTHING);
  }

  /**
   * A server pauses when its source raises a limit. Resuming ends it, and it restarts with that
   * limit.
   */
  private void resumeIfNeeded(Upstream source) throws SQLException {
    Map<String, String> control =
        PostgresPrograms.of(source.instance())
            .controlData(agent.processes(), PostgresLayout.of(source.instance()).data());
    PostgresSession session = server.session(source);
    boolean resumes = source.isForced() || source.finalPosition().isPresent();
    for (Map.Entry<String, String> limit : StandbyStart.CAPACITY.entrySet()) {
      resumes |=
          Integer.parseInt(control.get(limit.getValue() + " setting"))
              > Integer.parseInt(session.value("SHOW " + limit.getKey()));
    }
    if (resumes) {
      session.run("SELECT pg_wal_replay_resume()");
    }
  }

  /**
   * Its name must not be that of a synchronous standby. The short timeout bounds the source's
   * shutdown, and yields frequent keepalives.
   */
  private static String conninfo(Instance instance, Upstream.Address address) {
    return "host=%s port=%d user=%s application_name=standby-%s tcp_user_timeout=10000 options=--wal_sender_timeout=5s%s"
        .formatted(
            Quoted.connection(address.host()),
            address.port().orElse(PostgresEngine.port(instance)),
            Quoted.connection(instance.user(PostgresEngine.REPLICATION)),
            instance.identity().unit(),
            address
                .caFile()
                .map(file ->
                    " sslrootcert=%s sslmode=verify-ca"
                        .formatted(Quoted.connection(file.toString())))
                .orElse(""));
  }

  Map<String, String> release(Upstream source) {
    Instance instance = source.instance();
    LogArchiveSettings own = ArchiveSettings.of(instance);
    long highest =
        Math.max(
            feed.timeline(),
            source.report().map(report -> Long.valueOf(report.value(TIMELINE))).orElse(0L));
    if (source.store().isPresent()) {
      highest =
          Math.max(
              highest,
              new WalArchive(own.backupLocation(), generation(source), own.store(agent))
                  .highestTimeline());
    }
    try {
      FileWork.run(
          FAILED, () -> Files.deleteIfExists(PostgresLayout.of(instance).standbySettings()));
      server.alterSystem(
          source,
          Map.of(StandbyStart.DATA_MARKER, StandbyStart.inSyncMarker(instance.identity().unit())));
      PostgresSession session = server.session(source);
      session.run("SELECT pg_reload_conf()");
      String systemId = session.value("SELECT (pg_control_system()).system_identifier");
      FileWork.run(FAILED, () -> WalFeed.clear(instance));
      // After a disaster, commits must not wait for units that may be down.
      return source.finalPosition().isPresent()
          ? FirstElection.facts(
              systemId,
              highest,
              instance.peers().stream().map(Peer::unit).collect(Collectors.toSet()))
          : FirstElection.facts(
              systemId, highest + TIMELINES_LEFT_TO_SOURCE, Set.of(instance.identity().unit()));
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  /** This also wakes a server that waits before it asks for WAL again. */
  private void reload(Upstream source) {
    PostgresPrograms.of(source.instance()).reload(agent.processes());
  }

  private static String generation(Upstream source) {
    return ArchiveGeneration.of(PostgresLayout.of(source.instance()).data());
  }

  @Override
  public void close() {
    server.close();
  }
}
