package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlServerState.SemiSync;
import io.upm.plugin.mysql.client.PartialTransaction;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Step;
import java.util.Optional;
import java.util.Set;

/**
 * One replica and the source that it is to follow: what is wrong, and the next step that mends it.
 * Pure.
 *
 * @param replica not isolated
 * @param source the current source
 * @param semiSync whether the mode is semi-synchronous
 * @param current whether it has received everything that the source had executed when that was read
 * @param user account that replicas log in with
 */
record MysqlFollowing(Known replica, Known source, boolean semiSync, boolean current, String user) {
  /** A stopped thread is started again this long after its error, in case that has passed. */
  private static final long RETRY_SECONDS = 60;

  /** The replica asks for transactions that the source has purged, or has some of its own. */
  private static final Set<Integer> FATAL_RECEIVER_ERRORS = Set.of(1236, 13114, 13117, 13121);

  /**
   * Rows, tables or accounts that are not what the source's changes say they are: trying again
   * changes nothing.
   */
  private static final Set<Integer> CONFLICTS =
      Set.of(1007, 1008, 1032, 1050, 1051, 1054, 1060, 1061, 1062, 1091, 1146, 1396, 1452);

  private static final int ACCESS_DENIED = 1045;
  private static final String REBUILD =
      "build it anew: delete its data volume, or restore a copy of the source into it";

  static MysqlFollowing of(MysqlSituation situation, Known source, Known replica) {
    return new MysqlFollowing(
        replica,
        source,
        situation.semiSync(),
        situation.seen().signs().current().contains(replica.name()),
        situation.spec().secret().replication());
  }

  /** Whether replication is set up as it should be, be it running or not. */
  boolean isSetUp() {
    return replica.hasChannel(this::leadsToSource);
  }

  private boolean leadsToSource(Channel channel) {
    Channel.Upstream upstream = channel.source();
    return source.member().isAt(upstream.host(), upstream.port())
        && upstream.user().equals(user)
        && upstream.autoPosition();
  }

  /** What keeps this replica from being mended; nothing is done about it while that is so. */
  Optional<Hindrance> stuck() {
    String name = replica.name();
    if (!replica.state().identity().gtidMode()) {
      return Hindrance.of(
          name + " does not name its transactions by GTID",
          "set gtid_mode=ON and enforce_gtid_consistency=ON on it");
    }
    if (replica.state().otherChannels() > 0) {
      return Hindrance.of(
          name + " has further replication channels, which UPM does not manage",
          "remove them with RESET REPLICA ALL FOR CHANNEL");
    }
    GtidSet own = errant();
    if (!own.isEmpty()) {
      return Hindrance.of(
          MysqlFailure.shortened(
              "%s has transactions that the source %s lacks: %s"
                  .formatted(name, source.name(), own)),
          "look at them in its binary log; then either commit empty transactions with these GTIDs"
              + " on the source, or "
              + REBUILD);
    }
    return isSetUp() ? brokenDown() : outOfReach();
  }

  /**
   * What it has and the source lacks. A commit that waits for its acknowledgement is received, and
   * may be applied, before the source counts it as executed; and a receiver that the source has let
   * in has nothing else of the source's own.
   */
  private GtidSet errant() {
    GtidSet beyond = replica.beyond(source);
    boolean letIn = isSetUp() && replica.hasChannel(channel -> channel.receiver().isConnected());
    return letIn && source.state().isOpen() ? beyond.fromOthersThan(source.uuid()) : beyond;
  }

  private Optional<Hindrance> outOfReach() {
    GtidSet gone = source.state().gtids().purged().minus(replica.executed());
    return gone.isEmpty()
        ? Optional.empty()
        : Hindrance.of(
            "%s needs transactions that the source %s has removed from its binary logs"
                .formatted(replica.name(), source.name()),
            REBUILD);
  }

  private Optional<Hindrance> brokenDown() {
    Channel channel = replica.state().channel().orElseThrow();
    int received = channel.receiverError().code();
    int applied = channel.applierError().code();
    if (channel.receiver() == Receiver.NO && FATAL_RECEIVER_ERRORS.contains(received)) {
      return Hindrance.of(
          "%s can't fetch from the source %s (error %d)"
              .formatted(replica.name(), source.name(), received),
          REBUILD);
    }
    if (received == ACCESS_DENIED) {
      return Hindrance.of(
          "the source %s refuses the login of %s as \"%s\""
              .formatted(source.name(), replica.name(), user),
          "make the account's password on the source that of the Secret");
    }
    return !channel.applier() && CONFLICTS.contains(applied)
        ? Hindrance.of(
            "%s can't apply what it received (error %d): its data differs from the source's"
                .formatted(replica.name(), applied),
            REBUILD)
        : Optional.empty();
  }

