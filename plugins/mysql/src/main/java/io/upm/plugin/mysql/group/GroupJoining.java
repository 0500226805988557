package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.VersionPath;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.group.GroupSituation.ReachableMember;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.replication.Blocker;
import io.upm.spi.topology.Decision;
import java.util.Optional;

/**
 * Joins a server to the group. It recovers its missing transactions from a member, by a full clone
 * if that member's binary logs don't reach back far enough.
 *
 * @param server a server that is in no group
 */
record GroupJoining(GroupSituation situation, ActiveGroup group, ReachableMember server) {
  private static final int MAX_MEMBERS = 9;

  /** Returns the next step, if one is possible now. */
  Optional<Decision> next() {
    // The group must first notice that the server left, or it would refuse the join.
    if (blocker().isPresent() || group.peer(server.uuid()).isPresent()) {
      return Optional.empty();
    }
    var attempts = GroupAttempts.load(situation.memory(), server.name());
    String reason =
        server.state().memberState() == State.ERROR
            ? "%s has dropped out of the group with an error".formatted(server.name())
            : "%s is not in the group".formatted(server.name());
    if (attempts.isInProgress(situation.at())) {
      return Optional.of(new Decision.Perform(GroupSteps.join(server, group, reason)));
    }
    return situation.at().isBefore(attempts.nextAttemptAt())
        ? Optional.empty()
        : Optional.of(attempts.start(situation.memory(), situation.at(), reason));
  }

  /** Returns a problem that keeps it from joining. No step touches the server while it lasts. */
  Optional<Blocker> blocker() {
    return configurationBlocker(server)
        .or(this::errantTransactionsBlocker)
        .or(this::olderSeriesBlocker)
        .or(this::groupFullBlocker);
  }

  /** Returns why a server can't be in any group. */
  static Optional<Blocker> configurationBlocker(ReachableMember server) {
    MysqlServerState.Identity identity = server.state().server().identity();
    if (!identity.gtidMode() || !identity.binaryLog()) {
      return Blocker.present(
          server.name() + " has no binary log with GTIDs",
          "set log_bin, gtid_mode=ON and enforce_gtid_consistency=ON on it");
    }
    if (!server.state().group().loaded()) {
      return Blocker.present(
          server.name() + " lacks the Group Replication plugin",
          "load group_replication.so and mysql_clone.so into it");
    }
    return server.state().server().channel().isPresent()
        ? Blocker.present(
            server.name() + " has an asynchronous replication channel",
            "run STOP REPLICA and RESET REPLICA ALL on it")
        : Optional.empty();
  }

  private Optional<Blocker> errantTransactionsBlocker() {
    GtidSet errant = server.state().received().minus(group.received());
    return errant.isEmpty()
        ? Optional.empty()
        : Blocker.present(
            MessageText.truncate(
                "%s has errant transactions that the group lacks: %s"
                    .formatted(server.name(), errant)),
            "inspect them in its binary log; then either commit empty transactions with"
                + " these GTIDs on the primary, or rebuild it: delete its data volume");
  }

  private Optional<Blocker> olderSeriesBlocker() {
    return VersionPath.SERIES.compare(server.version(), group.lowestVersion()) < 0
        ? Blocker.present(
            "%s runs %s, and can't join a group whose lowest version is %s"
                .formatted(server.name(), server.version(), group.lowestVersion()),
            "upgrade it. No action is needed while a rollout does that")
        : Optional.empty();
  }

  private Optional<Blocker> groupFullBlocker() {
    return group.peers().size() >= MAX_MEMBERS
        ? Blocker.present(
            "the group already has the maximum of %d members".formatted(MAX_MEMBERS),
            "remove %s from the spec, or stop a member that the spec doesn't list"
                .formatted(server.name()))
        : Optional.empty();
  }
}
