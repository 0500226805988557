package io.upm.plugin.mysql.standby;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.standby.ReplayLimit;
import io.upm.plugin.kit.standby.StandbyProgress;
import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.plugin.kit.standby.Upstream;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.backup.pitr.BinlogFeed;
import io.upm.plugin.mysql.backup.pitr.LastAppliedCommit;
import io.upm.plugin.mysql.backup.pitr.PromotionPoint;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.PartialTransaction;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Applies another cluster's transactions to a read-only server: by streaming while that works, and
 * otherwise from the archive. It starts to apply nothing while the server has transactions that the
 * source isn't known to have, so diverged data stays as it is. With a target time, its relay log
 * ends before the first later commit.
 */
final class MysqlFollower implements AutoCloseable {
  static final String GTIDS = "gtids";

  private static final Duration STREAM_RETRY_INTERVAL = Duration.ofSeconds(10);
  private static final Duration APPLY_RETRY_INTERVAL = Duration.ofMinutes(1);

  private final AgentContext agent;

  /** It stays open, because the applied logs may change its password. */
  private final MysqlSession session;

  private final StandbyChannels channels;
  private final BinlogFeed feed = new BinlogFeed();
  private final ExtraTransactions extra = new ExtraTransactions();
  private Optional<BinlogFeed.Position> applying = Optional.empty();
  private Instant applyingSince = Instant.EPOCH;
  private Instant nextStream = Instant.EPOCH;
  private Instant dataUntil = Instant.EPOCH;
  private String problem = "";
  private Instant until = Instant.MAX;

  /** It is read once for each target, because no later commit is applied from then on. */
  private Optional<Instant> lastCommitBeforeTarget = Optional.empty();

  private boolean wasReplica;

  MysqlFollower(AgentContext agent, MysqlSession session, Instance instance) {
    this.agent = agent;
    this.session = session;
    this.channels = new StandbyChannels(session, instance);
  }

  StandbyProgress follow(Upstream source) throws SQLException {
    session.within(LocalMysql.TIMEOUT);
    channels.disableSemiSync();
    problem = "";
    GtidSet before = session.executed();
    source.report().ifPresent(report -> extra.observe(before, reported(source), report.time()));
    updateTarget(source);
    Optional<Phase> running = continueChannel(source);
    Phase phase = running.isPresent() ? running.get() : startUnlessAtTarget(source);
    GtidSet executed = session.executed();
    source
        .report()
        .filter(_ -> !extra.areConfirmed() && executed.contains(reported(source)))
        .ifPresent(report -> advanceTo(report.time()));
    if (running.isEmpty() && phase == Phase.WAITING && !dataUntil.isBefore(until)) {
      phase = Phase.AT_TARGET;
    }
    // Only the old source has its events enabled, so it wins a tie.
    long rank =
        source.isResuming() ? 2 * executed.count() + (wasReplica ? 0 : 1) : executed.count();
    return new StandbyProgress(
        phase,
        executed.toString(),
        rank,
        dataUntil,
        source.finalPosition().map(GtidSet::parse).filter(executed::contains).isPresent(),
        problem);
  }

  /** A relay log from before an earlier target may go beyond it. */
  private void updateTarget(Upstream source) throws SQLException {
    Instant next = source.until().orElse(Instant.MAX);
    if (next.isBefore(until)) {
      applying = Optional.empty();
      if (channels.stream().isPresent()) {
        channels.removeStream();
      }
    }
    lastCommitBeforeTarget = lastCommitBeforeTarget.filter(_ -> next.equals(until));
    until = next;
  }

  private Phase startUnlessAtTarget(Upstream source) throws SQLException {
    if (source.until().isEmpty()) {
      return startChannel(source);
    }
    if (until.equals(Instant.EPOCH)) {
      return Phase.AT_TARGET;
    }
    if (lastCommitBeforeTarget.isEmpty()) {
      lastCommitBeforeTarget = Optional.of(new LastAppliedCommit(source.instance()).read(session));
      session.within(LocalMysql.TIMEOUT);
    }
    if (lastCommitBeforeTarget.orElseThrow().isAfter(until)) {
      return Phase.PAST_TARGET;
    }
    return dataUntil.isBefore(until) ? startChannel(source) : Phase.AT_TARGET;
  }

  private static Optional<Upstream.Address> streamAddress(Upstream source) {
    return source.address().filter(_ -> source.until().isEmpty() && !source.isDetaching());
  }

  /**
   * A folder has the logs of an earlier drill until its promoted set has archived others. So the
   * source must have confirmed a detached set's archive.
   */
  private static boolean isOfCurrentData(BinlogFeed.Head head, Upstream source) {
    return !head.isDetached()
        || source
            .report()
            .filter(report ->
                report.time().isBefore(head.written()) || reported(source).contains(head.gtids()))
            .isPresent();
  }

  /** Returns empty once the server has no channel. */
  private Optional<Phase> continueChannel(Upstream source) throws SQLException {
    Optional<StandbyChannels.Status> archive = channels.archive();
    if (archive.isPresent()) {
      GtidSet executed = session.executed();
      boolean isUnfinished = applying.filter(end -> !executed.contains(end.gtids())).isPresent();
      if (isUnfinished && archive.get().isApplying()) {
        return Optional.of(Phase.APPLYING);
      }
      if (isUnfinished) {
        problem =
            "A transaction of the source fails with error %s; the unit's log has the details. %s"
                .formatted(archive.get().applierError(), source.reseedAdvice());
        if (applyingSince.plus(APPLY_RETRY_INTERVAL).isAfter(now())) {
          return Optional.of(Phase.WAITING);
        }
      } else {
        applying.ifPresent(end -> advanceTo(end.until()));
      }
      channels.removeArchive();
    }
    Optional<StandbyChannels.Status> stream = channels.stream();
    wasReplica |= stream.isPresent();
    return stream.isPresent() ? continueStream(source, stream.get()) : Optional.empty();
  }

