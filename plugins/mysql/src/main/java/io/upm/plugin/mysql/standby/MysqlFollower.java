package io.upm.plugin.mysql.standby;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.standby.StandbyProgress;
import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.plugin.kit.standby.Upstream;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.backup.pitr.BinlogFeed;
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
 * source isn't known to have, so diverged data stays as it is.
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
    Optional<Phase> running = continueChannel(source);
    Phase phase = running.isPresent() ? running.get() : startChannel(source);
    GtidSet executed = session.executed();
    source
        .report()
        .filter(_ -> !extra.areConfirmed() && executed.contains(reported(source)))
        .ifPresent(report -> advanceTo(report.time()));
    return new StandbyProgress(
        phase,
        executed.toString(),
        executed.count(),
        dataUntil,
        source.finalPosition().map(GtidSet::parse).filter(executed::contains).isPresent(),
        problem);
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
    return stream.isPresent() ? continueStream(source, stream.get()) : Optional.empty();
  }

  private Optional<Phase> continueStream(Upstream source, StandbyChannels.Status stream)
      throws SQLException {
    advanceTo(channels.streamedUntil());
    if (source.address().filter(address -> channels.leadsTo(stream, address)).isPresent()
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
    Optional<BinlogFeed.Position> head =
        source.store().flatMap(store -> BinlogFeed.head(source.folder(), store));
    GtidSet known =
        reported(source).plus(head.map(BinlogFeed.Position::gtids).orElse(GtidSet.EMPTY));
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
    if (source.address().isPresent() && !nextStream.isAfter(now())) {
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
    if (source.delay().isPositive()
        && link.get().end().until().plus(source.delay()).isAfter(now())) {
      return false;
    }
    channels.startArchive(link.get(), executed);
    applying = Optional.of(link.get().end());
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
  void release(Instance instance) throws SQLException {
    session.within(LocalMysql.TIMEOUT);
    if (channels.archive().isPresent() || channels.stream().isPresent()) {
      PartialTransaction.stopReplica(session);
      // The runtime may have made a late unit an in-sync replica. Without its relay log, it is
      // none.
      channels.disableSemiSync();
      session.run("RESET REPLICA ALL");
    }
    session.run("FLUSH NO_WRITE_TO_BINLOG BINARY LOGS");
    new PromotionPoint(instance).write(session.executed());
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
