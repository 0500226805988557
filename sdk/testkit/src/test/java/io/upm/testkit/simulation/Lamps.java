package io.upm.testkit.simulation;

import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A model of two lamps. One must be lit, and never both. A lit lamp accepts writes, and both lamps
 * keep all rows.
 */
final class Lamps implements Engines<Lamps.Spec, Boolean, Map<String, Reading<Boolean>>> {
  record Spec() {}

  private final World world;
  private final Set<String> lit = new HashSet<>();

  Lamps(World world) {
    this.world = world;
  }

  @Override
  public List<String> nodes() {
    return List.of("left", "right");
  }

  @Override
  public Spec spec() {
    return new Spec();
  }

  @Override
  public Boolean read(String node) {
    return lit.contains(node);
  }

  @Override
  public Map<String, Reading<Boolean>> observation(Map<String, Reading<Boolean>> readings) {
    return Map.copyOf(readings);
  }

  @Override
  public void check(Step step) {}

  @Override
  public void act(Step step) {
    lit.add(step.node());
  }

  /** The lamp stays lit: only its controller has crashed. */
  @Override
  public void crash(String node) {}

  @Override
  public void start(String node) {}

  @Override
  public boolean mayLoseData(String node) {
    return false;
  }

  @Override
  public void loseData(String node) {}

  @Override
  public void write(String node, int row) {
    if (lit.contains(node)) {
      world.writes().acknowledge(row);
    }
  }

  @Override
  public Optional<String> wrong() {
    return lit.size() > 1 ? Optional.of("both burn") : Optional.empty();
  }

  @Override
  public Optional<String> unsettled(Memory memory) {
    return lit.isEmpty() ? Optional.of("none burns") : Optional.empty();
  }
}
