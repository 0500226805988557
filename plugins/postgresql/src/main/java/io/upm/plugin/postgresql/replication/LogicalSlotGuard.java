package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.TopologyCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps planned work from discarding logical replication slots. Has no side effects.
 *
 * <p>A switchover waits until its target has a usable copy of each failover slot. Other slots can't
 * move, so the {@link UnreplicatedDataGuard} keeps their primary. The FailoverRecord names lost
 * ones. A failover never waits for a slot.
 */
record LogicalSlotGuard(PostgresSituation situation) {

  /** The standbys that lack a usable copy of a failover slot. */
  static final NamesFact STANDBYS_WITHOUT_COPY = new NamesFact("withoutSlotCopy");

  /** The primary's slots are recorded, because it can't be read when its successor is chosen. */
  private static final NamesFact PRIMARY_SLOTS = new NamesFact("logicalSlots");

  private static final String ADVANCE_ADVICE =
      "Run the slot's consumer: a new copy becomes usable once it has confirmed newer changes."
          + " If nothing writes, also call pg_log_standby_snapshot() on the primary a few times";

  Optional<Decision> recordSlots(ReachableServer primary) {
    return PRIMARY_SLOTS
        .note(
            situation.memory(),
            slots(primary).map(LogicalSlot::name).collect(Collectors.toSet()),
            "the primary has no logical slots",
            "the primary has these logical slots: ")
        .or(() ->
            STANDBYS_WITHOUT_COPY.note(
                situation.memory(),
                standbys(primary, standby -> findUncopied(primary, standby).isPresent()).stream()
                    .map(ReachableServer::name)
                    .collect(Collectors.toSet()),
                "no reachable standby lacks a copy of a failover slot",
                "these standbys lack a usable copy of a failover slot: "));
  }

  /** Returns a failover slot of which the standby has no usable copy. */
  private static Optional<LogicalSlot> findUncopied(
      ReachableServer primary, ReachableServer standby) {
    return slots(primary)
        .filter(slot -> slot.failsOver() && !hasCopy(standby, slot.name()))
        .findFirst();
  }

  Optional<Decision> awaitCopies(ReachableServer primary, ReachableServer target) {
    String alternative =
        standbys(primary, standby -> findUncopied(primary, standby).isEmpty()).stream()
            .findFirst()
            .map(standby -> ". Or choose another standby: upm switchover --to " + standby.name())
            .orElse("");
    return findUncopied(primary, target)
        .map(slot ->
            situation.waitFor(
                "%s has a usable copy of logical slot %s. The switchover starts then, and clients are served meanwhile"
                    .formatted(target.name(), slot.name()),
                slots(target).anyMatch(own -> own.name().equals(slot.name()))
                    ? "A slot with the same name prevents the copy. Run this on %s: %s"
                        .formatted(target.name(), slot.dropStatement())
                    : ADVANCE_ADVICE + alternative + ". " + dropAdvice(slot, primary)));
  }

  /**
   * Repeats the check just before the primary stops, and returns the slot's name. An unreachable
   * target has no known copy.
   */
  Optional<String> findUnconfirmedCopy(ReachableServer primary, String target) {
    return slots(primary)
        .filter(LogicalSlot::failsOver)
        .filter(slot -> situation.known(target).filter(one -> hasCopy(one, slot.name())).isEmpty())
        .findFirst()
        .map(LogicalSlot::name);
  }

