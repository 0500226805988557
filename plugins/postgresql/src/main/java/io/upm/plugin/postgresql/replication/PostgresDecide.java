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

/** The one next thing to do; {@link Takeover} has what changes who takes writes. Pure. */
record PostgresDecide(PostgresSight sight) {

  /** Fact: the settings that the primary was last restarted to be rid of. */
  private static final String LOWERED = "lowered";

  /** How far a standby may be behind when a switchover to it begins: it has to replay that. */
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

  /** Servers may know more than status: that was lost, or an upgrade has made new data. */
  private Optional<Decision> catchUp() {
    return sight
        .first(one -> one.state().epoch() > sight.memory().epoch())
        .<Decision>map(one ->
            new Remember(
                sight.memory().withEpoch(one.state().epoch()),
                one.name() + " has seen a later epoch"))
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

  /** A promotion by hand takes a timeline, of which no server knows once that one is re-cloned. */
  private Optional<Decision> noteHighestTimeline() {
    return sight
        .first(one -> sight.isKin(one) && one.wal().newest() > sight.highestTimeline())
        .filter(_ -> sight.memory().intent().isEmpty())
        .map(one ->
            new Remember(
                sight
                    .memory()
                    .with(PostgresSight.HIGHEST_TIMELINE, Integer.toString(one.wal().newest())),
                "%s knows of timeline %d, which no promotion will take again"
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
          "it is known whether the data of %s or of %s count"
              .formatted(best.name(), rival.get().name()),
          "set isolated of the other one to true");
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

  /** Volumes that a deleted set has left go on streaming from its primary, now a standby too. */
  private Decision bringToRest(List<Seen> filled) {
    List<Seen> cascading =
        filled.stream()
            .filter(one ->
                !one.isPrimary()
                    && filled.stream()
                        .anyMatch(other -> !other.isPrimary() && sight.follows(one, other.name())))
            .toList();
    return cascading.isEmpty()
        ? sight.waitShortly("every standby has come to the end of its WAL")
        : sight.steps().fence(cascading, "it receives from a standby");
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
                        "the promotion is void: %s takes writes".formatted(primary.name()))))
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
              "%s has caught up with %s, to take over".formatted(wished, primary.name()),
              "see to it, or set spec.primary back"));
    }
    Intent intent = sight.intent(Takeover.SWITCHOVER, wished, Takeover.LIMIT, Map.of());
    return wish.pause(wished, sight.at())
        .or(() ->
            Optional.of(
                new Remember(
                    sight.memory().withIntent(intent), wished + " is wished as the primary")));
  }

  /** Smaller settings reach the primary first, once the configuration of all has them. */
  private Optional<Decision> lower(Seen primary) {
    PostgresState.Capacity capacity = primary.state().capacity();
    Memory memory = sight.memory();
    if (capacity.raised().isEmpty()) {
      return memory
          .fact(LOWERED)
          .map(_ ->
              new Remember(
                  memory.without(LOWERED), "the primary has the settings of its configuration"));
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
                "%s is lowered on the primary first"
                    .formatted(String.join(", ", new TreeSet<>(capacity.raised())))))
        : Optional.empty();
  }
}