  /**
   * That it is told to apply changes late. It is kept as any other, and serves neither reads nor as
   * a source: when the source is lost it may be the only one that has the last commits, and the
   * server throws away what it received when its delay is changed while it receives nothing.
   */
  Optional<Hindrance> delayed() {
    return replica
        .state()
        .channel()
        .filter(Channel::isDelayed)
        .flatMap(channel ->
            Hindrance.of(
                "%s applies changes %d seconds late (SOURCE_DELAY), which UPM does not support"
                    .formatted(replica.name(), channel.delaySeconds()),
                "run on it: STOP REPLICA SQL_THREAD; CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0;"
                    + " START REPLICA SQL_THREAD"));
  }

  /** The next step, if there is one and nothing is stuck. */
  Optional<Step> step() {
    if (stuck().isPresent()) {
      return Optional.empty();
    }
    Optional<Channel> channel = replica.state().channel();
    if (!isSetUp()) {
      return Optional.of(
          MysqlSteps.follow(
              replica,
              source,
              channel.isEmpty()
                  ? "%s does not replicate yet".formatted(replica.name())
                  : "%s replicates from elsewhere".formatted(replica.name())));
    }
    if (mustStart(channel.orElseThrow())) {
      return Optional.of(
          MysqlSteps.start(
              replica, source, "replication of %s is stopped".formatted(replica.name())));
    }
    return semiSyncStep(channel.orElseThrow());
  }

  private static boolean mustStart(Channel channel) {
    boolean receiver = channel.receiver() == Receiver.NO && isDue(channel.receiverError());
    boolean applier = !channel.applier() && isDue(channel.applierError());
    return receiver || applier;
  }

  private static boolean isDue(Channel.Error error) {
    return !error.isFatal()
        || error.code() == PartialTransaction.APPLIER_KILLED
        || error.ageSeconds() >= RETRY_SECONDS;
  }

  private Optional<Step> semiSyncStep(Channel channel) {
    SemiSync state = replica.state().semiSync();
    if (!state.loaded()) {
      return Optional.empty();
    }
    if (state.sourceEnabled()) {
      // Its applier would wait for replicas of its own.
      return Optional.of(
          MysqlSteps.semiSyncSource(
              replica, false, "%s is a replica and waits for nobody".formatted(replica.name())));
    }
    boolean wrong = semiSync ? !state.replicaEnabled() && current : state.replicaEnabled();
    boolean silent =
        state.replicaEnabled()
            && semiSync
            && channel.receiver() == Receiver.YES
            && !state.replicaActive()
            && source.state().semiSync().loaded();
    boolean chatty = !semiSync && state.replicaActive();
    return wrong || silent || chatty
        ? Optional.of(
            MysqlSteps.semiSyncReplica(
                replica,
                source,
                semiSync,
                "%s is to %s what it receives"
                    .formatted(replica.name(), semiSync ? "acknowledge" : "no longer acknowledge")))
        : Optional.empty();
  }

  /** What is wrong and passes by itself or with the next steps; for reports. */
  Optional<String> trouble() {
    Optional<Channel> channel = replica.state().channel();
    if (!isSetUp()) {
      return Optional.of(
          channel.isEmpty() ? "it does not replicate yet" : "it replicates from elsewhere");
    }
    Channel present = channel.orElseThrow();
    if (present.applierError().present()) {
      return Optional.of("applying failed (error %d)".formatted(present.applierError().code()));
    }
    if (present.receiver() == Receiver.SILENT) {
      return Optional.of("it hears nothing from the source");
    }
    if (present.receiver() != Receiver.YES) {
      return Optional.of(
          present.receiverError().present()
              ? "it can't reach the source (error %d)".formatted(present.receiverError().code())
              : "it is not connected to the source");
    }
    if (!present.applier()) {
      return Optional.of("it does not apply what it receives");
    }
    return semiSync && !replica.state().semiSync().replicaActive()
        ? Optional.of("it does not acknowledge what it receives")
        : delayed().map(Hindrance::problem);
  }
}
