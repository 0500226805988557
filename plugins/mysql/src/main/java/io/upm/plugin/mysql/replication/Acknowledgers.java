package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.MysqlServerState.SemiSync;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Who may acknowledge the source's commits, and how many of them have to: remembered while the
 * source answers, so that it can be proven when it doesn't that nobody acknowledges any more, and
 * that nothing acknowledged is missing ({@link MysqlFailover}, by {@link WriteQuorum}). Pure.
 *
 * <p>A replica counts only as long as it has what it received. It throws away what it has not
 * applied when it starts anew or gets another source. So it is told to acknowledge, by a variable
 * that is off after each start, only once it has received everything; that variable is its mark as
 * a witness.
 */
final class Acknowledgers {
  /** Key in {@link Memory#facts()}: names of the servers that may acknowledge. */
  static final String NAMES = "acknowledgers";

  /**
   * Key: how many of them have to acknowledge a commit; none where it doesn't wait for ever.
   * Without it there may be commits that no replica has, too.
   */
  static final String PROMISE = "promise";

  private final MysqlSituation situation;
  private final Known source;

  /** Without a value nobody has looked yet. */
  private final Optional<Set<String>> names;

  private Acknowledgers(MysqlSituation situation, Known source) {
    this.situation = situation;
    this.source = source;
    this.names = names(situation.memory());
  }

  static Optional<Set<String>> names(Memory memory) {
    return memory.fact(NAMES).map(text -> new TreeSet<>(NamesFact.split(text)));
  }

  static Optional<Integer> promise(Memory memory) {
    return memory.fact(PROMISE).map(Integer::valueOf);
  }

  /** Whether a server still has whatever it acknowledged. */
  static boolean isWitness(MysqlSituation situation, Known server) {
    return situation.seen().signs().managed().contains(server.name())
        && server.state().semiSync().replicaEnabled();
  }

  /**
   * Servers that may have acknowledged a commit that these replicas lack, or may still do so; none
   * if these replicas are a quorum.
   */
  static Set<String> missingForProof(MysqlSituation situation, List<Known> replicas) {
    Memory memory = situation.memory();
    var quorum = new WriteQuorum(names(memory).orElseGet(Set::of), promise(memory).orElse(0));
    List<String> witnesses =
        replicas.stream().filter(server -> isWitness(situation, server)).map(Known::name).toList();
    return quorum.isProvenBy(witnesses) ? Set.of() : quorum.unheard(witnesses);
  }

  /**
   * For a source that takes over: it has acknowledged nothing yet, and these are told to receive
   * from it as soon as it is remembered.
   */
  static Memory ofSuccessor(MysqlSituation situation, Known successor) {
    Memory fresh = unknown(situation.memory());
    return !situation.semiSync()
        ? fresh
        : fresh.with(
            NAMES,
            situation.others(successor).stream()
                .filter(
                    server -> receives(server) || (server.belongs() && server.isWithin(successor)))
                .map(Known::name)
                .sorted()
                .collect(Collectors.joining(",")));
  }

  /** For a source that others may have replicated from for long. */
  static Memory unknown(Memory memory) {
    return memory.without(NAMES, PROMISE);
  }

  /** To be remembered before these servers are told to receive from the source. */
  static Optional<Decision> admit(
      MysqlSituation situation, Known source, Collection<String> replicas) {
    if (!situation.semiSync()) {
      return Optional.empty();
    }
    var acknowledgers = new Acknowledgers(situation, source);
    var all = new TreeSet<>(acknowledgers.names.orElseGet(TreeSet::new));
    return all.addAll(replicas) ? acknowledgers.remember(all) : Optional.empty();
  }

  /**
   * Brings what is remembered up to date with what the source does, before anything is done that
   * builds on it.
   *
   * @param source known
   */
  static Optional<Decision> review(MysqlSituation situation, Known source) {
    if (!situation.semiSync()) {
      return forget(situation);
    }
    var acknowledgers = new Acknowledgers(situation, source);
    return acknowledgers.admitOthers().or(acknowledgers::reviewPromise);
  }

  /** Nobody has to acknowledge anything, and it is said so before the source is told. */
  private static Optional<Decision> forget(MysqlSituation situation) {
    Memory rest = unknown(situation.memory());
    return rest.equals(situation.memory())
        ? Optional.empty()
        : Optional.of(new Remember(rest, "commits need no replica any more"));
  }

