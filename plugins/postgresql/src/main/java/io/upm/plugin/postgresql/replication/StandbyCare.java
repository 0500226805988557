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

/**
 * Keeps the other servers streaming from a writable primary, and maintains the replication slots.
 * Pure.
 */
record StandbyCare(PostgresSight sight, Seen primary) {

  /** How much unneeded WAL a slot on a standby may retain, so that it is rarely advanced. */
  private static final long SLACK = 128 << 20;

  /** Why a server can't follow the primary with its current data. */
  enum Flaw {
    BLANK("it has no data yet", CloneStandby.Former.DELETE),
    FOREIGN("it has the data of another database cluster", CloneStandby.Former.KEEP),
    DIVERGED("its WAL has diverged from the primary's", CloneStandby.Former.REWIND),
    /**
     * It could follow, but would archive its WAL in the archive generation from before the restore.
     */
    OUTLIVED("its data predates the restore of the primary", CloneStandby.Former.DELETE),
    LEFT_BEHIND("the primary no longer has the WAL that it needs", CloneStandby.Former.DELETE);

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

  /**
   * Returns what is wrong with a server and what UPM does about it, or an empty string if it is
   * healthy.
   */
  String problem(Seen server) {
    return flaw(server)
        .map(flaw ->
            describe(server, flaw)
                + (isMended(server, flaw) ? "; it is being cloned from " + primary.name() : ""))
        .orElseGet(() ->
            !sight.streams(server, primary)
                ? "it is not streaming from " + primary.name()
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
   * A standby connects to the primary only after it has replayed its local WAL. While commits wait
   * for that, they take priority over the standby's queries.
   */
  Optional<Decision> unblockReplay() {
    List<String> awaited = CommitQuorum.in(sight.memory()).blockedBy(primary);
    PostgresState.Capacity needed = primary.state().capacity();
    return standbys()
        .filter(one -> awaited.contains(one.name()) && one.state().intake().stalled())
        // A standby that has paused because its settings are too low would shut down. StandbyCalls
        // restarts it.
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
    // A diverged standby would report a position of its own timeline to the primary as received.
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

  /**
   * A standby on an earlier timeline may still pass the fork, with WAL that it receives or hasn't
   * replayed yet. So it is stopped first.
   */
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
            sight
                .steps()
                .fence(List.of(server), "it follows a server other than " + primary.name()));
  }

  /**
   * Each server has a slot for every other server, so that any promoted standby has the WAL that
   * they need. Nothing reads from the slots on a standby, so they are advanced to the positions of
   * the primary's slots.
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

  /** A standby needs its slots only when it is promoted. */
  Optional<Decision> awaitFreeSlotOnStandbys() {
    return standbys().flatMap(one -> awaitFreeSlot(one).stream()).findFirst();
  }

  /** Waits for the user if a server lacks the slot for another one, and has no free slot. */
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
   * Whether the standby may be stuck on an abandoned timeline. A standby switches to the newest
   * timeline that it learns of. Until it restarts, it switches from there only to a descendant of
   * that timeline.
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
                    "%s is a healthy standby; %s".formatted(one.name(), problem(one)),
                    sight.at().plusSeconds(1),
                    isAstray(one) && !sight.isManaged(one)
                        ? "if this persists, restart it"
                        : "if this persists, check its log")
                : sight.waitFor(
                    "%s has the data of %s; %s".formatted(one.name(), primary.name(), problem(one)),
                    rebuildAdvice(one)));
  }

  /** A promotion is offered only for data that the user has restored. */
  private String rebuildAdvice(Seen server) {
    if (!sight.isManaged(server)) {
      return "re-clone it with pg_basebackup or pg_rewind, and start it with standby.signal";
    }
    String rebuild =
        ("upm rebuild %s --from %s. That makes it a standby, and keeps its current"
                + " data on its volume")
            .formatted(server.name(), primary.name());
    return isRestoredByUser(server)
        ? (rebuild
                + ". Only if its backup is meant to replace the current data of all units,"
                + " run: upm promote --to %s --accept-data-loss")
            .formatted(server.name())
        : rebuild;
  }

  /**
   * Whether the server's data is replaced automatically. That is done only to data that UPM created
   * or cloned for this set.
   */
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
