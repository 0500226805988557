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
 * Tracks the semi-sync quorum: which replicas may acknowledge the source's commits, and how many
 * acks a commit requires. Both are persisted while the source is reachable. When it is not, {@link
 * MysqlFailover} uses them with {@link WriteQuorum} to prove that no commit can be acknowledged any
 * more, and that no acknowledged commit is missing.
 *
 * <p>A replica counts only while it still has what it received. It discards its relay log when it
 * restarts or changes its source. So UPM enables {@code rpl_semi_sync_replica_enabled}, which is
 * off after each start, only once the replica has caught up. That variable marks an in-sync
 * replica.
 */
final class Acknowledgers {
  /** The key in {@link Memory#facts()} for the names of the servers that may acknowledge. */
  static final String NAMES = "acknowledgers";

  /**
   * The key for the number of acks that a commit requires. It is 0 if the semi-sync timeout is
   * finite. If the key is absent, there may also be commits that no replica has.
   */
  static final String PROMISE = "promise";

  private final MysqlSituation situation;
  private final Known source;

  /** Empty until the members have been determined for this source. */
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

  /** Whether a server still has everything that it acknowledged. */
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
   * Resets the quorum for a new source, which has acknowledged nothing yet. Its members are the
   * servers that will replicate from it as soon as it is recorded.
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

  /** Clears the quorum, for a source whose past replicas are unknown. */
  static Memory unknown(Memory memory) {
    return memory.without(NAMES, PROMISE);
  }

  /** Adds replicas to the quorum. This must be persisted before they start to replicate. */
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
   * Updates the persisted quorum to match the source. Call it before any decision that relies on
   * it.
   */
  static Optional<Decision> review(MysqlSituation situation, Known source) {
    if (!situation.semiSync()) {
      return forget(situation);
    }
    var acknowledgers = new Acknowledgers(situation, source);
    return acknowledgers.admitOthers().or(acknowledgers::reviewPromise);
  }

  /** Clears the quorum before semi-sync is disabled on the source. */
  private static Optional<Decision> forget(MysqlSituation situation) {
    Memory rest = unknown(situation.memory());
    return rest.equals(situation.memory())
        ? Optional.empty()
        : Optional.of(
            new Remember(rest, "commits no longer require an acknowledgement from a replica"));
  }

  /** Removes members that no longer replicate, once enough of the others are in sync. */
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

  /** Adds servers that replicate although this runtime didn't start their replication. */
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
                ? "no server replicates from %s".formatted(source.name())
                : "%s may acknowledge the commits of %s"
                    .formatted(String.join(", ", now), source.name())));
  }

  private static boolean receives(Known server) {
    return server.hasChannel(Channel::isActive);
  }

  /**
   * Whether a server may receive from the source, now or later without UPM's command. A managed
   * server whose process has ended won't, because it starts with replication stopped.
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
   * Whether the source counts a replica that UPM can't see. A server that was removed from the spec
   * may keep running, and one that shuts down refuses connections while it still replicates.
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
                        "each commit on %s waits until %d of its replicas have it"
                            .formatted(source.name(), needed))
                    .orElse(
                        "commits on %s may not have reached any replica"
                            .formatted(source.name()))));
  }

  /**
   * Computes the required acks to persist. For a read-only source the number can only fall: its
   * existing commits are as safe as before, but its first commits once it is writable may be less
   * safe, and the source may fail before the next observation.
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
   * Counts replicas that the source reports and UPM doesn't know, such as one that was set up
   * manually. Each may hold the only copy of a commit, and keeps acknowledging when the others
   * stop.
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

  /** Counts the in-sync replicas that had everything the source had executed when it was read. */
  private long witnesses(Set<String> among) {
    return situation.others(source).stream()
        .filter(server -> among.contains(server.name()))
        .filter(server -> isWitness(situation, server))
        .filter(server -> situation.seen().signs().current().contains(server.name()))
        .count();
  }
}
