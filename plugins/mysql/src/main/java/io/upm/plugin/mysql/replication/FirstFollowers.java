package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import java.util.List;

/**
 * Replicas that receive from a new source before it is opened, so that its first commit has
 * somebody who acknowledges it. Pure. Nobody is waited for: whoever would take time to follow is
 * told to once clients can write.
 */
final class FirstFollowers {
  private FirstFollowers() {}

  /**
   * @param source about to be opened
   */
  static List<Known> of(MysqlSituation situation, Known source) {
    List<Known> all = able(situation, source);
    // A former source takes up to a second to stop listening for acknowledgements.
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
            // Others acknowledge only once they are seen to have everything.
            .filter(replica -> replica.state().semiSync().replicaEnabled())
            .filter(replica -> hasAppliedAll(replica) && !isSlowToStop(replica))
            .filter(replica -> mustBeTold(MysqlFollowing.of(situation, source, replica)))
            .toList();
  }

  /** One that tries to reach a silent source stops only when it has given that up. */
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
