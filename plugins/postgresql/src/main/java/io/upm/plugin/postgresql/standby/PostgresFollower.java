package io.upm.plugin.postgresql.standby;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.standby.ReplayLimit;
import io.upm.plugin.kit.standby.ReplayLimit.Kind;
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
import io.upm.plugin.postgresql.engine.CopiedForeignServers;
import io.upm.plugin.postgresql.engine.CopiedSubscriptions;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.FirstElection;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a server in recovery from another cluster's archive or stream. The server itself alternates
 * between the two. With a delay or a target, it gets only archived WAL that is due.
 */
final class PostgresFollower implements AutoCloseable {
  static final String GENERATION = "generation";
  static final String SNAPSHOT = "snapshot";
  static final String TIMELINE = "timeline";

  private static final String APPLY_DELAY = "recovery_min_apply_delay";
  private static final String FAILED = "the source's WAL can't be stored";

  /** A source that is only cut off may start further timelines, whose numbers must stay its own. */
  private static final int TIMELINES_LEFT_TO_SOURCE = 10;

  /** A set that resumes must also skip the timelines of the set that has fenced it. */
  private static final int TIMELINES_SKIPPED_BY_RESUME = 4 * TIMELINES_LEFT_TO_SOURCE;

  private static final Duration MAX_DELAY_STEP = Duration.ofSeconds(30);

  /**
   * The set's units no longer stream from each other, so their slots would only fill the volume.
   */
  private static final String DROP_SLOTS =
      "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_type = 'physical' AND starts_with(slot_name, 'upm_') AND NOT active";

  private final AgentContext agent;
  private final FollowingServer server = new FollowingServer();
  private final WalFeed feed;
  private final TargetGuard guard;
  private Optional<ReplayLimit> limit = Optional.empty();
  private Duration delay = Duration.ZERO;
  private boolean wasDetaching;
  private boolean wasWaiting;
  private boolean wasReplica;
  private boolean hasReplayedLocalWal;

  PostgresFollower(Instance instance, AgentContext agent) {
    this.agent = agent;
    Path data = PostgresLayout.of(instance).data();
    FileWork.run(FAILED, () -> ArchiveGeneration.undoUnfinishedDetachment(data));
    this.guard = new TargetGuard(data);
    this.feed = FileWork.get(FAILED, () -> new WalFeed(instance, agent));
  }

