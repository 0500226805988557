package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides the next step for a PostgresReplication. Pure.
 *
 * <p>It first brings the persisted state up to date with the servers, and chooses the first
 * primary. While the primary is writable, it maintains the standbys, the quorum and the slots.
 * Everything that changes the primary is in {@link PostgresFailover}.
 */
record PostgresDecide(PostgresSight sight) {

  /** Key of the fact with the values that the primary was last restarted to lower. */
  private static final String LOWERED = "lowered";

  /**
   * The maximum lag of a standby at the start of a switchover to it. Writes pause while it replays
   * that lag.
   */
  private static final long NEAR_SECONDS = 5;

  Decision decide() {
    return sight
        .twins(
            PostgresSteps.PROCESS,
            "they have the same start time, process id and cluster_name",
            "correct host or port in the spec")
        .or(this::catchUp)
        .or(this::noteHighestTimeline)
        .orElseGet(this::onceSound);
  }

  private Decision onceSound() {
    if (sight.memory().source().isEmpty()) {
      return firstPrimary();
    }
    if (sight.member(sight.source()).isEmpty()) {
      return sight.awaitListed(sight.source());
    }
    if (sight.serving().isEmpty() || sight.memory().intent().isPresent() || isOverruled()) {
      return new Takeover(sight).decide();
    }
    return keep(sight.serving().orElseThrow());
  }

  private boolean isOverruled() {
    return sight
        .demand()
        .filter(asked -> asked.acceptDataLoss() && !asked.to().equals(sight.source()))
        .flatMap(asked -> sight.known(asked.to()))
        .filter(one -> one.belongs() && one.isStranger())
        .isPresent();
  }

  /**
   * The servers may be ahead of the status, if the status was lost or an upgrade has created a new
   * data directory.
   */
  private Optional<Decision> catchUp() {
    return sight
        .first(one -> one.state().epoch() > sight.memory().epoch())
        .<Decision>map(one ->
            new Remember(
                sight.memory().withEpoch(one.state().epoch()),
                one.name() + " has a later epoch than the status"))
        .or(() ->
            sight
                .known(sight.source())
                .filter(one ->
                    one.isWhole()
                        && (one.isPrimary() || !sight.isKin(one))
                        && !sight.withDataOf(one).equals(sight.memory()))
                .map(one ->
                    new Remember(
                        sight.withDataOf(one), "%s is at %s".formatted(one.name(), one.wal()))));
  }

  /**
   * A manual promotion uses a timeline that no server knows any more once the promoted server is
   * re-cloned.
   */
  private Optional<Decision> noteHighestTimeline() {
    return sight
        .first(one -> sight.isKin(one) && one.wal().newest() > sight.highestTimeline())
        .filter(_ -> sight.memory().intent().isEmpty())
        .map(one ->
            new Remember(
                sight
                    .memory()
                    .with(PostgresSight.HIGHEST_TIMELINE, Integer.toString(one.wal().newest())),
                "%s has seen timeline %d, so no promotion will reuse it"
                    .formatted(one.name(), one.wal().newest())));
  }

  private Decision firstPrimary() {
    if (!sight.unknown().isEmpty()) {
      return new PostgresWaits(sight).firstContact();
    }
    Seen wished = sight.known(sight.wished()).orElseThrow();
    List<Seen> filled =
        sight.where(one ->
            one.belongs()
                && !one.isBlank()
                && (wished.isBlank() || one.state().system().equals(wished.state().system())));
    Seen best =
        filled.stream()
            .max(
                Comparator.<Seen>comparingInt(one -> one.wal().timeline())
                    .thenComparing(Seen::isPrimary)
                    .thenComparing(Seen::wal, WalTrail.ORDER)
                    .thenComparing(wished::equals))
            .orElse(wished);
    Optional<Seen> rival =
        filled.stream()
            .filter(one ->
                !one.equals(best)
                    && (!one.state().system().equals(best.state().system())
                        || (one.isPrimary() && !best.isWhole())))
            .findFirst();
    if (rival.isPresent()) {
      return sight.waitFor(
          "it is clear whether %s or %s has the right data"
              .formatted(best.name(), rival.get().name()),
          "set isolated to true on the server whose data is not wanted");
    }
    if (!best.isPrimary() && filled.stream().anyMatch(one -> !one.state().rests())) {
      return bringToRest(filled);
    }
    return new Takeover(sight)
        .choose(
            best,
            sight.intent(Takeover.PROMOTION, best.name(), Takeover.LIMIT, Map.of()),
            sight.withDataOf(best));
  }

