package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import java.util.List;

/**
 * Selects the replicas that are pointed at a new source before it becomes writable, so that its
 * first commit can be acknowledged at once. Replicas that would be slow to switch are left for
 * later, when clients can already write.
 */
final class InitialReplicas {
  private InitialReplicas() {}

  /**
   * @param source the server that is about to become writable
   */
  static List<ReachableServer> of(MysqlSituation situation, ReachableServer source) {
    List<ReachableServer> all = eligible(situation, source);
    // An old source takes up to a second to stop listening for acknowledgements.
    List<ReachableServer> quick =
        all.stream().filter(one -> !one.state().semiSync().sourceEnabled()).toList();
    long connected =
        situation.others(source).stream()
            .filter(replica -> isInSyncWith(situation, source, replica))
            .count();
    return connected + quick.size() >= source.state().semiSync().requiredAcks() ? quick : all;
  }

  /**
   * Returns the replicas that can switch to a successor while it is prepared. One that lags would
   * delay it.
   */
  static List<ReachableServer> forSwitchover(
      MysqlSituation situation, ReachableServer source, ReachableServer successor) {
    return situation.others(successor).stream()
        .filter(replica -> situation.semiSync() && isInSyncWith(situation, source, replica))
        .filter(replica ->
            replica.hasChannel(channel ->
                channel.isRunning()
                    && !channel.isDelayed()
                    && channel.lagSeconds().orElse(Long.MAX_VALUE) <= 1))
        .toList();
  }

  private static boolean isInSyncWith(
      MysqlSituation situation, ReachableServer source, ReachableServer replica) {
    var replication = ReplicaHealth.of(situation, source, replica);
    return replica.belongs()
        && replica.state().semiSync().replicaEnabled()
        && replication.blocker().isEmpty()
        && !needsRepointing(replication);
  }

  private static List<ReachableServer> eligible(MysqlSituation situation, ReachableServer source) {
    boolean remembered = situation.memory().source().filter(source.name()::equals).isPresent();
    return !remembered || !situation.semiSync()
        ? List.of()
        : situation.others(source).stream()
            .filter(replica -> replica.belongs() && replica.state().isReadOnly())
            // The others may acknowledge only after they are observed to have caught up.
            .filter(replica -> replica.state().semiSync().replicaEnabled())
            .filter(replica -> hasAppliedAll(replica) && !isSlowToStop(replica))
            .filter(replica -> needsRepointing(ReplicaHealth.of(situation, source, replica)))
            .toList();
  }

  /**
   * A receiver that is connecting to an unresponsive source stops only when that attempt times out.
   */
  static boolean isSlowToStop(ReachableServer replica) {
    return replica.hasChannel(channel -> channel.receiver() == Receiver.CONNECTING);
  }

  private static boolean hasAppliedAll(ReachableServer replica) {
    return replica.executed().contains(replica.state().received());
  }

  private static boolean needsRepointing(ReplicaHealth replication) {
    boolean receives =
        replication.isConfigured()
            && replication.replica().hasChannel(channel -> channel.receiver() != Receiver.NO);
    return replication.blocker().isEmpty() && !receives;
  }
}
