package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.postgresql.live.QuorumFallback;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The synchronous quorum: which standbys commits wait for, and what that proves when the primary is
 * lost. Has no side effects.
 *
 * <p>The invariant of the recorded quorum is that each acknowledged commit is on the primary and on
 * {@code requiredAcks} other servers of the group, and that no server outside the group can
 * acknowledge a commit. So a server is recorded before commits wait for it. It is removed only when
 * commits no longer wait for it and the remaining servers have all WAL.
 *
 * @param group the primary and the standbys that may acknowledge commits
 * @param requiredAcks how many standbys must acknowledge a commit; 0 if there is no guarantee
 */
record CommitQuorum(Set<String> group, int requiredAcks) {

  /** Blocks all commits, because no standby has this name. */
  static final String BLOCK_ALL_COMMITS = "ANY 1 (upm_)";

  static final String GROUP_KEY = "acknowledgers";
  private static final NamesFact GROUP = new NamesFact(GROUP_KEY);
  private static final String REQUIRED_ACKS = "promise";
  private static final Pattern MANAGED_SETTING = Pattern.compile("ANY (\\d+) \\(([a-z0-9_,]+)\\)");

  static CommitQuorum readFrom(Memory memory) {
    return new CommitQuorum(
        GROUP.in(memory), memory.fact(REQUIRED_ACKS).map(Integer::valueOf).orElse(0));
  }

  Memory writeTo(Memory memory) {
    return GROUP.into(memory, group).with(REQUIRED_ACKS, Integer.toString(requiredAcks));
  }

  /** Returns the quorum of the standbys if that server is the primary. */
  WriteQuorum forPrimary(String primary) {
    var others = new TreeSet<>(group);
    others.remove(primary);
    return new WriteQuorum(others, requiredAcks);
  }

  /** Returns {@code synchronous_standby_names} for that primary. */
  String synchronousStandbyNames(String primary) {
    String names =
        forPrimary(primary).confirmers().stream()
            .map(PostgresSteps::slotName)
            .collect(Collectors.joining(","));
    return requiredAcks == 0 || names.isEmpty() ? "" : "ANY %d (%s)".formatted(requiredAcks, names);
  }

  /**
   * Returns the standbys that aren't streaming if commits are blocked without them, and otherwise
   * an empty list.
   */
  List<String> missingStandbys(ReachableServer primary) {
    Set<String> standbys = forPrimary(primary.name()).confirmers();
    List<String> missing =
        standbys.stream()
            .filter(
                name -> !primary.state().commits().lags().containsKey(PostgresSteps.slotName(name)))
            .toList();
    return standbys.size() - missing.size() < requiredAcks ? missing : List.of();
  }

  /**
   * Returns the desired quorum of the primary and those of the named servers that are in the spec
   * and not isolated.
   */
  static CommitQuorum desired(
      PostgresSituation situation, Collection<String> names, String primary) {
    var group = new TreeSet<>(names);
    group.removeIf(name -> situation.member(name).filter(Participant::belongs).isEmpty());
    group.add(primary);
    int configuredAcks =
        situation.spec().isSynchronous() ? situation.spec().failover().synchronousStandbys() : 0;
    return new CommitQuorum(group, Math.min(configuredAcks, group.size() - 1));
  }

  /**
   * Returns the next step that brings the recorded quorum and the primary's setting to the desired
   * quorum.
   */
  static Optional<Decision> reconcile(PostgresSituation situation, ReachableServer primary) {
    CommitQuorum recorded = readFrom(situation.memory());
    var all = new TreeSet<>(recorded.group);
    all.add(primary.name());
    situation
        .where(server -> server.isMarkedInSync() && situation.isStreaming(server, primary))
        .forEach(server -> all.add(server.name()));
    CommitQuorum desired = desired(situation, all, primary.name());
    var transitional =
        new CommitQuorum(all, Math.min(recorded.enforcedAcks(primary), desired.requiredAcks));
    if (!transitional.equals(recorded)) {
      return transitional.remember(situation, primary);
    }
    String awaited = primary.state().commits().synchronousStandbyNames();
    // Blocked commits stay blocked until the first standby has joined.
    boolean awaitsFirstStandby = desired.requiredAcks == 0 && situation.needsSynchronousQuorum();
    String setting = awaitsFirstStandby ? awaited : desired.synchronousStandbyNames(primary.name());
    if (!setting.equals(awaited) || !primary.isMarkedInSync()) {
      return Optional.of(situation.steps().setSynchronousStandbys(primary, setting));
    }
    long caughtUpCount =
        situation
            .where(server ->
                desired.group.contains(server.name())
                    && server.isMarkedInSync()
                    && situation.isCaughtUp(server, primary))
            .size();
    boolean isSatisfied =
        desired.enforcedAcks(primary) == desired.requiredAcks
            && caughtUpCount >= desired.requiredAcks;
    return isSatisfied && !awaitsFirstStandby && !desired.equals(recorded)
        ? desired.remember(situation, primary)
        : Optional.empty();
  }

  /**
   * Returns how many of the required acknowledgements the primary's settings enforce. They may have
   * been changed manually.
   */
  private int enforcedAcks(ReachableServer primary) {
    PostgresState.Commits commits = primary.state().commits();
    Matcher matcher = MANAGED_SETTING.matcher(commits.synchronousStandbyNames());
    if (!commits.durable() || !matcher.matches()) {
      return 0;
    }
    List<String> slots = group.stream().map(PostgresSteps::slotName).toList();
    boolean namesOnlyMembers =
        List.of(BLOCK_ALL_COMMITS, QuorumFallback.VALUE).contains(commits.synchronousStandbyNames())
            || slots.containsAll(NamesFact.split(matcher.group(2)));
    return namesOnlyMembers ? Math.min(requiredAcks, Integer.parseInt(matcher.group(1))) : 0;
  }

  private Optional<Decision> remember(PostgresSituation situation, ReachableServer primary) {
    String others = String.join(", ", forPrimary(primary.name()).confirmers());
    return Optional.of(
        new Remember(
            writeTo(situation.memory()),
            requiredAcks == 0
                ? "commits on %s are not guaranteed to be on a standby".formatted(primary.name())
                : "each commit that %s acknowledges is also on %d of %s"
                    .formatted(primary.name(), requiredAcks, others)));
  }
}
