package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.group.GroupSituation.ReachableMember;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Requests a planned change of the primary, which the group performs in one operation. It happens
 * when the preferred primary changes, a promotion is requested for the current epoch, or {@code
 * spec.relieve} names the primary. A primary elected in a failover stays: there is no automatic
 * failback.
 *
 * <p>Only a member with the group's lowest version can become the primary. So the last member of an
 * upgrade has no successor. It is restarted as the primary, and the group elects another.
 */
final class GroupSwitchover {
  /** A new primary applies its backlog before it accepts writes, so its lag is limited. */
  private static final long MAX_LAG_SECONDS = 5;

  /** The members that can't become the primary, because another has a lower version. */
  static final NamesFact NEWER_MEMBERS = new NamesFact("newerMembers");

  private GroupSwitchover() {}

  /** Persists {@link #NEWER_MEMBERS}, because a rollout asks for a successor without observing. */
  static Optional<Decision> recordNewerMembers(GroupSituation situation, ActiveGroup group) {
    return NEWER_MEMBERS.note(
        situation.memory(),
        group.reachable().stream()
            .filter(group::isTooNewForPrimary)
            .map(ReachableMember::name)
            .collect(Collectors.toSet()),
        "all members have the same version",
        "these members have a later version than the group's lowest, and can't be the primary: ");
  }

  /** Reports a requested switchover that has to wait for the end of an upgrade. */
  static Optional<Decision> awaitSameVersion(GroupSituation situation, ActiveGroup group) {
    return group
        .primary()
        .map(situation::nameOf)
        .flatMap(primary ->
            requestedPrimary(situation, primary)
                .flatMap(situation::known)
                .filter(group::isTooNewForPrimary)
                .map(server ->
                    situation.waitFor(
                        "%s can take over from the primary %s. It runs %s, and MySQL requires the group's lowest version, %s"
                            .formatted(
                                server.name(), primary, server.version(), group.lowestVersion()),
                        "finish the upgrade, or " + cancelAdvice(primary))));
  }

  static boolean isTooNew(GroupSituation situation, ActiveGroup group, String name) {
    return situation.known(name).filter(group::isTooNewForPrimary).isPresent();
  }

  /**
   * @param primary the name of the current primary
   */
  static Optional<Decision> next(GroupSituation situation, ActiveGroup group, String primary) {
    List<String> candidates =
        candidates(situation, primary).stream()
            .filter(name -> !isTooNew(situation, group, name))
            .toList();
    if (candidates.isEmpty()) {
      return Optional.empty();
    }
    Optional<ReachableMember> candidate =
        candidates.stream()
            .flatMap(name -> situation.known(name).stream())
            .filter(group::isOnline)
            .filter(server ->
                server.state().group().lagSeconds().orElse(Long.MAX_VALUE) <= MAX_LAG_SECONDS)
            .findFirst();
    return Optional.of(
        candidate
            .map(server -> attempt(situation, server, primary))
            .orElseGet(() ->
                situation.waitFor(
                    ("%s can take over from the primary %s. It must be online and at most %d"
                            + " seconds behind")
                        .formatted(String.join(" or ", candidates), primary, MAX_LAG_SECONDS),
                    "see its problem in status, or " + cancelAdvice(primary))));
  }

  /** Returns the member that the spec requests instead of the current primary. */
  static Optional<String> requestedPrimary(GroupSituation situation, String primary) {
    String preferred = situation.spec().preferredPrimary();
    String before = new SourceWish(situation.memory()).noted().orElse(preferred);
    return Stream.concat(
            requestedPromotion(situation).stream(),
            Stream.of(preferred).filter(name -> !name.equals(before)))
        .filter(name -> !name.equals(primary))
        .findFirst();
  }

  /** Each change of the primary raises the epoch, so a request is used once. */
  private static Optional<String> requestedPromotion(GroupSituation situation) {
    return situation
        .spec()
        .promotion()
        .filter(promotion -> promotion.epoch() == situation.memory().epoch())
        .map(Promotion::to);
  }

  /** Returns the members that may take over, best first, or none if the primary should stay. */
  private static List<String> candidates(GroupSituation situation, String primary) {
    if (situation.spec().relieve().filter(primary::equals).isPresent()) {
      return situation.spec().successors(primary);
    }
    return requestedPrimary(situation, primary)
        .filter(name -> situation.spec().relieve().filter(name::equals).isEmpty())
        .map(List::of)
        .orElse(List.of());
  }

  private static String cancelAdvice(String primary) {
    return "set spec.primary back to %s and remove spec.promotion".formatted(primary);
  }

  private static Decision attempt(
      GroupSituation situation, ReachableMember candidate, String primary) {
    String reason = "a switchover to %s from %s was requested".formatted(candidate.name(), primary);
    var attempts = GroupAttempts.load(situation.memory(), LastKnownView.SWITCHOVER);
    if (attempts.isInProgress(situation.at())) {
      return new Decision.Perform(GroupSteps.setPrimary(candidate, reason));
    }
    return situation.at().isBefore(attempts.nextAttemptAt())
        ? new Decision.WaitFor(
            "the switchover to %s can be retried".formatted(candidate.name()),
            attempts.nextAttemptAt(),
            "see the last event, or " + cancelAdvice(primary))
        : attempts.start(situation.memory(), situation.at(), reason);
  }
}
