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
 * Which standbys commits wait for, and what can be proven from that when the primary is lost. Pure.
 *
 * <p>The promise that is remembered: each acknowledged commit is on the primary and on {@code
 * needed} other servers of the group, and no other server's word counts. So a server is remembered
 * before it is awaited, and forgotten only when it isn't awaited and the rest has everything.
 *
 * @param group the primary and those that may acknowledge
 * @param needed 0 when nothing is promised
 */
record CommitQuorum(Set<String> group, int needed) {

  /** Has commits wait for ever, as no standby has this name. */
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

  /** As it is with that primary. */
  WriteQuorum of(String primary) {
    var others = new TreeSet<>(group);
    others.remove(primary);
    return new WriteQuorum(others, needed);
  }

  /** {@code synchronous_standby_names} of that primary. */
  String setting(String primary) {
    String names =
        of(primary).confirmers().stream().map(PostgresSteps::slot).collect(Collectors.joining(","));
    return needed == 0 || names.isEmpty() ? "" : "ANY %d (%s)".formatted(needed, names);
  }

  /** The standbys that don't stream, if commits wait for lack of them; otherwise none. */
  List<String> blockedBy(Seen primary) {
    Set<String> standbys = of(primary.name()).confirmers();
    List<String> missing =
        standbys.stream()
            .filter(name -> !primary.state().commits().lags().containsKey(PostgresSteps.slot(name)))
            .toList();
    return standbys.size() - missing.size() < needed ? missing : List.of();
  }

  /** Of a group, as far as it is still in the spec. */
  static CommitQuorum wanted(PostgresSight sight, Collection<String> names, String primary) {
    var group = new TreeSet<>(names);
    group.removeIf(name -> sight.member(name).filter(Participant::belongs).isEmpty());
    group.add(primary);
    int most = sight.spec().isSynchronous() ? sight.spec().failover().synchronousStandbys() : 0;
    return new CommitQuorum(group, Math.min(most, group.size() - 1));
  }

  /**
   * The next thing by which what is remembered, and what the primary does, become what is wanted.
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
    // Commits that wait go on waiting until the first standby is there.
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

  /** How much of the promise a primary keeps as it is set, be that by hand. */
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
                ? "commits of %s may be on no standby".formatted(primary.name())
                : "each commit that %s acknowledges is on %d of %s"
                    .formatted(primary.name(), needed, others)));
  }
}
