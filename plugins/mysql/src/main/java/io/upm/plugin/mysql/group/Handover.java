package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.group.GroupSituation.Known;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Requests a planned change of the primary, which the group performs in one operation. It happens
 * when the preferred primary changes, a promotion is requested for the current epoch, or {@code
 * spec.relieve} names the primary. A primary elected in a failover stays: there is no automatic
 * failback.
 */
final class Handover {
  /** A new primary applies its backlog before it accepts writes, so its lag is limited. */
  private static final long MOST_LAG_SECONDS = 5;

  private Handover() {}

  /**
   * @param present the name of the current primary
   */
  static Optional<Decision> next(GroupSituation situation, SeenGroup group, String present) {
    List<String> wanted = wanted(situation, present);
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    Optional<Known> candidate =
        wanted.stream()
            .flatMap(name -> situation.known(name).stream())
            .filter(group::isOnline)
            .filter(server -> server.state().group().lagSeconds().orElse(0) <= MOST_LAG_SECONDS)
            .findFirst();
    return Optional.of(
        candidate
            .map(server -> attempt(situation, server, present))
            .orElseGet(() ->
                situation.waitFor(
                    ("%s can take over from the primary %s. It must be online and at most %d"
                            + " seconds behind")
                        .formatted(String.join(" or ", wanted), present, MOST_LAG_SECONDS),
                    "see its problem in status, or " + withdrawal(present))));
  }

  /** Returns the member that the spec requests instead of the current primary. */
  static Optional<String> wished(GroupSituation situation, String present) {
    String preferred = situation.spec().preferred();
    String before = new SourceWish(situation.memory()).noted().orElse(preferred);
    return Stream.concat(
            demanded(situation).stream(), Stream.of(preferred).filter(name -> !name.equals(before)))
        .filter(name -> !name.equals(present))
        .findFirst();
  }

  /** Each change of the primary raises the epoch, so a request is used once. */
  private static Optional<String> demanded(GroupSituation situation) {
    return situation
        .spec()
        .promotion()
        .filter(promotion -> promotion.epoch() == situation.memory().epoch())
        .map(Promotion::to);
  }

  /** Returns the members that may take over, best first, or none if the primary should stay. */
  private static List<String> wanted(GroupSituation situation, String present) {
    if (situation.spec().relieve().filter(present::equals).isPresent()) {
      return situation.spec().heirs(present);
    }
    return wished(situation, present)
        .filter(name -> situation.spec().relieve().filter(name::equals).isEmpty())
        .map(List::of)
        .orElse(List.of());
  }

  private static String withdrawal(String present) {
    return "set spec.primary back to %s and remove spec.promotion".formatted(present);
  }

  private static Decision attempt(GroupSituation situation, Known candidate, String present) {
    String reason = "a switchover to %s from %s was requested".formatted(candidate.name(), present);
    var attempts = GroupAttempts.at(situation.memory(), GroupRecollection.HANDOVER);
    if (attempts.isOpen(situation.at())) {
      return new Decision.Perform(GroupSteps.setPrimary(candidate, reason));
    }
    return situation.at().isBefore(attempts.next())
        ? new Decision.WaitFor(
            "the switchover to %s can be retried".formatted(candidate.name()),
            attempts.next(),
            "see the last event, or " + withdrawal(present))
        : attempts.begin(situation.memory(), situation.at(), reason);
  }
}
