package io.upm.testkit.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Injects faults, and ends them. */
final class FaultInjector {
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(3);

  private final World world;
  private final Engines<?, ?, ?> engines;
  private final ControlLoop<?, ?, ?> loop;

  FaultInjector(World world, Engines<?, ?, ?> engines, ControlLoop<?, ?, ?> loop) {
    this.world = world;
    this.engines = engines;
    this.loop = loop;
  }

  void schedule(Fault fault) {
    world.after(
        fault.at(), () -> begin(fault.place().equals(Fault.SOURCE) ? atSource(fault) : fault));
  }

  private Fault atSource(Fault fault) {
    return fault.at(loop.memory().source().orElse(engines.nodes().getFirst()));
  }

  private void begin(Fault fault) {
    note("FAULT", fault);
    String place = fault.place();
    switch (fault.kind()) {
      case CRASH -> crash(fault, false);
      case NEW_DISK -> crash(fault, true);
      case LOSE_HOST -> {
        cut(fault, others(place), true);
        crash(fault, false);
      }
      case FREEZE -> {
        world.network().freeze(place);
        scheduleEnd(fault, () -> world.network().thaw(place));
      }
      case CUT_OFF -> cut(fault, others(place), true);
      case CUT -> cut(fault, List.of(fault.other()), true);
      case CUT_ONE_WAY -> cut(fault, List.of(fault.other()), false);
      case REPLACE_RUNTIME -> loop.replaceAtNextStep();
      case SLOW_RUNTIME -> {
        loop.setSlow(true);
        scheduleEnd(fault, () -> loop.setSlow(false));
      }
      case CLOCK -> {
        world.setClock(place, randomSkew());
        world.setClock(World.RUNTIME, randomSkew());
      }
      case INCIDENT -> {
        if (!fault.other().isEmpty()) {
          engines.happen(fault.other(), place);
          loop.specChanged();
        }
      }
    }
  }

  private void note(String what, Fault fault) {
    if (world.isTraced()) {
      world.note("%s %s", what, fault.toString().strip());
    }
  }

  private void scheduleEnd(Fault fault, Runnable undo) {
    world.after(
        fault.lasts(),
        () -> {
          note("ends:", fault);
          undo.run();
          loop.wake();
        });
  }

  private void crash(Fault fault, boolean newDisk) {
    String node = fault.place();
    if (!world.network().isUp(node)) {
      return;
    }
    boolean loses = newDisk && engines.mayLoseData(node);
    engines.crash(node);
    world.network().setUp(node, false);
    if (loses) {
      world.note("%s loses its data", node);
      world.count("data lost");
      engines.loseData(node);
    }
    loop.wake();
    scheduleEnd(
        fault,
        () -> {
          world.network().setUp(node, true);
          engines.start(node);
        });
  }

  private void cut(Fault fault, List<String> others, boolean bothWays) {
    Network network = world.network();
    for (String other : others) {
      network.cut(fault.place(), other);
      if (bothWays) {
        network.cut(other, fault.place());
      }
    }
    scheduleEnd(
        fault,
        () -> {
          for (String other : others) {
            network.heal(fault.place(), other);
            if (bothWays) {
              network.heal(other, fault.place());
            }
          }
        });
  }

  private List<String> others(String place) {
    var others = new ArrayList<>(engines.nodes());
    others.add(World.RUNTIME);
    others.remove(place);
    return others;
  }

  private Duration randomSkew() {
    return world.chance().between(MAX_CLOCK_SKEW.negated(), MAX_CLOCK_SKEW);
  }
}
