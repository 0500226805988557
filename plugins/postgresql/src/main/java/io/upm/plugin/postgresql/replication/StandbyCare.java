package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
import io.upm.plugin.postgresql.replication.PostgresState.Flow;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.WaitFor;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps the other servers as standbys of a primary that serves. Pure. */
record StandbyCare(PostgresSight sight, Seen primary) {

  /** How much more WAL than is needed a slot on a standby may keep, so that it moves seldom. */
  private static final long SLACK = 128 << 20;

  /** Why a server can't follow with the data that it has. */
  enum Flaw {
    BLANK("it has no data yet", CloneStandby.Former.DELETE),
    FOREIGN("it has the data of another database", CloneStandby.Former.KEEP),
    DIVERGED("it has WAL that the primary has not", CloneStandby.Former.REWIND),
    /** It could follow, but would archive its WAL with that of the life before the restore. */
    OUTLIVED("the primary was restored since", CloneStandby.Former.DELETE),
    LEFT_BEHIND("the WAL that it needs is gone", CloneStandby.Former.DELETE);

    final String words;
    final CloneStandby.Former former;

    Flaw(String words, CloneStandby.Former former) {
      this.words = words;
      this.former = former;
    }
  }

  Optional<Flaw> flaw(Seen server) {
    WalTrail wal = server.wal();
    if (!sight.isKin(server)) {
      return Optional.of(server.isBlank() ? Flaw.BLANK : Flaw.FOREIGN);
    }
    if (server.isPrimary() || !wal.leadsTo(primary.wal(), wal.replayed())) {
      return Optional.of(Flaw.DIVERGED);
    }
    if (!server.state().restore().equals(primary.state().restore())) {
      return Optional.of(Flaw.OUTLIVED);
    }
    boolean gone =
        server.state().is(Flow.DRAINED)
            && wal.end() < primary.wal().oldest()
            && !sight.streams(server, primary);
    return gone ? Optional.of(Flaw.LEFT_BEHIND) : Optional.empty();
  }

  /** What is wrong with a server, and what comes of it; empty when nothing is. */
  String problem(Seen server) {
    return flaw(server)
        .map(flaw ->
            describe(server, flaw)
                + (isMended(server, flaw) ? "; it gets the data of " + primary.name() : ""))
        .orElseGet(() ->
            !sight.streams(server, primary)
                ? "it does not receive from " + primary.name()
                : !server.isWhole() ? "it is catching up" : server.state().intake().held());
  }

  private String describe(Seen server, Flaw flaw) {
    return flaw == Flaw.OUTLIVED && isRestoredByUser(server)
        ? "it was restored from a backup"
        : flaw.words;
  }

  private boolean isRestoredByUser(Seen server) {
    String restore = server.state().restore();
    return server.isStranger() && !restore.isEmpty() && !restore.equals(primary.state().restore());
  }

  /**
   * A standby connects to the primary only when it has replayed what it has. While commits wait for
   * that, they go before its queries.
   */
  Optional<Decision> unblockReplay() {
    List<String> awaited = CommitQuorum.in(sight.memory()).blockedBy(primary);
    PostgresState.Capacity needed = primary.state().capacity();
    return standbys()
        .filter(one -> awaited.contains(one.name()) && one.state().intake().stalled())
        // One that has paused for its settings would shut down: StandbyCalls restarts it.
        .filter(one -> !needed.exceeds(one.state().capacity(), needed.values().keySet()))
        .filter(one -> flaw(one).isEmpty())
        .findFirst()
        .map(sight.steps()::unblock);
  }

  Optional<Decision> step() {
    return sight.others(primary).stream().flatMap(one -> step(one).stream()).findFirst();
  }

  private Optional<Decision> step(Seen server) {
    if (!sight.isKin(server) || server.isPrimary()) {
      return Optional.empty();
    }
    // One that has diverged would tell the primary a position of its own timeline as received.
    Optional<Flaw> apart = flaw(server).filter(flaw -> flaw != Flaw.LEFT_BEHIND);
    if (!server.belongs() || apart.isPresent()) {
      return server.state().intake().upstream().isEmpty()
          ? Optional.empty()
          : Optional.of(
              sight
                  .steps()
                  .fence(
                      List.of(server),
                      server.belongs() ? apart.orElseThrow().words : "it is isolated"));
    }
    if (!sight.follows(server)) {
      return redirect(server);
    }
    return !server.isWhole() && sight.isCurrent(server, primary)
        ? Optional.of(sight.steps().vouch(server))
        : Optional.empty();
  }

  /** On an earlier timeline it may yet pass the fork, by what it receives or hasn't replayed. */
  private Optional<Decision> redirect(Seen server) {
    WalTrail wal = server.wal();
    boolean stopped = server.state().intake().upstream().isEmpty();
    boolean within =
        server.state().is(Flow.DRAINED)
            || (server.state().rests() && wal.leadsTo(primary.wal(), wal.end()));
    if (wal.timeline() == primary.wal().timeline() || (stopped && within)) {
      return Optional.of(sight.steps().follow(server, primary.name()));
    }
    return stopped
        ? Optional.empty()
        : Optional.of(
            sight.steps().fence(List.of(server), "it follows another than " + primary.name()));
  }