  /**
   * A switchover's target may miss the last WAL, so that another standby is the best one. If that
   * would cost a logical slot, the old primary is the better choice, and it is already restarting.
   */
  Optional<Decision> awaitOldPrimary(
      Intent intent, ReachableServer best, List<ReachableServer> candidates) {
    if (!intent.kind().equals(PostgresFailover.SWITCHOVER)
        || candidates.stream().anyMatch(one -> one.name().equals(situation.primaryName()))) {
      return Optional.empty();
    }
    Set<String> lost = lostByPromoting(best);
    situation.known(intent.target()).map(this::lostByPromoting).ifPresent(lost::removeAll);
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Decision.WaitFor(
            "%s is back. Promoting %s instead would lose these logical slots: %s"
                .formatted(situation.primaryName(), best.name(), String.join(", ", lost)),
            intent.deadline(),
            "no action is needed"));
  }

  /** Returns the recorded slots that consumers won't find if this server becomes the primary. */
  Set<String> lostByPromoting(ReachableServer server) {
    Set<String> lost = PRIMARY_SLOTS.in(situation.memory());
    slots(server)
        .filter(slot -> slot.failsOver() || server.name().equals(situation.primaryName()))
        .forEach(slot -> lost.remove(slot.name()));
    return lost;
  }

  Optional<String> describeLoss(ReachableServer successor) {
    return Optional.of(lostByPromoting(successor))
        .filter(lost -> !lost.isEmpty())
        .map(lost ->
            "%s lacks these logical slots, so their consumers must be reinitialized: %s"
                .formatted(successor.name(), String.join(", ", lost)));
  }

  /** Returns why a standby's volumes must stay: no other standby has one of its slots. */
  Optional<String> replacementObstacle(String name) {
    if (situation.known(name).isEmpty() || situation.writablePrimary().isEmpty()) {
      return Optional.of("The logical slots of %s or of its primary are unknown.".formatted(name));
    }
    ReachableServer standby = situation.known(name).orElseThrow();
    ReachableServer primary = situation.writablePrimary().orElseThrow();
    for (LogicalSlot slot : standby.state().logicalSlots()) {
      if (!slot.failsOver()) {
        return Optional.of(
            "Logical slot %s of %s has no copy. %s."
                .formatted(slot.name(), name, dropAdvice(slot, standby)));
      }
      if (slots(primary).anyMatch(original -> original.name().equals(slot.name()))
          && standbys(primary, other -> hasCopy(other, slot.name())).equals(List.of(standby))) {
        return Optional.of(
            "%s has the last usable copy of logical slot %s. %s. %s."
                .formatted(name, slot.name(), ADVANCE_ADVICE, dropAdvice(slot, primary)));
      }
    }
    return Optional.empty();
  }

  /** Names the slots that a change of the primary would lose, or has left behind. */
  Optional<TopologyCondition> warning() {
    var messages = new ArrayList<String>();
    if (situation.members().stream().filter(Participant::belongs).count() > 1) {
      for (ReachableServer server : situation.where(ReachableServer::belongs)) {
        messages.addAll(server.isPrimary() ? warnOfPrimary(server) : warnOfStandby(server));
      }
    }
    return messages.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new TopologyCondition(
                TopologyCondition.WARNING, true, "LogicalSlotsAtRisk", String.join(" ", messages)));
  }

  private List<String> warnOfPrimary(ReachableServer primary) {
    var messages = new ArrayList<String>();
    String local = names(primary, slot -> !slot.failsOver());
    if (!local.isEmpty()) {
      messages.add(
          ("A change of the primary loses these logical slots of %s: %s. To keep"
                  + " a slot, create it with failover, on PostgreSQL 17 or later with sync_replication_slots on.")
              .formatted(primary.name(), local));
    }
    List<ReachableServer> lacking =
        standbys(primary, standby -> findUncopied(primary, standby).isPresent());
    if (!lacking.isEmpty()) {
      String uncopied =
          names(
              primary,
              slot ->
                  slot.failsOver() && lacking.stream().anyMatch(one -> !hasCopy(one, slot.name())));
      messages.add(
          ("These logical slots have no usable copy on %s: %s. A switchover to such a standby waits,"
                  + " and a failover to it loses the slot. %s.")
              .formatted(Respondent.names(lacking, " or "), uncopied, ADVANCE_ADVICE));
    }
    return messages;
  }

  /** UPM doesn't drop such a slot, because its unread changes may still be needed. */
  private static List<String> warnOfStandby(ReachableServer standby) {
    return slots(standby)
        .filter(slot -> !slot.failsOver() && !slot.active())
        .limit(1)
        .map(slot ->
            "Logical slot %s on standby %s has no consumer. It retains WAL, and can hold back the primary's vacuum. %s."
                .formatted(slot.name(), standby.name(), dropAdvice(slot, standby)))
        .toList();
  }

  private List<ReachableServer> standbys(
      ReachableServer primary, Predicate<ReachableServer> condition) {
    return new StandbyMaintenance(situation, primary).standbys().filter(condition).toList();
  }

  private static String dropAdvice(LogicalSlot slot, ReachableServer server) {
    return "To give up its unread changes, run this on %s: %s"
        .formatted(server.name(), slot.dropStatement());
  }

  private static boolean hasCopy(ReachableServer standby, String name) {
    return slots(standby).anyMatch(slot -> slot.failsOver() && slot.name().equals(name));
  }

  private static String names(ReachableServer server, Predicate<LogicalSlot> condition) {
    return slots(server).filter(condition).map(LogicalSlot::name).collect(Collectors.joining(", "));
  }

  private static Stream<LogicalSlot> slots(ReachableServer server) {
    return server.state().logicalSlots().stream();
  }
}
