package io.upm.runtime.unitset;

import io.upm.api.UpdateStrategySpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which units get a changed template next, in a rolling update. Has no side effects. The
 * rules:
 *
 * <ol>
 *   <li>At most {@code maxUnavailable} units are unavailable at a time. An updated unit that isn't
 *       ready counts, so the first one that doesn't recover halts the rollout.
 *   <li>Units that are already unavailable come first. Updating them costs nothing, and a reverted
 *       spec reaches the broken unit before any healthy one. Replicas that are ready but that the
 *       topology reports as unhealthy or unknown follow, because they can't stand in for another.
 *   <li>Replicas come next, highest ordinal first. The primary is last and alone, and only when all
 *       others are ready and have caught up. If another unit can take over, a switchover happens
 *       first, and the old primary is then updated as a replica.
 *   <li>A unit for which its topology reports a restart blocker is skipped. If the plugin reports
 *       blockers at all, ready units are updated one at a time and unready ones all at once,
 *       because one may not recover without another.
 *   <li>Units below {@code partition} aren't updated.
 *   <li>If no unit is ready, there is nothing to protect, and all are updated at once.
 *   <li>A major upgrade, such as PostgreSQL's, for which the primary's data was prepared, is rolled
 *       out by {@link #replicasFirst}.
 * </ol>
 */
final class RollingOrder {
  private RollingOrder() {}

  /**
   * What the order needs to know about a unit.
   *
   * @param outdated whether it has an older template
   * @param ready whether it is ready now
   * @param updatedAndRejoined whether it has become ready with its current template, and has
   *     rejoined its topology
   * @param pending whether its topology doesn't know it to be healthy
   */
  record Candidate(
      String name, int ordinal, boolean outdated, boolean ready, boolean updatedAndRejoined, boolean pending) {}

  /**
   * The next step of a rollout.
   *
   * @param updateNow the ordinals of the units that get the new template now
   * @param remaining the names of the units that still wait for it
   * @param waitingFor what those wait for; empty if none remains
   * @param steppingDown the primary, if it has to be switched over first
   * @param deferred whether the remaining units wait for the maintenance window
   */
  record Rollout(
      Set<Integer> updateNow,
      List<String> remaining,
      String waitingFor,
      Optional<String> steppingDown,
      boolean deferred) {
    Rollout(
        Set<Integer> updateNow,
        List<String> remaining,
        String waitingFor,
        Optional<String> steppingDown) {
      this(updateNow, remaining, waitingFor, steppingDown, /* deferred= */ false);
    }

    Rollout(Set<Integer> updateNow, List<String> remaining, String waitingFor) {
      this(updateNow, remaining, waitingFor, Optional.empty());
    }
  }

  /**
   * The set's primary.
   *
   * @param name its name; empty if there is none
   * @param blocker why it can't be restarted now; empty if it can
   * @param successor the unit that can take over from it; empty if there is none
   */
  record Primary(String name, String blocker, String successor) {}

  /**
   * Returns the next step of the rollout.
   *
   * @param restartBlockers each unit's {@link io.upm.spi.topology.NodeReport#NEEDED} detail, by
   *     name: why it can't be restarted now, or an empty string if it can. The map is empty if the
   *     plugin doesn't report that detail
   */
  static Rollout nextBatch(
      List<Candidate> units,
      UpdateStrategySpec strategy,
      Primary primary,
      Map<String, String> restartBlockers) {
    List<Candidate> outdated =
        units.stream()
            .filter(Candidate::outdated)
            .filter(unit -> strategy.onDelete() || unit.ordinal() >= strategy.partition())
            .sorted(restartOrder(primary.name()))
            .toList();
    if (strategy.onDelete()) {
      return new Rollout(outdatedOrdinals(outdated), List.of(), "");
    }
    Predicate<Candidate> isBlocked =
        unit -> !restartBlockers.getOrDefault(unit.name(), "").isEmpty();
    List<Candidate> eligible = outdated.stream().filter(isBlocked.negate()).toList();
    boolean reportsBlockers = !restartBlockers.isEmpty();
    int maxUnavailable = reportsBlockers ? 1 : strategy.maxUnavailable();
    Batch batch = selectBatch(units, eligible, outdated.size() == 1, maxUnavailable, primary);
    if (reportsBlockers) {
      batch
          .updateNow()
          .addAll(outdatedOrdinals(eligible.stream().filter(unit -> !unit.ready()).toList()));
    }
    List<String> remaining =
        outdated.stream()
            .filter(unit -> !batch.updateNow().contains(unit.ordinal()))
            .map(Candidate::name)
            .toList();
    if (remaining.isEmpty()) {
      return new Rollout(batch.updateNow(), remaining, "");
    }
    if (batch.steppingDown().isPresent()) {
      return new Rollout(
          batch.updateNow(),
          remaining,
          "%s to take over".formatted(primary.successor()),
          batch.steppingDown());
    }
    Stream<String> holdReasons =
        outdated.stream()
            .filter(isBlocked)
            .map(unit ->
                "a safe moment to restart%s: %s"
                    .formatted(
                        remaining.size() == 1 ? "" : " " + unit.name(),
                        restartBlockers.get(unit.name())));
    String awaited =
        Stream.concat(Stream.of(awaitedUnitNames(units, batch.updateNow())), holdReasons)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse(primary.blocker());
    return new Rollout(batch.updateNow(), remaining, awaited);
  }

  /** The units to update now: see {@link Rollout}. */
  private record Batch(Set<Integer> updateNow, Optional<String> steppingDown) {}

  /**
   * Selects the units to update now.
   *
   * @param eligible the units that may be updated, in order
   * @param onlyOneLeft whether only one outdated unit remains
   * @param maxUnavailable how many units may be unavailable at a time
   */
  private static Batch selectBatch(
      List<Candidate> units,
      List<Candidate> eligible,
      boolean onlyOneLeft,
      int maxUnavailable,
      Primary primary) {
    long unsettled =
        units.stream().filter(unit -> !unit.outdated() && !unit.updatedAndRejoined()).count();
    long unavailable = units.stream().filter(unit -> !unit.ready()).count();
    if (unavailable == units.size() && unsettled == 0) {
      return new Batch(new TreeSet<>(outdatedOrdinals(eligible)), Optional.empty());
    }
    // A primary may be unhealthy only for lack of the replica that waits for the update.
    long pendingPrimaries =
        units.stream()
            .filter(unit -> unit.name().equals(primary.name()))
            .filter(unit -> !unit.outdated() && unit.ready() && unit.pending() && !unit.updatedAndRejoined())
            .count();
    var updateNow = new TreeSet<Integer>();
    for (Candidate unit : eligible) {
      boolean isPrimary = unit.ready() && unit.name().equals(primary.name());
      long awaited = unit.ready() && !unit.pending() ? unsettled : unsettled - pendingPrimaries;
      if (awaited + updateNow.size() >= maxUnavailable
          || (isPrimary && !(onlyOneLeft && canRestartPrimary(unit, units, primary)))) {
        break;
      }
      if (isPrimary && !primary.successor().isEmpty()) {
        return new Batch(updateNow, Optional.of(unit.name()));
      }
      if (!unit.ready()) {
        updateNow.add(unit.ordinal());
      } else if (unavailable < maxUnavailable) {
        updateNow.add(unit.ordinal());
        unavailable++;
      }
    }
    return new Batch(updateNow, Optional.empty());
  }

  /**
   * Rolls out a version that can't replicate from the current one. All replicas are updated at
   * once, and stay unready until the primary is updated. The primary follows when no replica is
   * left that could take over with the old version.
   *
   * @param withUpdatedPod the names of the units whose Pods match their templates
   * @return empty if the normal order applies, because replicas are ready with the new version
   */
  static Optional<Rollout> replicasFirst(
      List<Candidate> units, String primary, Set<String> withUpdatedPod) {
    List<Candidate> awaited =
        units.stream()
            .filter(unit -> !unit.name().equals(primary))
            .filter(unit -> unit.outdated() || !withUpdatedPod.contains(unit.name()))
            .toList();
    if (!awaited.isEmpty()) {
      String names = awaited.stream().map(Candidate::name).collect(Collectors.joining(", "));
      return Optional.of(new Rollout(outdatedOrdinals(awaited), List.of(primary), names));
    }
    return units.stream().anyMatch(unit -> !unit.outdated() && unit.ready())
        ? Optional.empty()
        : Optional.of(new Rollout(outdatedOrdinals(units), List.of(), ""));
  }

  /**
   * Holds back the ready units of a rollout while the topology's status is outdated, because the
   * other units may have failed since. A replica that alone is pending is still updated: it may be
   * why observations fail, and a reverted spec must reach it.
   */
  static Rollout withoutCurrentStatus(Rollout rollout, List<Candidate> units, String primary) {
    List<Candidate> pending = units.stream().filter(Candidate::pending).toList();
    List<Candidate> held =
        units.stream()
            .filter(unit -> unit.ready() && rollout.updateNow().contains(unit.ordinal()))
            .filter(unit -> unit.name().equals(primary) || !pending.equals(List.of(unit)))
            .toList();
    if (held.isEmpty()) {
      return rollout;
    }
    var updateNow = new TreeSet<>(rollout.updateNow());
    updateNow.removeAll(outdatedOrdinals(held));
    return new Rollout(
        updateNow,
        Stream.concat(held.stream().map(Candidate::name), rollout.remaining().stream()).toList(),
        "a current status of the topology. If that lasts, fix the problem that the topology"
            + " reports, or set spec.updateStrategy.type to OnDelete and restart the units yourself");
  }

  private static Set<Integer> outdatedOrdinals(List<Candidate> units) {
    return units.stream()
        .filter(Candidate::outdated)
        .map(Candidate::ordinal)
        .collect(Collectors.toSet());
  }

  private static boolean canRestartPrimary(
      Candidate primaryUnit, List<Candidate> units, Primary primary) {
    return primary.blocker().isEmpty()
        && units.stream()
            .filter(unit -> !unit.equals(primaryUnit))
            .allMatch(unit -> unit.ready() && (unit.outdated() || unit.updatedAndRejoined()));
  }

  private static Comparator<Candidate> restartOrder(String primary) {
    return Comparator.comparing(Candidate::ready)
        .thenComparing(unit -> unit.name().equals(primary))
        .thenComparing(unit -> !unit.pending())
        .thenComparing(Candidate::ordinal, Comparator.reverseOrder());
  }

  private static String awaitedUnitNames(List<Candidate> units, Set<Integer> updateNow) {
    var awaited = new ArrayList<Candidate>();
    for (Candidate unit : units) {
      if (updateNow.contains(unit.ordinal())
          || !unit.ready()
          || (!unit.outdated() && !unit.updatedAndRejoined())) {
        awaited.add(unit);
      }
    }
    return awaited.stream().map(Candidate::name).collect(Collectors.joining(", "));
  }
}
