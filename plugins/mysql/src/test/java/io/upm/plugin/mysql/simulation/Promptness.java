package io.upm.plugin.mysql.simulation;

import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlObservation;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Replica;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.Decider;
import java.util.List;
import java.util.Optional;

/**
 * Checks that decisions don't keep clients waiting. A commit blocks until a replica acknowledges
 * it. So if a replica can connect at once, it must do so before the source becomes writable.
 */
final class Promptness {
  private Promptness() {}

  static Decider<MysqlReplicationSpec, MysqlObservation> of(
      Decider<MysqlReplicationSpec, MysqlObservation> decider) {
    return (spec, observed, memory) -> {
      Decision decision = decider.decide(spec, observed, memory);
      if (decision instanceof Perform(Step step)
          && step.kind().equals("open-for-writes")
          && spec.mode().equals("rpl_semi_sync")) {
        check(step, spec, observed, memory);
      }
      return decision;
    };
  }

  private static void check(
      Step step, MysqlReplicationSpec spec, MysqlObservation observed, Memory memory) {
    MysqlServerState source = known(observed, step.node()).orElseThrow();
    List<String> first = List.of(step.argument("replicas").split(",", -1));
    for (Replica replica : spec.replica()) {
      boolean forgotten =
          !replica.isolated()
              && !first.contains(replica.name())
              && known(observed, replica.name())
                  .filter(state -> !leadsTo(step.node(), state) && couldFollow(state, source))
                  .isPresent();
      if (forgotten) {
        throw new IllegalStateException(
            "%s is opened at epoch %d, and %s, which could acknowledge its commits, follows another"
                .formatted(step.node(), memory.epoch(), replica.name()));
      }
    }
  }

  private static Optional<MysqlServerState> known(MysqlObservation observed, String name) {
    return Optional.ofNullable(observed.servers().get(name)).flatMap(Reading::value);
  }

  private static boolean leadsTo(String source, MysqlServerState replica) {
    return replica
        .channel()
        .filter(channel -> channel.source().host().equals(source + ".db"))
        .isPresent();
  }

  /**
   * Whether the replica is receiving, has applied its relay log, and has no errant transactions.
   */
  private static boolean couldFollow(MysqlServerState replica, MysqlServerState source) {
    return replica.isReadOnly()
        && replica.semiSync().replicaEnabled()
        && replica.channel().map(Channel::receiver).filter(Receiver.YES::equals).isPresent()
        && replica.gtids().executed().contains(replica.received())
        && source.gtids().executed().contains(replica.received())
        && replica.received().contains(source.gtids().purged());
  }
}