  /**
   * Forgets those that don't receive any more, once the rest holds everything.
   *
   * @param source known
   */
  static Optional<Decision> dismiss(MysqlSituation situation, Known source) {
    var acknowledgers = new Acknowledgers(situation, source);
    var left = new TreeSet<>(acknowledgers.names.orElseGet(TreeSet::new));
    boolean fewer = left.removeIf(name -> !acknowledgers.mayReceive(name));
    boolean enough =
        promise(situation.memory())
            .map(needed -> acknowledgers.witnesses(left) >= needed)
            .orElse(true);
    return fewer && enough ? acknowledgers.remember(left) : Optional.empty();
  }

  /** Whoever receives without having been told to by this runtime. */
  private Optional<Decision> admitOthers() {
    var all = new TreeSet<String>();
    names.ifPresentOrElse(
        all::addAll, () -> situation.members().forEach(member -> all.add(member.name())));
    situation.others(source).stream()
        .filter(Acknowledgers::receives)
        .forEach(server -> all.add(server.name()));
    all.remove(source.name());
    return names.filter(all::equals).isPresent() ? Optional.empty() : remember(all);
  }

  private Optional<Decision> remember(Set<String> now) {
    return Optional.of(
        new Remember(
            situation.memory().with(NAMES, String.join(",", now)),
            now.isEmpty()
                ? "nobody replicates from %s".formatted(source.name())
                : "%s may acknowledge what %s commits"
                    .formatted(String.join(", ", now), source.name())));
  }

  private static boolean receives(Known server) {
    return server.hasChannel(Channel::isActive);
  }

  /**
   * Whether a server may receive from the source, now or later without being told to. One whose
   * process has ended won't, as a server of UPM's does not replicate when it starts.
   */
  private boolean mayReceive(String name) {
    MysqlObservation.Signs signs = situation.seen().signs();
    boolean ended = signs.managed().contains(name) && signs.gone().contains(name);
    return situation
        .known(name)
        .map(Acknowledgers::receives)
        .orElseGet(() -> situation.member(name).isPresent() && !ended || isAnotherCounted());
  }

  /**
   * One that was taken out of the spec may live on, and one that shuts down refuses connections
   * while it still receives: then the source counts it.
   */
  private boolean isAnotherCounted() {
    long known = situation.where(server -> server.state().semiSync().replicaActive()).size();
    return source.state().semiSync().clients() > known;
  }

  private Optional<Decision> reviewPromise() {
    Memory memory = situation.memory();
    Optional<Integer> before = promise(memory);
    Optional<Integer> now = promise(before);
    return now.equals(before)
        ? Optional.empty()
        : Optional.of(
            new Remember(
                now.map(needed -> memory.with(PROMISE, needed.toString()))
                    .orElseGet(() -> memory.without(PROMISE)),
                now.filter(needed -> needed > 0)
                    .map(needed ->
                        "no commit of %s is acknowledged before %d of its replicas have it"
                            .formatted(source.name(), needed))
                    .orElse("commits of %s may be on no replica".formatted(source.name()))));
  }

  /**
   * A closed source has commits of former days only, which are as safe as they were; the first ones
   * after it is opened may be less so, and be lost before the next look.
   */
  private Optional<Integer> promise(Optional<Integer> before) {
    SemiSync state = source.state().semiSync();
    int needed = state.loaded() && !state.endless() ? 0 : Math.max(0, state.needed() - strangers());
    if (source.state().isClosed()) {
      return before.map(most -> Math.min(most, needed));
    }
    if (!state.sourceEnabled() || !state.sourceActive()) {
      return Optional.empty();
    }
    boolean lowered = before.filter(more -> needed < more).isPresent();
    boolean proven = witnesses(names.orElseGet(Set::of)) >= needed;
    return lowered || proven ? Optional.of(needed) : before;
  }

  /**
   * Replicas that the source counts and that aren't known here, such as one that was set up by
   * hand: each may be the one that has a commit, and acknowledges on when the others don't.
   */
  private int strangers() {
    long expected =
        names.orElseGet(Set::of).stream()
            .filter(name ->
                situation
                    .known(name)
                    .map(server -> server.state().semiSync().replicaActive())
                    .orElse(true))
            .count();
    return (int) Math.max(0, source.state().semiSync().clients() - expected);
  }

  /** How many of them had everything that the source had executed when it was read. */
  private long witnesses(Set<String> among) {
    return situation.others(source).stream()
        .filter(server -> among.contains(server.name()))
        .filter(server -> isWitness(situation, server))
        .filter(server -> situation.seen().signs().current().contains(server.name()))
        .count();
  }
}