  /**
   * Standbys on the volumes of a deleted set still stream from its old primary, which has started
   * as a standby too.
   */
  private Decision bringToRest(List<Seen> filled) {
    List<Seen> cascading =
        filled.stream()
            .filter(one ->
                !one.isPrimary()
                    && filled.stream()
                        .anyMatch(other -> !other.isPrimary() && sight.follows(one, other.name())))
            .toList();
    return cascading.isEmpty()
        ? sight.waitShortly("every standby has reached the end of its WAL")
        : sight.steps().fence(cascading, "the server is streaming from another standby");
  }

  private Decision keep(Seen primary) {
    var standbys = new StandbyCare(sight, primary);
    return closeOthers(sight, primary.name())
        .or(() ->
            sight
                .demand()
                .map(_ ->
                    new Remember(
                        sight.memory().withEpoch(sight.memory().epoch() + 1),
                        "the promotion request has expired, because %s is writable"
                            .formatted(primary.name()))))
        .or(standbys::step)
        .or(() -> CommitQuorum.review(sight, primary))
        .or(standbys::unblockReplay)
        .or(new SlowShutdown(sight)::noteEnd)
        .or(() -> sight.lagging().note(sight.memory()))
        .or(() -> switchover(primary).filter(next -> !(next instanceof WaitFor)))
        .or(standbys::slots)
        .or(() -> new StandbyCalls(standbys).next())
        .or(() -> lower(primary))
        .or(() -> standbys.awaitFreeSlot(primary))
        .or(standbys::awaitUser)
        .or(() -> switchover(primary))
        .or(() -> new PostgresWaits(sight).unreachableStandby(primary))
        .or(standbys::awaitFreeSlotOnStandbys)
        .orElseGet(Nothing::new);
  }

  static Optional<Decision> closeOthers(PostgresSight sight, String primary) {
    return sight
        .first(one ->
            !one.name().equals(primary)
                && one.isPrimary()
                && sight.isKin(one)
                && !one.state().commits().awaited().equals(CommitQuorum.NOBODY))
        .map(sight.steps()::close);
  }

  private Optional<Decision> switchover(Seen primary) {
    var wish = new SourceWish(sight.memory());
    String wished = sight.wished();
    if (wish.isContent(wished, primary.name())) {
      Memory settled = wish.settled(wished);
      return settled.equals(sight.memory())
          ? Optional.empty()
          : Optional.of(new Remember(settled, primary.name() + " stays the primary"));
    }
    boolean fit =
        sight
            .known(wished)
            .filter(one ->
                one.isWhole()
                    && sight.streams(one, primary)
                    && PostgresSight.lag(one, primary) <= NEAR_SECONDS
                    && one.state().intake().held().isEmpty())
            .isPresent();
    if (!fit) {
      return Optional.of(
          sight.waitFor(
              "%s has caught up with %s for the switchover".formatted(wished, primary.name()),
              "fix its replication, or revert spec.primary"));
    }
    Intent intent = sight.intent(Takeover.SWITCHOVER, wished, Takeover.LIMIT, Map.of());
    return wish.pause(wished, sight.at())
        .or(() ->
            Optional.of(
                new Remember(
                    sight.memory().withIntent(intent),
                    "a switchover to " + wished + " is requested")));
  }

  /**
   * Restarts the primary with lowered settings, once all servers have them in their configuration.
   * The standbys must follow later.
   */
  private Optional<Decision> lower(Seen primary) {
    PostgresState.Capacity capacity = primary.state().capacity();
    Memory memory = sight.memory();
    if (capacity.raised().isEmpty()) {
      return memory
          .fact(LOWERED)
          .map(_ ->
              new Remember(
                  memory.without(LOWERED), "the primary runs with its configured settings"));
    }
    String values = new TreeMap<>(capacity.values()).values().toString();
    boolean due =
        sight.unknown().isEmpty()
            && sight.isManaged(primary)
            && !memory.fact(LOWERED).equals(Optional.of(values))
            && sight.others(primary).stream()
                .filter(Seen::belongs)
                .allMatch(one ->
                    sight.streams(one, primary)
                        && one.state().capacity().raised().containsAll(capacity.raised()));
    Intent intent = sight.intent(Takeover.RESTART, primary.name(), Takeover.LIMIT, Map.of());
    return due
        ? Optional.of(
            new Remember(
                memory.with(LOWERED, values).withIntent(intent),
                "%s must be lowered on the primary first"
                    .formatted(String.join(", ", new TreeSet<>(capacity.raised())))))
        : Optional.empty();
  }
}