  /**
   * Returns whether the settings have changed.
   *
   * @param delay for the commits that were in {@code pg_wal} before the feed held any back
   */
  static boolean writeSettings(Upstream source, Duration delay) {
    var settings =
        new TreeMap<>(
            Map.of(
                "restore_command", WalFeed.RESTORE_COMMAND, APPLY_DELAY, delay.toSeconds() + "s"));
    // Each attempt is logged, and the agent wakes the server when it has a file.
    settings.put("wal_retrieve_retry_interval", "10s");
    if (isPromoting(source)) {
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
    FileWork.run(
        FAILED,
        () -> {
          // The archiver takes the WAL from before this time for the set's own.
          FileTime followsSince = Files.exists(file) ? Files.getLastModifiedTime(file) : null;
          SettingsFile.write(file, settings);
          if (followsSince != null) {
            Files.setLastModifiedTime(file, followsSince);
          }
        });
    return true;
  }

  private static boolean isPromoting(Upstream source) {
    return source.isForced() || source.isDetaching() || source.finalPosition().isPresent();
  }

  StandbyProgress follow(Upstream source) {
    updateLimit(source);
    // A detachment ends all open transactions, so it need not stay before their locks.
    Optional<ReplayLimit> target =
        isLimitedBy(Kind.DELAY)
            ? limit
                .filter(_ -> source.isDetaching())
                .map(due -> new ReplayLimit(due.time(), Kind.UNTIL))
            : limit;
    FileWork.run(FAILED, () -> feed.limitTo(target.or(() -> limit)));
    if (target.isEmpty()
        || Files.notExists(PostgresLayout.of(source.instance()).standbySettings())) {
      guard.forget();
      applySettings(source, needsApplyDelay(source) ? source.delay() : Duration.ZERO);
    }
    try {
      FollowingServer.Replay before = readOrSupply(source);
      hasReplayedLocalWal |= before.isStarved();
      wasReplica |= before.hasPrimaryConninfo();
      if (target.isPresent() && !enforceTarget(source, target.get())) {
        return applying(before);
      }
      StandbyProgress progress = continueReplay(source, before);
      wasWaiting = progress.phase() == Phase.WAITING;
      if (progress.phase() != Phase.APPLYING && prepareDetachment(source)) {
        restart(source);
        return applying(before);
      }
      return progress;
    } catch (SQLException e) {
      server.close();
      throw PostgresFailure.queryFailed(e);
    }
  }

  /** Keeps a drill away from the source's other servers. Returns whether that needs a restart. */
  private boolean prepareDetachment(Upstream source) throws SQLException {
    new CopiedForeignServers(source.instance(), agent.accounts())
        .prepare(source.isDetaching(), server.session(source));
    return new CopiedSubscriptions(PostgresLayout.of(source.instance()).data())
        .prepare(source.isDetaching(), server.session(source));
  }

  /**
   * 0.3.0 supplied WAL that wasn't due, so its setting stays until that is replayed. After that, it
   * would only make a restarted server wait with a lock, at a commit that it has applied before.
   */
  private boolean needsApplyDelay(Upstream source) {
    Path file = PostgresLayout.of(source.instance()).standbySettings();
    return !hasReplayedLocalWal
        && !SettingsFile.read(file).getOrDefault(APPLY_DELAY, "0s").equals("0s");
  }

  /**
   * A delay's limit moves in steps, because each step copies a segment. It rests during a
   * detachment, which would otherwise never catch up with a busy source.
   */
  private void updateLimit(Upstream source) {
    Optional<ReplayLimit> next = ReplayLimit.of(source, agent.clock().instant());
    boolean isSameDelay =
        isLimitedBy(Kind.DELAY)
            && next.filter(one -> one.kind() == Kind.DELAY).isPresent()
            && delay.equals(source.delay())
            && wasDetaching == source.isDetaching();
    if (!isSameDelay || (!source.isDetaching() && isStepOver(next.orElseThrow()))) {
      limit = next;
    }
    delay = source.delay();
    wasDetaching = source.isDetaching();
  }

  private boolean isStepOver(ReplayLimit next) {
    return wasWaiting || limit.orElseThrow().time().plus(MAX_DELAY_STEP).isBefore(next.time());
  }

  private boolean isLimitedBy(Kind kind) {
    return limit.filter(one -> one.kind() == kind).isPresent();
  }

  private boolean isPastTarget(FollowingServer.Replay replay) {
    return isLimitedBy(Kind.UNTIL) && replay.lastCommit().isAfter(limit.orElseThrow().time());
  }

  /** Returns false while the server may still replay a commit beyond the target. */
  private boolean enforceTarget(Upstream source, ReplayLimit target) throws SQLException {
    server.alterSystem(source, Map.of("primary_conninfo", ""));
    FollowingServer.Replay replay = server.read(source);
    TargetGuard.Verdict verdict =
        guard.check(
            isPastTarget(replay) ? new ReplayLimit(Instant.EPOCH, Kind.HOLD) : target,
            replay,
            agent.clock().instant());
    if (verdict == TargetGuard.Verdict.RESTART) {
      server.session(source).run("SELECT pg_wal_replay_pause()");
      restart(source);
    } else if (verdict == TargetGuard.Verdict.CONTINUE) {
      applySettings(source, Duration.ZERO);
    }
    return verdict == TargetGuard.Verdict.CONTINUE;
  }

  private StandbyProgress continueReplay(Upstream source, FollowingServer.Replay before)
      throws SQLException {
    WalFeed.Supply supply =
        (before.isStreaming() && streamAddress(source).isPresent()) || isPastTarget(before)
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
            streamAddress(source)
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
  }

  private Optional<Upstream.Address> streamAddress(Upstream source) {
    return source.address().filter(_ -> limit.isEmpty() && !source.isDetaching());
  }

  private static StandbyProgress applying(FollowingServer.Replay replay) {
    return new StandbyProgress(
        Phase.APPLYING,
        BasePoint.formatLsn(replay.lsn()),
        replay.lsn(),
        replay.until(),
        /* hasFinalPosition= */ false,
        /* problem= */ "");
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

  private StandbyProgress progress(
      Upstream source,
      FollowingServer.Replay replay,
      WalFeed.Supply supply,
      boolean isForeign,
      boolean hasMoved) {
    Instant until = isForeign || supply.isDiverged() ? replay.until() : dataUntil(source, replay);
    Phase phase = Phase.APPLYING;
    if (supply.isDiverged() && !isForeign) {
      phase = Phase.DIVERGED;
    } else if (isPastTarget(replay)) {
      phase = Phase.PAST_TARGET;
    } else if (isAtTarget(replay, until)) {
      phase = Phase.AT_TARGET;
    } else if (replay.isStreaming()) {
      phase = Phase.STREAMING;
    } else if ((replay.isDelayed() && isLimitedBy(Kind.DELAY) && !source.isDetaching())
        || (!supply.hasNews()
            && !hasMoved
            && (replay.isStarved() || streamAddress(source).isPresent()))) {
      phase = Phase.WAITING;
    }
    String problem = supply.gap().map(name -> source.gap("the WAL file " + name)).orElse("");
    if (isForeign) {
      problem = source.foreignData();
    } else if (replay.isPaused()) {
      problem = "Its WAL replay is paused. To continue, run: SELECT pg_wal_replay_resume()";
    }
    boolean hasFinalPosition =
        !isForeign
            && !supply.isDiverged()
            && source
                .finalPosition()
                .filter(checkpoint -> replay.lsn() > BasePoint.lsn(checkpoint))
                .isPresent();
    // Positions are multiples of eight, so this only breaks a tie.
    long rank = replay.lsn() + (source.isResuming() && !wasReplica ? 1 : 0);
    return new StandbyProgress(
        phase, BasePoint.formatLsn(replay.lsn()), rank, until, hasFinalPosition, problem);
  }

  private boolean isAtTarget(FollowingServer.Replay replay, Instant until) {
    return (replay.isStarved() || replay.isPaused())
        && limit.filter(one -> one.kind() != Kind.DELAY && !until.isBefore(one.time())).isPresent();
  }

  private Instant dataUntil(Upstream source, FollowingServer.Replay replay) {
    return Stream.of(
            Optional.of(replay.until()),
            limit.filter(_ -> feed.isAtLimit(replay.lsn())).map(ReplayLimit::time),
            source.report().filter(report -> hasCommitsOf(report, replay)).map(SourceReport::time))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** A commit that is held back may be between the bounds of two equal snapshots. */
  private boolean hasCommitsOf(SourceReport report, FollowingServer.Replay replay) {
    if (limit.isEmpty()) {
      return replay.includes(report.value(SNAPSHOT));
    }
    long xmax = Long.parseLong(report.value(SNAPSHOT).split(":", 2)[1]);
    return replay.hasEndOfAllBefore(xmax) || feed.hasEndOfAllBefore(xmax, replay.lsn());
  }

  private WalFeed.Supply supply(Upstream source, OptionalLong replayed) {
    return source
        .store()
        .filter(_ -> !isLimitedBy(Kind.HOLD))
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
    boolean resumes = isPromoting(source);
    for (Map.Entry<String, String> capacity : StandbyStart.CAPACITY.entrySet()) {
      resumes |=
          Integer.parseInt(control.get(capacity.getValue() + " setting"))
              > Integer.parseInt(session.value("SHOW " + capacity.getKey()));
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
      guard.forget();
      if (source.isDetaching()) {
        // The source will use the same timeline numbers, and so may this set after a reseeding.
        FileWork.run(FAILED, () -> ArchiveGeneration.detach(PostgresLayout.of(instance).data()));
      }
      int skipped = source.isResuming() ? TIMELINES_SKIPPED_BY_RESUME : TIMELINES_LEFT_TO_SOURCE;
      // After a disaster, commits must not wait for units that may be down.
      return source.finalPosition().isPresent()
          ? FirstElection.facts(
              systemId,
              highest,
              instance.peers().stream().map(Peer::unit).collect(Collectors.toSet()))
          : FirstElection.facts(systemId, highest + skipped, Set.of(instance.identity().unit()));
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  private void applySettings(Upstream source, Duration applyDelay) {
    if (writeSettings(source, applyDelay)) {
      reload(source);
    }
  }

  private void restart(Upstream source) {
    server.close();
    PostgresStandby.requestShutdown(source.instance(), agent);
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
