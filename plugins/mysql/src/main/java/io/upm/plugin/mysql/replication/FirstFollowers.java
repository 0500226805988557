package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import java.util.List;

/**
 * Selects the replicas that are pointed at a new source before it becomes writable, so that its
 * first commit can be acknowledged at once. Replicas that would be slow to switch are left for
 * later, when clients can already write.
 */
final class FirstFollowers {
  private FirstFollowers() {}

  /**
   * @param source the server that is about to become writable
   */
  static List<Known> of(MysqlSituation situation, Known source) {
    List<Known> all = able(situation, source);
    // An old source takes up to a second to stop listening for acknowledgements.
    List<Known> quick =
        all.stream().filter(one -> !one.state().semiSync().sourceEnabled()).toList();
    return quick.size() >= source.state().semiSync().needed() ? quick : all;
  }

  private static List<Known> able(MysqlSituation situation, Known source) {
    boolean remembered = situation.memory().source().filter(source.name()::equals).isPresent();
    return !remembered || !situation.semiSync()
        ? List.of()
        : situation.others(source).stream()
            .filter(replica -> replica.belongs() && replica.state().isClosed())
            // The others may acknowledge only after they are observed to have caught up.
            .filter(replica -> replica.state().semiSync().replicaEnabled())
            .filter(replica -> hasAppliedAll(replica) && !isSlowToStop(replica))
            .filter(replica -> mustBeTold(MysqlFollowing.of(situation, source, replica)))
            .toList();
  }

  /**
   * A receiver that is connecting to an unresponsive source stops only when that attempt times out.
   */
  static boolean isSlowToStop(Known replica) {
    return replica.hasChannel(channel -> channel.receiver() == Receiver.CONNECTING);
  }

  private static boolean hasAppliedAll(Known replica) {
    return replica.executed().contains(replica.state().received());
  }

  private static boolean mustBeTold(MysqlFollowing following) {
    boolean receives =
        following.isSetUp()
            && following.replica().hasChannel(channel -> channel.receiver() != Receiver.NO);
    return following.stuck().isEmpty() && !receives;
  }
}
