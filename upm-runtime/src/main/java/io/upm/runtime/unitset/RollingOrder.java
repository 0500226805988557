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
 * Decides which units get a changed template next, in a rolling update. Pure. The rules:
 *
 * <ol>
 *   <li>At most {@code maxUnavailable} units are unavailable at a time. An updated unit that isn't
 *       ready counts, so the first one that doesn't recover halts the rollout.
 *   <li>Units that are already unavailable come first. Updating them costs nothing, and a reverted
 *       spec reaches the broken unit before any healthy one.
 *   <li>Replicas come next, highest ordinal first. The primary is last and alone, and only when all
 *       others are ready and have caught up. If another unit can take over, a switchover happens
 *       first, and the old primary is then updated as a replica.
 *   <li>A unit that its topology needs is skipped. With a topology that reports such needs, ready
 *       units are updated one at a time and unready ones all at once, because one may not recover
 *       without another.
 *   <li>Units below {@code partition} aren't updated.
 *   <li>If no unit is ready, there is nothing to protect, and all are updated at once.
 *   <li>A version for which the primary's data was prepared is rolled out by {@link
 *       #replicasFirst}.
 * </ol>
 */
final class RollingOrder {
  private RollingOrder() {}

  /**
   * What the order needs to know about a unit.
   *
   * @param outdated whether it has an older template
   * @param serving whether it is serving clients now
   * @param settled whether it has become ready with its current template, and has rejoined its
   *     topology
   */
  record Candidate(String name, int ordinal, boolean outdated, boolean serving, boolean settled) {}

  /**
   * The next step of a rollout.
   *
   * @param updateNow the ordinals of the units that get the new template now
   * @param remaining the names of the units that still wait for it
   * @param waitingFor what those wait for; empty if none remains
   * @param steppingDown the primary, if it has to be switched over first
   */
  record Roll(
      Set<Integer> now, List<String> left, String waitingFor, Optional<String> handingOver) {
    Roll(Set<Integer> now, List<String> left, String waitingFor) {
      this(now, left, waitingFor, Optional.empty());
    }
  }

  /**
   * The set's primary.
   *
   * @param name its name; empty if there is none
   * @param blocker why it can't be restarted now; empty if it can
   * @param successor the unit that can take over from it; empty if there is none
   */
  record Source(String name, String obstacle, String successor) {}

  /**
   * Returns the next step of the rollout.
   *
   * @param needed each unit's {@link io.upm.spi.topology.NodeReport#NEEDED} detail, by name
   */
  static Roll next(
      List<Candidate> units,
      UpdateStrategySpec strategy,
      Source source,
      Map<String, String> needed) {
    List<Candidate> outdated =
        units.stream()
            .filter(Candidate::outdated)
            .filter(unit -> strategy.onDelete() || unit.ordinal() >= strategy.partition())
            .sorted(order(source.name()))
            .toList();
    if (strategy.onDelete()) {
      return new Roll(outdated(outdated), List.of(), "");
    }
    Predicate<Candidate> held = unit -> !needed.getOrDefault(unit.name(), "").isEmpty();
    List<Candidate> due = outdated.stream().filter(held.negate()).toList();
    int limit = needed.isEmpty() ? strategy.maxUnavailable() : 1;
    Turn turn = turn(units, due, outdated.size() == 1, limit, source);
    if (!needed.isEmpty()) {
      turn.now().addAll(outdated(due.stream().filter(unit -> !unit.serving()).toList()));
    }
    List<String> left =
        outdated.stream()
            .filter(unit -> !turn.now().contains(unit.ordinal()))
            .map(Candidate::name)
            .toList();
    if (left.isEmpty()) {
      return new Roll(turn.now(), left, "");
    }
    if (turn.handingOver().isPresent()) {
      return new Roll(
          turn.now(), left, "%s to take over".formatted(source.successor()), turn.handingOver());
    }
    Stream<String> why =
        outdated.stream()
            .filter(held)
            .map(unit ->
                "a safe moment to restart%s: %s"
                    .formatted(left.size() == 1 ? "" : " " + unit.name(), needed.get(unit.name())));
    String awaited =
        Stream.concat(Stream.of(waitingFor(units, turn.now())), why)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse(source.obstacle());
    return new Roll(turn.now(), left, awaited);
  }

