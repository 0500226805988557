package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlServerState.SemiSync;
import io.upm.plugin.mysql.client.PartialTransaction;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Step;
import java.util.Optional;
import java.util.Set;

/**
 * Diagnoses one replica's replication from the source, and chooses the next step that repairs it.
 *
 * @param replica a replica that is not isolated
 * @param source the current source
 * @param semiSync whether the mode is semi-synchronous
 * @param caughtUp whether the replica has received everything that the source had executed when it
 *     was read
 * @param pendingOnSource the source's commits that wait for acknowledgements
 * @param user the replication account
 * @param trust which servers can verify each other
 */
record ReplicaHealth(
    ReachableServer replica,
    ReachableServer source,
    boolean semiSync,
    boolean caughtUp,
    GtidSet pendingOnSource,
    String user,
    ReplicationTrust trust) {
  /**
   * A thread that stopped with an error is restarted after this time, in case the cause has passed.
   */
  private static final long RETRY_SECONDS = 60;

  /** The replica requests transactions that the source has purged, or has errant ones. */
  private static final Set<Integer> FATAL_RECEIVER_ERRORS = Set.of(1236, 13114, 13117, 13121);

  /**
   * Rows, tables or accounts differ from what the source's changes expect, so retrying is useless.
   */
  private static final Set<Integer> CONFLICTS =
      Set.of(1007, 1008, 1032, 1050, 1051, 1054, 1060, 1061, 1062, 1091, 1146, 1396, 1452);

  /** The source has log_bin_trust_function_creators, and the replica doesn't. */
  private static final int UNTRUSTED_FUNCTION = 1418;

  private static final int UNREADABLE_RELAY_LOG = 13121;

  /** Limits the attempts if the source's own binary log is damaged. */
  private static final long REFETCH_SECONDS = 5;

  private static final int ACCESS_DENIED = 1045;
  private static final String REBUILD = "re-clone it with upm rebuild";

  static ReplicaHealth of(
      MysqlSituation situation, ReachableServer source, ReachableServer replica) {
    return new ReplicaHealth(
        replica,
        source,
        situation.semiSync(),
        situation.observation().evidence().caughtUp().contains(replica.name()),
        situation.observation().commitWaitOn(source.name()).pending(),
        situation.spec().secret().replication(),
        situation.observation().trust());
  }

  /** Whether the channel is configured correctly, whether or not it is running. */
  boolean isConfigured() {
    return replica.hasChannel(this::pointsToSource);
  }

  private boolean pointsToSource(Channel channel) {
    Channel.Upstream upstream = channel.source();
    return source.member().isAt(upstream.host(), upstream.port())
        && upstream.user().equals(user)
        && upstream.autoPosition();
  }

  /** Returns a problem that UPM can't repair. No step touches the replica while it lasts. */
  Optional<Blocker> blocker() {
    String name = replica.name();
    if (!replica.state().identity().gtidMode()) {
      return Blocker.present(
          name + " does not use GTIDs", "set gtid_mode=ON and enforce_gtid_consistency=ON on it");
    }
    if (replica.state().otherChannels() > 0) {
      return Blocker.present(
          name + " has additional replication channels, which UPM does not manage",
          "remove them with RESET REPLICA ALL FOR CHANNEL");
    }
    GtidSet own = errantTransactions();
    if (!own.isEmpty()) {
      return Blocker.present(
          MessageText.truncate(
              "%s has errant transactions that the source %s lacks: %s"
                  .formatted(name, source.name(), own)),
          "inspect them in its binary log; then either commit empty transactions with"
              + " these GTIDs on the source, or "
              + REBUILD);
    }
    return isConfigured() ? fatalErrorBlocker() : purgedTransactionsBlocker();
  }

  /**
   * Returns the transactions that the replica has and the source lacks. A commit that waits for its
   * ack can be received and applied before the source counts it as executed. So the source's own
   * GTIDs are ignored for a connected replica; the source would have refused it for any others. A
   * disconnected replica may have the pending commits, which may wait for just that replica.
   */
  private GtidSet errantTransactions() {
    GtidSet beyond = replica.transactionsMissingOn(source).minus(pendingOnSource);
    boolean connected =
        isConfigured() && replica.hasChannel(channel -> channel.receiver().isConnected());
    return connected && source.state().isWritable() ? beyond.withoutOrigin(source.uuid()) : beyond;
  }

  private Optional<Blocker> purgedTransactionsBlocker() {
    GtidSet purged = source.state().gtids().purged().minus(replica.executed());
    return purged.isEmpty()
        ? Optional.empty()
        : Blocker.present(
            "%s needs transactions that the source %s has purged from its binary logs"
                .formatted(replica.name(), source.name()),
            REBUILD);
  }

  private Optional<Blocker> fatalErrorBlocker() {
    Channel channel = replica.state().channel().orElseThrow();
    int receiverError = channel.receiverError().code();
    int applierError = channel.applierError().code();
    if (channel.receiver() == Receiver.NO && FATAL_RECEIVER_ERRORS.contains(receiverError)) {
      return Blocker.present(
          "%s can't fetch from the source %s (error %d)"
              .formatted(replica.name(), source.name(), receiverError),
          REBUILD);
    }
    if (receiverError == ACCESS_DENIED) {
      return Blocker.present(
          "the source %s refuses the login of %s as \"%s\""
              .formatted(source.name(), replica.name(), user),
          "set the account's password on the source to the one in the Secret");
    }
    return !channel.applier() && CONFLICTS.contains(applierError)
        ? Blocker.present(
            "%s can't apply what it received (error %d): its data differs from the source's"
                .formatted(replica.name(), applierError),
            REBUILD)
        : Optional.empty();
  }

  /**
   * Reports a delayed replica. It keeps replicating, but serves no reads and is no switchover
   * candidate. UPM doesn't remove the delay: after a source failure it may have the only copy of
   * the last commits, and changing the delay with the receiver stopped discards the relay log.
   */
  Optional<Blocker> delayBlocker() {
    return replica
        .state()
        .channel()
        .filter(Channel::isDelayed)
        .flatMap(channel ->
            Blocker.present(
                "%s delays replication by %d seconds (SOURCE_DELAY), which UPM does not support"
                    .formatted(replica.name(), channel.delaySeconds()),
                "run on it: STOP REPLICA SQL_THREAD; CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0;"
                    + " START REPLICA SQL_THREAD"));
  }

  /** Returns the next repair step, unless the replica is blocked or needs none. */
  Optional<Step> nextStep() {
    if (blocker().isPresent()) {
      return Optional.empty();
    }
    Optional<Channel> channel = replica.state().channel();
    if (!isConfigured()) {
      return Optional.of(
          MysqlSteps.changeSource(
              replica,
              source,
              channel.isEmpty()
                  ? "%s does not replicate yet".formatted(replica.name())
                  : "%s replicates from another source".formatted(replica.name())));
    }
    if (mustRefetch(channel.orElseThrow())) {
      return Optional.of(
          MysqlSteps.changeSource(
              replica,
              source,
              "%s can't read its relay log, and fetches it again".formatted(replica.name())));
    }
    if (mustStart(channel.orElseThrow())) {
      return Optional.of(
          MysqlSteps.startReplication(
              replica, source, "replication on %s is stopped".formatted(replica.name())));
    }
    if (needsVerificationChange(channel.orElseThrow())) {
      return Optional.of(MysqlSteps.setSourceCa(replica, source, trust));
    }
    return semiSyncStep(channel.orElseThrow());
  }

  private boolean needsVerificationChange(Channel channel) {
    return channel.applier()
        && channel.receiver() != Receiver.NO
        && trust.needsChange(
            replica.name(),
            source.name(),
            channel.source().verified(),
            channel.receiver().isConnected());
  }

  /**
   * A restarted applier would fail at the same event. A replica without a {@link #blocker} has
   * received nothing that the source lacks, so its relay log can be discarded.
   */
  private static boolean mustRefetch(Channel channel) {
    return !channel.applier()
        && channel.applierError().code() == UNREADABLE_RELAY_LOG
        && channel.applierError().ageSeconds() >= REFETCH_SECONDS;
  }

  private static boolean mustStart(Channel channel) {
    boolean receiver = channel.receiver() == Receiver.NO && isRetryDue(channel.receiverError());
    boolean applier = !channel.applier() && isRetryDue(channel.applierError());
    return receiver || applier;
  }

  private static boolean isRetryDue(Channel.Error error) {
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
              replica,
              false,
              "%s is a replica, so it must not wait for acknowledgements"
                  .formatted(replica.name())));
    }
    boolean wrong = semiSync ? !state.replicaEnabled() && caughtUp : state.replicaEnabled();
    boolean notAcknowledging =
        state.replicaEnabled()
            && semiSync
            && channel.receiver() == Receiver.YES
            && !state.replicaActive()
            && source.state().semiSync().loaded();
    boolean stillAcknowledging = !semiSync && state.replicaActive();
    return wrong || notAcknowledging || stillAcknowledging
        ? Optional.of(
            MysqlSteps.semiSyncReplica(
                replica,
                source,
                semiSync,
                "%s must %s what it receives"
                    .formatted(replica.name(), semiSync ? "acknowledge" : "no longer acknowledge")))
        : Optional.empty();
  }

  /** Returns a problem that passes by itself or with the next steps, for reports. */
  Optional<String> transientProblem() {
    Optional<Channel> channel = replica.state().channel();
    if (!isConfigured()) {
      return Optional.of(
          channel.isEmpty() ? "it does not replicate yet" : "it replicates from another source");
    }
    Channel present = channel.orElseThrow();
    if (present.applierError().code() == UNTRUSTED_FUNCTION) {
      return Optional.of(
          "it refuses a function that the source accepted (error 1418): set log_bin_trust_function_creators to ON in spec.parameters");
    }
    if (present.applierError().present()) {
      return Optional.of("its applier failed (error %d)".formatted(present.applierError().code()));
    }
    if (present.receiver() == Receiver.SILENT) {
      return Optional.of("it receives no heartbeats from the source");
    }
    if (present.receiver() != Receiver.YES) {
      return Optional.of(
          present.receiverError().present()
              ? "it can't reach the source (error %d)".formatted(present.receiverError().code())
              : "it is not connected to the source");
    }
    if (!present.applier()) {
      return Optional.of("its applier is stopped");
    }
    return semiSync && !replica.state().semiSync().replicaActive()
        ? Optional.of("it does not acknowledge what it receives")
        : delayBlocker().map(Blocker::problem);
  }
}