  /**
   * Each server has a slot for each other one, so that whoever takes over has their WAL. On a
   * standby nobody reads from them: they are moved up to those of the primary.
   */
  Optional<Decision> slots() {
    Stream<Seen> following =
        standbys()
            .filter(one ->
                sight.follows(one) && flaw(one).filter(flaw -> flaw != Flaw.LEFT_BEHIND).isEmpty());
    return Stream.concat(Stream.of(primary), following)
        .flatMap(one -> slots(one).stream())
        .findFirst();
  }

  private Optional<Decision> slots(Seen server) {
    Map<String, PostgresState.Slot> slots = server.state().slots();
    var kept = new TreeMap<String, Long>();
    var wanted = new HashSet<String>();
    int free = server.state().freeSlots();
    for (Participant other : sight.members()) {
      String name = PostgresSteps.slot(other.name());
      if (other.belongs() && !other.name().equals(server.name())) {
        wanted.add(name);
        PostgresState.Slot slot = slots.get(name);
        long needed = server.isPrimary() ? 0 : needed(name, server);
        if (slot == null && sight.known(other.name()).isPresent() && free > 0) {
          free--;
          kept.put(name, needed);
        } else if (slot != null
            && !slot.spoilt()
            && !slot.active()
            && needed - slot.kept() > SLACK) {
          kept.put(name, needed);
        }
      }
    }
    List<String> dropped =
        slots.entrySet().stream()
            .filter(slot ->
                !slot.getValue().active()
                    && (slot.getValue().spoilt() || !wanted.contains(slot.getKey())))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return kept.isEmpty() && dropped.isEmpty()
        ? Optional.empty()
        : Optional.of(sight.steps().slots(server, kept, dropped));
  }

  /** A standby needs its slots only when it takes over. */
  Optional<Decision> awaitFreeSlotOnStandbys() {
    return standbys().flatMap(one -> awaitFreeSlot(one).stream()).findFirst();
  }

  /** Waits for the user if a server lacks the slot of another one, and has none free. */
  Optional<Decision> awaitFreeSlot(Seen server) {
    return sight.others(server).stream()
        .filter(one -> one.belongs() && server.state().freeSlots() <= 0)
        .filter(one -> !server.state().slots().containsKey(PostgresSteps.slot(one.name())))
        .findFirst()
        .map(one ->
            sight.waitFor(
                "%s has a free replication slot for %s".formatted(server.name(), one.name()),
                "All its slots are in use. Drop an unused one with pg_drop_replication_slot, or raise max_replication_slots"));
  }

  private long needed(String slot, Seen server) {
    PostgresState.Slot original = primary.state().slots().get(slot);
    return Math.min(server.wal().replayed(), original == null ? Long.MAX_VALUE : original.kept());
  }

  /**
   * Whether it may be held by the history of a timeline that was lost. A server turns to the newest
   * that it hears of, and from there only to one that goes on from it, until it starts again.
   */
  boolean isAstray(Seen server) {
    WalTrail wal = server.wal();
    return sight.follows(server)
        && !sight.streams(server, primary)
        && server.state().is(Flow.DRAINED)
        && wal.newest() >= primary.wal().timeline()
        && IntStream.range(wal.timeline() + 1, primary.wal().timeline())
            .anyMatch(timeline -> !primary.wal().forks().containsKey(timeline));
  }

  Optional<Decision> awaitUser() {
    return standbys()
        .filter(one -> !problem(one).isEmpty())
        .findFirst()
        .map(one ->
            flaw(one).isEmpty()
                ? new WaitFor(
                    "%s is a standby like any other; %s".formatted(one.name(), problem(one)),
                    sight.at().plusSeconds(1),
                    isAstray(one) && !sight.isManaged(one)
                        ? "if this lasts, restart it"
                        : "if this lasts, its log says why")
                : sight.waitFor(
                    "%s has the data of %s; %s".formatted(one.name(), primary.name(), problem(one)),
                    rebuildAdvice(one)));
  }

  /** Only data that the user has restored are offered in place of the primary's. */
  private String rebuildAdvice(Seen server) {
    if (!sight.isManaged(server)) {
      return "fill it with pg_basebackup or pg_rewind, and start it with standby.signal";
    }
    String rebuild =
        "upm rebuild %s --from %s. That makes it a standby, and keeps its present data on its volume"
            .formatted(server.name(), primary.name());
    return isRestoredByUser(server)
        ? rebuild
            + ". Only if its backup is to replace the present data of all units, run: upm promote --to %s --accept-data-loss"
                .formatted(server.name())
        : rebuild;
  }

  /** Whether its data are replaced unasked: only those that UPM gave it, for this very set. */
  boolean isMended(Seen server, Flaw flaw) {
    boolean ours =
        flaw != Flaw.FOREIGN
            || sight
                .memory()
                .fact(PostgresSight.FORMER_SYSTEM)
                .equals(Optional.of(server.state().system()));
    return ours && sight.isManaged(server) && !server.isStranger();
  }

  Stream<Seen> standbys() {
    return sight.others(primary).stream().filter(Seen::belongs);
  }
}
