package io.upm.testkit.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An injected fault, which ends by itself.
 *
 * @param kind the kind of fault
 * @param at when it starts
 * @param lasts its duration
 * @param place the affected process
 * @param other the other end of a link, or the name of an incident
 */
record Fault(Kind kind, Duration at, Duration lasts, String place, String other) {
  /** The kinds of faults. */
  enum Kind {
    /** The process is killed, and restarts with the data on its disk. */
    CRASH,
    /** Like a crash, but its host doesn't respond either in the meantime. */
    LOSE_HOST,
    /** The process is killed, and restarts with an empty disk. */
    NEW_DISK,
    /** The process is paused, and then continues without noticing. */
    FREEZE,
    /** The process is partitioned from all others. */
    CUT_OFF,
    /** Two processes are partitioned from each other. */
    CUT,
    /** Packets from one process to another are lost. */
    CUT_ONE_WAY,
    /**
     * The runtime dies at its next step, and another one takes over. The step may still take
     * effect.
     */
    REPLACE_RUNTIME,
    /** The runtime's reads are slow. */
    SLOW_RUNTIME,
    /** Clocks are skewed. */
    CLOCK,
    /** One of {@link Engines#incidents()}. */
    INCIDENT
  }

  /** Stands for the node that is recorded as the primary when the fault starts. */
  static final String SOURCE = "the source";

  private static final List<Kind> KINDS = List.of(Kind.values());
  private static final int MAX_FAULTS = 12;
  private static final Duration MIN_DURATION = Duration.ofMillis(10);
  private static final Duration SHORT = Duration.ofSeconds(3);
  private static final Duration LONG = Duration.ofSeconds(20);

  /** Returns random faults, ordered by their start. */
  static List<Fault> generate(
      Chance chance, List<String> nodes, List<String> incidents, Duration within) {
    var places = new ArrayList<>(nodes);
    places.add(World.RUNTIME);
    var faults = new ArrayList<Fault>();
    // Prefer few faults, because many of them mask each other's effects.
    for (int remaining = 1 + chance.below(1 + chance.below(MAX_FAULTS));
        remaining > 0;
        remaining--) {
      Kind kind = chance.pick(KINDS);
      String other = kind == Kind.INCIDENT ? incident(chance, incidents) : chance.pick(places);
      faults.add(
          new Fault(
              kind,
              chance.between(Duration.ZERO, within),
              chance.between(MIN_DURATION, chance.oneIn(2) ? SHORT : LONG),
              chance.oneIn(2) ? SOURCE : chance.pick(nodes),
              other));
    }
    faults.sort(Comparator.comparing(Fault::at));
    return faults;
  }

  private static String incident(Chance chance, List<String> incidents) {
    return incidents.isEmpty() ? "" : chance.pick(incidents);
  }

  Fault at(String node) {
    return new Fault(kind, at, lasts, node, other);
  }

  Duration ends() {
    return at.plus(lasts);
  }

  @Override
  public String toString() {
    String begins = "%9.3f  ".formatted(at.toNanos() / 1e9);
    String time = " for %.3f s".formatted(lasts.toNanos() / 1e9);
    return begins
        + switch (kind) {
          case CRASH -> place + " is down" + time;
          case LOSE_HOST -> place + " and its host are down" + time;
          case NEW_DISK -> place + " is down" + time + ", and loses its disk";
          case FREEZE -> place + " is frozen" + time;
          case CUT_OFF -> place + " is cut off" + time;
          case CUT -> "nothing gets from " + place + " to " + other + " and back" + time;
          case CUT_ONE_WAY -> "nothing gets from " + place + " to " + other + time;
          case REPLACE_RUNTIME -> "the runtime is replaced at its next step";
          case SLOW_RUNTIME -> "the runtime reads slowly" + time;
          case CLOCK -> "the clocks of " + place + " and the runtime are set";
          case INCIDENT -> place + ": " + other;
        };
  }
}
