package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.group.GroupSituation.ReachableMember;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Persists the last view of a group that could commit: its members and its primary. After an
 * outage, all of these members must be observed again before a bootstrap, because each may have
 * transactions that the others lack.
 */
final class LastKnownView {
  /**
   * The prefix of the keys for members. The {@code server_uuid} follows, and the value is the name.
   */
  static final String MEMBER = "member.";

  /** The subject of the attempts to change the primary. */
  static final String SWITCHOVER = "/primary";

  private LastKnownView() {}

  /** Persists the view if it has changed. */
  static Optional<Decision> update(GroupSituation situation, ActiveGroup group) {
    Memory memory = situation.memory();
    Optional<String> primary = group.primary().map(situation::nameOf);
    boolean changed = primary.isPresent() && !primary.equals(memory.source());
    boolean obsolete = isPromotionObsolete(situation, group, primary);
    // A bootstrap intent has already raised the epoch for this change.
    long epoch = memory.epoch() + ((changed || obsolete) && memory.intent().isEmpty() ? 1 : 0);
    Memory updated = withCurrentView(situation, group, primary).withEpoch(epoch).withoutIntent();
    Memory next = primary.map(updated::withSource).orElse(updated);
    if (next.equals(memory)) {
      return Optional.empty();
    }
    String reason =
        changed
            ? "%s is the primary".formatted(primary.orElse(""))
            : obsolete
                ? "spec.promotion has expired, because the group has a majority"
                : "the members are "
                    + group.peers().stream()
                        .map(situation::nameOf)
                        .sorted()
                        .collect(Collectors.joining(", "));
    return Optional.of(new Decision.Remember(next, reason));
  }

  /**
   * Whether a promotion request of the current epoch has become pointless. It must then expire, or
   * it would discard data in a later outage without the user's consent.
   */
  private static boolean isPromotionObsolete(
      GroupSituation situation, ActiveGroup group, Optional<String> primary) {
    return situation
        .spec()
        .promotion()
        .filter(request -> request.epoch() == situation.memory().epoch())
        .filter(request ->
            primary.filter(request.to()::equals).isPresent()
                || (request.acceptDataLoss()
                    && situation.known(request.to()).filter(group::isOnline).isEmpty()))
        .isPresent();
  }

  private static Memory withCurrentView(
      GroupSituation situation, ActiveGroup group, Optional<String> primary) {
    Map<String, String> facts = new HashMap<>(situation.memory().facts());
    facts.keySet().removeIf(key -> key.startsWith(MEMBER));
    for (Peer peer : group.peers()) {
      facts.put(MEMBER + peer.uuid(), situation.nameOf(peer));
    }
    group.reachable().stream()
        .filter(group::isOnline)
        .forEach(server -> facts.remove(GroupAttempts.TRIED + server.name()));
    facts.put(ActiveGroup.ORIGIN, ActiveGroup.view(group.reporter()).origin());
    if (!primary.equals(situation.memory().source())) {
      facts.remove(GroupAttempts.TRIED + SWITCHOVER);
    }
    var preference = new SourceWish(situation.memory().withFacts(facts));
    String preferred = situation.spec().preferredPrimary();
    return preference.noted().isEmpty() || primary.filter(preferred::equals).isPresent()
        ? preference.noting(preferred)
        : preference.memory();
  }

  /** Describes the members of the last group whose data has not been observed, with the reasons. */
  static Optional<String> describeMissingMembers(GroupSituation situation) {
    var missing = new TreeSet<String>();
    for (String name : situation.unknown()) {
      missing.add("%s is unreachable (%s)".formatted(name, situation.reading(name).why()));
    }
    boolean complete = survivorsHaveAllCommits(situation);
    situation
        .memory()
        .facts()
        .forEach((key, name) -> {
          if (isMemberKey(key)
              && !situation.unknown().contains(name)
              && !isPresentWithData(key, situation)) {
            Optional<ReachableMember> replacement = situation.known(name);
            boolean isEmpty =
                replacement.filter(server -> server.state().received().isEmpty()).isPresent();
            if (replacement.isEmpty()) {
              missing.add("%s was a member but is not in the spec".formatted(name));
            } else if (!complete || !isEmpty) {
              missing.add("%s has lost its data".formatted(name));
            }
          }
        });
    return missing.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", missing));
  }

  /**
   * Whether the members that still have their data hold every acknowledged commit, so that the
   * others can recover from them. They must be a majority that includes the last primary. If all
   * members died together, commits that the majority had received but not yet written are only on
   * the primary's disk.
   */
  private static boolean survivorsHaveAllCommits(GroupSituation situation) {
    List<String> members =
        situation.memory().facts().keySet().stream().filter(LastKnownView::isMemberKey).toList();
    long present = members.stream().filter(member -> isPresentWithData(member, situation)).count();
    boolean primary =
        situation
            .memory()
            .source()
            .flatMap(situation::known)
            .filter(server -> members.contains(MEMBER + server.uuid()))
            .isPresent();
    return primary && 2 * present > members.size();
  }

  private static boolean isMemberKey(String key) {
    return key.startsWith(MEMBER);
  }

  private static boolean isPresentWithData(String member, GroupSituation situation) {
    return situation.withUuid(member.substring(MEMBER.length())).isPresent();
  }
}