  /** The units to update now: see {@link Rollout}. */
  private record Turn(Set<Integer> now, Optional<String> handingOver) {}

  /**
   * Selects the units to update now.
   *
   * @param eligible the units that may be updated, in order
   * @param onlyOneLeft whether only one outdated unit remains
   * @param maxUnavailable how many units may be unavailable at a time
   */
  private static Turn turn(
      List<Candidate> units, List<Candidate> due, boolean alone, int limit, Source source) {
    long changing = units.stream().filter(unit -> !unit.outdated() && !unit.settled()).count();
    long away = units.stream().filter(unit -> !unit.serving()).count();
    if (away == units.size() && changing == 0) {
      return new Turn(new TreeSet<>(outdated(due)), Optional.empty());
    }
    var now = new TreeSet<Integer>();
    for (Candidate unit : due) {
      boolean last = unit.serving() && unit.name().equals(source.name());
      if (changing + now.size() >= limit || (last && !(alone && canSpare(unit, units, source)))) {
        break;
      }
      if (last && !source.successor().isEmpty()) {
        return new Turn(now, Optional.of(unit.name()));
      }
      if (!unit.serving()) {
        now.add(unit.ordinal());
      } else if (away < limit) {
        now.add(unit.ordinal());
        away++;
      }
    }
    return new Turn(now, Optional.empty());
  }

  /**
   * Rolls out a version that can't replicate from the current one. All replicas are updated at
   * once, and stay unready until the primary is updated. The primary follows when no replica is
   * left that could take over with the old version.
   *
   * @param withUpdatedPod the names of the units whose Pods match their templates
   * @return empty if the normal order applies, because replicas are ready with the new version
   */
  static Optional<Roll> apart(List<Candidate> units, String source, Set<String> replaced) {
    List<Candidate> awaited =
        units.stream()
            .filter(unit -> !unit.name().equals(source))
            .filter(unit -> unit.outdated() || !replaced.contains(unit.name()))
            .toList();
    if (!awaited.isEmpty()) {
      String names = awaited.stream().map(Candidate::name).collect(Collectors.joining(", "));
      return Optional.of(new Roll(outdated(awaited), List.of(source), names));
    }
    return units.stream().anyMatch(unit -> !unit.outdated() && unit.serving())
        ? Optional.empty()
        : Optional.of(new Roll(outdated(units), List.of(), ""));
  }

  private static Set<Integer> outdated(List<Candidate> units) {
    return units.stream()
        .filter(Candidate::outdated)
        .map(Candidate::ordinal)
        .collect(Collectors.toSet());
  }

  private static boolean canSpare(Candidate last, List<Candidate> units, Source source) {
    return source.obstacle().isEmpty()
        && units.stream()
            .filter(unit -> !unit.equals(last))
            .allMatch(unit -> unit.serving() && (unit.outdated() || unit.settled()));
  }

  private static Comparator<Candidate> order(String source) {
    return Comparator.comparing(Candidate::serving)
        .thenComparing(unit -> unit.name().equals(source))
        .thenComparing(Candidate::ordinal, Comparator.reverseOrder());
  }

  private static String waitingFor(List<Candidate> units, Set<Integer> now) {
    var awaited = new ArrayList<Candidate>();
    for (Candidate unit : units) {
      if (now.contains(unit.ordinal())
          || !unit.serving()
          || (!unit.outdated() && !unit.settled())) {
        awaited.add(unit);
      }
    }
    return awaited.stream().map(Candidate::name).collect(Collectors.joining(", "));
  }
}
