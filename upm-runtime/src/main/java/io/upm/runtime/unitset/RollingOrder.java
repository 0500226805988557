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
 * Which units get a changed template now. Pure. The rules:
 *
 * <ol>
 *   <li>At most {@code maxUnavailable} units are away at a time; a unit that was changed and isn't
 *       ready counts, so the first that does not come back halts everything.
 *   <li>Units that are away anyway come first: changing them costs nothing, and a reverted spec
 *       reaches the broken unit before any that serves.
 *   <li>Then those that take no writes, the highest number first; the one that takes writes is
 *       last, alone, and only when all others serve and have caught up with it. If another can take
 *       over, it does so before; the one that took writes is then like any other.
 *   <li>A unit that its topology needs is passed over. Where a topology tells that, units that
 *       serve go one at a time, and the others at once: one may not come back without another.
 *   <li>Units below {@code partition} keep what they have.
 *   <li>When no unit serves, there is nothing to protect: all change at once.
 *   <li>A version that the source was prepared for goes {@link #apart}.
 * </ol>
 */
final class RollingOrder {
  private RollingOrder() {}

  /**
   * A unit, as far as an order needs it.
   *
   * @param outdated whether it has an older template
   * @param serving whether it serves clients now
   * @param settled whether it became ready with the template it has, and its topology has it back
   */
  record Candidate(String name, int ordinal, boolean outdated, boolean serving, boolean settled) {}

  /**
   * What happens next.
   *
   * @param now ordinals of the units that get the new template
   * @param left names of the units that wait for it
   * @param waitingFor what they wait for; empty when nothing is left
   * @param handingOver name of the unit that takes no more writes by then; empty for none
   */
  record Roll(
      Set<Integer> now, List<String> left, String waitingFor, Optional<String> handingOver) {
    Roll(Set<Integer> now, List<String> left, String waitingFor) {
      this(now, left, waitingFor, Optional.empty());
    }
  }

  /**
   * The unit that takes writes.
   *
   * @param name its name; empty for none
   * @param obstacle why it can't be spared now; empty when it can
   * @param successor unit that can take over from it; empty for none
   */
  record Source(String name, String obstacle, String successor) {}

  /**
   * Decides.
   *
   * @param needed as {@link io.upm.spi.topology.NodeReport#NEEDED}, by the units' names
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

  /** Whose turn it is; see {@link Roll}. */
  private record Turn(Set<Integer> now, Optional<String> handingOver) {}

  /**
   * @param due units that may change, in their order
   * @param alone whether only one unit is left to change
   * @param limit units that may be away at a time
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
   * Decides for a version that can't follow the present one: all replicas change at once, and don't
   * serve until the source has changed. That one goes when none is left that could take over with
   * the former version.
   *
   * @param replaced names of the units whose Pods are as their templates say
   * @return empty when the usual order will do, as the others serve with the new version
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