  private Optional<Phase> continueStream(Upstream source, StandbyChannels.Status stream)
      throws SQLException {
    advanceTo(channels.streamedUntil());
    if (streamAddress(source).filter(address -> channels.leadsTo(stream, address)).isPresent()
        && stream.isApplying()
        && !extra.areConfirmed()) {
      if (stream.isConnected()) {
        return Optional.of(Phase.STREAMING);
      }
      if (stream.isConnecting() && nextStream.isAfter(now())) {
        return Optional.of(Phase.APPLYING);
      }
    }
    return channels.drainStream() ? Optional.empty() : Optional.of(Phase.APPLYING);
  }

  private Phase startChannel(Upstream source) throws SQLException {
    GtidSet executed = session.executed();
    Optional<BinlogFeed.Head> head =
        source
            .store()
            .flatMap(store -> BinlogFeed.head(source.folder(), store))
            .filter(end -> isOfCurrentData(end, source));
    GtidSet known = reported(source).plus(head.map(BinlogFeed.Head::gtids).orElse(GtidSet.EMPTY));
    if (extra.areConfirmed()) {
      boolean isForeign = executed.minus(reported(source)).equals(executed);
      problem = isForeign ? source.foreignData() : "";
      return isForeign ? Phase.WAITING : Phase.DIVERGED;
    }
    head.filter(end -> executed.contains(end.gtids()) && known.contains(executed))
        .ifPresent(end -> advanceTo(end.until()));
    if (!known.contains(executed)) {
      if (source.store().isPresent() && !executed.contains(known)) {
        problem = "It has transactions that the source has not confirmed yet.";
      }
      return Phase.WAITING;
    }
    if (head.isPresent()
        && !executed.contains(head.get().gtids())
        && startArchive(source, executed, head.get().gtids())) {
      return Phase.APPLYING;
    }
    if (streamAddress(source).isPresent() && !nextStream.isAfter(now())) {
      nextStream = now().plus(STREAM_RETRY_INTERVAL);
      String user = source.instance().user(MysqlEngine.REPLICATION);
      channels.startStream(source.address().get(), user, source.passwordsOf(user).getFirst());
      return Phase.APPLYING;
    }
    return Phase.WAITING;
  }

  private boolean startArchive(Upstream source, GtidSet executed, GtidSet archived)
      throws SQLException {
    Optional<BinlogFeed.Link> next =
        feed.next(source.folder(), source.store().orElseThrow(), executed, source.context());
    Optional<BinlogFeed.Link> link =
        next.filter(one -> executed.contains(one.base().gtids()))
            .or(() -> nextOfOwnArchive(source, executed, archived));
    if (link.isEmpty()) {
      problem =
          source.gap(
              MessageText.truncate(
                  "the transactions "
                      + next.map(one -> one.base().gtids()).orElse(archived).minus(executed)));
      return false;
    }
    advanceTo(link.get().base().until());
    if (ReplayLimit.of(source, now())
        .filter(limit ->
            limit.kind() == ReplayLimit.Kind.DELAY
                && link.get().end().until().isAfter(limit.time()))
        .isPresent()) {
      return false;
    }
    BinlogFeed.Position end = channels.startArchive(link.get(), executed, until);
    if (executed.contains(end.gtids())) {
      advanceTo(end.until());
      return false;
    }
    applying = Optional.of(end);
    applyingSince = now();
    return true;
  }

  /** A unit that was down while its set handed over finds the rest of its own set's logs there. */
  private Optional<BinlogFeed.Link> nextOfOwnArchive(
      Upstream source, GtidSet executed, GtidSet archived) {
    LogArchiveSettings own = BinlogArchiver.settingsOf(source.instance());
    ObjectStore store = own.store(agent);
    return BinlogFeed.head(own.backupLocation(), store)
        .flatMap(
            _ -> new BinlogFeed().next(own.backupLocation(), store, executed, source.context()))
        .filter(link ->
            executed.contains(link.base().gtids()) && archived.contains(link.end().gtids()));
  }

  /** The new log keeps the applied transactions out of the first file that this set archives. */
  void release(Upstream source) throws SQLException {
    session.within(LocalMysql.TIMEOUT);
    if (source.isDetaching() || channels.archive().isPresent() || channels.stream().isPresent()) {
      PartialTransaction.stopReplica(session);
      // The runtime may have made a late unit an in-sync replica. Without its relay log, it is
      // none.
      channels.disableSemiSync();
      session.run("RESET REPLICA ALL");
    }
    session.run("FLUSH NO_WRITE_TO_BINLOG BINARY LOGS");
    // A set that resumes continues its archive, which may still lack its last commits.
    if (!source.isResuming()) {
      new PromotionPoint(source.instance()).write(session.executed(), source.isDetaching());
    }
  }

  static GtidSet reported(Upstream source) {
    return GtidSet.parse(source.report().map(report -> report.value(GTIDS)).orElse(""));
  }

  private void advanceTo(Instant time) {
    dataUntil = time.isAfter(dataUntil) ? time : dataUntil;
  }

  private Instant now() {
    return agent.clock().instant();
  }

  @Override
  public void close() {
    session.close();
  }
}
