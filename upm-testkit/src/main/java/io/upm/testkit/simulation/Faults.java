package io.upm.testkit.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Injects faults, and ends them. */
final class Faults {
  private static final Duration MOST_DRIFT = Duration.ofSeconds(3);

  private final World world;
  private final Engines<?, ?, ?> engines;
  private final ControlLoop<?, ?, ?> loop;

  Faults(World world, Engines<?, ?, ?> engines, ControlLoop<?, ?, ?> loop) {
    this.world = world;
    this.engines = engines;
    this.loop = loop;
  }

  void plan(Fault fault) {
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
        end(fault, () -> world.network().thaw(place));
      }
      case CUT_OFF -> cut(fault, others(place), true);
      case CUT -> cut(fault, List.of(fault.other()), true);
      case CUT_ONE_WAY -> cut(fault, List.of(fault.other()), false);
      case REPLACE_RUNTIME -> loop.replaceAtNextStep();
      case SLOW_RUNTIME -> {
        loop.setSlow(true);
        end(fault, () -> loop.setSlow(false));
      }
      case CLOCK -> {
        world.setClock(place, drift());
        world.setClock(World.RUNTIME, drift());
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

  private void end(Fault fault, Runnable how) {
    world.after(
        fault.lasts(),
        () -> {
          note("ends:", fault);
          how.run();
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
    end(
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
    end(
        fault,
        () -> {
          for (String other : others) {
            network.mend(fault.place(), other);
            if (bothWays) {
              network.mend(other, fault.place());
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

  private Duration drift() {
    return world.chance().between(MOST_DRIFT.negated(), MOST_DRIFT);
  }
}
