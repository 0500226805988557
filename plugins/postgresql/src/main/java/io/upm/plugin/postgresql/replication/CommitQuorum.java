package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.postgresql.live.QuorumFallback;
import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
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
 * lost. Pure.
 *
 * <p>The invariant of the recorded quorum is that each acknowledged commit is on the primary and on
 * {@code requiredAcks} other servers of the group, and that no server outside the group can
 * acknowledge a commit. So a server is recorded before commits wait for it. It is removed only when
 * commits no longer wait for it and the remaining servers have all WAL.
 *
 * @param group the primary and the standbys that may acknowledge commits
 * @param requiredAcks how many standbys must acknowledge a commit; 0 if there is no guarantee
 */
record CommitQuorum(Set<String> group, int needed) {

  /** Blocks all commits, because no standby has this name. */
  static final String NOBODY = "ANY 1 (upm_)";

  private static final NamesFact GROUP = new NamesFact("acknowledgers");
  private static final String PROMISE = "promise";
  private static final Pattern OURS = Pattern.compile("ANY (\\d+) \\(([a-z0-9_,]+)\\)");

  static CommitQuorum in(Memory memory) {
    return new CommitQuorum(GROUP.in(memory), memory.fact(PROMISE).map(Integer::valueOf).orElse(0));
  }

  Memory into(Memory memory) {
    return GROUP.into(memory, group).with(PROMISE, Integer.toString(needed));
  }

  /** Returns the quorum of the standbys if that server is the primary. */
  WriteQuorum of(String primary) {
    var others = new TreeSet<>(group);
    others.remove(primary);
    return new WriteQuorum(others, needed);
  }

  /** Returns {@code synchronous_standby_names} for that primary. */
  String setting(String primary) {
    String names =
        of(primary).confirmers().stream().map(PostgresSteps::slot).collect(Collectors.joining(","));
    return needed == 0 || names.isEmpty() ? "" : "ANY %d (%s)".formatted(needed, names);
  }

  /**
   * Returns the standbys that aren't streaming if commits are blocked without them, and otherwise
   * an empty list.
   */
  List<String> blockedBy(Seen primary) {
    Set<String> standbys = of(primary.name()).confirmers();
    List<String> missing =
        standbys.stream()
            .filter(name -> !primary.state().commits().lags().containsKey(PostgresSteps.slot(name)))
            .toList();
    return standbys.size() - missing.size() < needed ? missing : List.of();
  }

  /**
   * Returns the desired quorum of the primary and those of the named servers that are in the spec
   * and not isolated.
   */
  static CommitQuorum wanted(PostgresSight sight, Collection<String> names, String primary) {
    var group = new TreeSet<>(names);
    group.removeIf(name -> sight.member(name).filter(Participant::belongs).isEmpty());
    group.add(primary);
    int most = sight.spec().isSynchronous() ? sight.spec().failover().synchronousStandbys() : 0;
    return new CommitQuorum(group, Math.min(most, group.size() - 1));
  }

  /**
   * Returns the next step that brings the recorded quorum and the primary's setting to the desired
   * quorum.
   */
  static Optional<Decision> review(PostgresSight sight, Seen primary) {
    CommitQuorum known = in(sight.memory());
    var all = new TreeSet<>(known.group);
    all.add(primary.name());
    sight
        .where(one -> one.isWhole() && sight.streams(one, primary))
        .forEach(one -> all.add(one.name()));
    CommitQuorum wanted = wanted(sight, all, primary.name());
    var meanwhile = new CommitQuorum(all, Math.min(known.kept(primary), wanted.needed));
    if (!meanwhile.equals(known)) {
      return meanwhile.remember(sight, primary);
    }
    String awaited = primary.state().commits().awaited();
    // Blocked commits stay blocked until the first standby has joined.
    boolean early = wanted.needed == 0 && sight.wantsPromise();
    String setting = early ? awaited : wanted.setting(primary.name());
    if (!setting.equals(awaited) || !primary.isWhole()) {
      return Optional.of(sight.steps().await(primary, setting));
    }
    long holders =
        sight
            .where(one ->
                wanted.group.contains(one.name()) && one.isWhole() && sight.isCurrent(one, primary))
            .size();
    boolean holds = wanted.kept(primary) == wanted.needed && holders >= wanted.needed;
    return holds && !early && !wanted.equals(known)
        ? wanted.remember(sight, primary)
        : Optional.empty();
  }

  /**
   * Returns how many of the required acknowledgements the primary's settings enforce. They may have
   * been changed manually.
   */
  private int kept(Seen primary) {
    PostgresState.Commits commits = primary.state().commits();
    Matcher set = OURS.matcher(commits.awaited());
    if (!commits.durable() || !set.matches()) {
      return 0;
    }
    List<String> slots = group.stream().map(PostgresSteps::slot).toList();
    boolean ours =
        List.of(NOBODY, QuorumFallback.VALUE).contains(commits.awaited())
            || slots.containsAll(NamesFact.split(set.group(2)));
    return ours ? Math.min(needed, Integer.parseInt(set.group(1))) : 0;
  }

  private Optional<Decision> remember(PostgresSight sight, Seen primary) {
    String others = String.join(", ", of(primary.name()).confirmers());
    return Optional.of(
        new Remember(
            into(sight.memory()),
            needed == 0
                ? "commits on %s are not guaranteed to be on a standby".formatted(primary.name())
                : "each commit that %s acknowledges is also on %d of %s"
                    .formatted(primary.name(), needed, others)));
  }
}
