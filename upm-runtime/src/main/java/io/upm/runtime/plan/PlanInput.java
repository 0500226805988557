package io.upm.runtime.plan;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.unit.UnitView;
import io.upm.runtime.unitset.ObservedSet;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state that is needed to plan a change to a UnitSet.
 *
 * @param view the desired set, with the current state of everything else
 * @param before the current set; empty if it doesn't exist
 * @param currentEngine the engine of the active plugin build when a plugin upgrade is planned;
 *     otherwise empty
 * @param children the existing child objects of each unit, by unit name
 * @param renderer renders configuration files as the agent will
 */
public record PlanInput(
    ObservedSet view,
    Optional<UnitSet> before,
    Optional<Engine> currentEngine,
    Map<String, UnitView.Children> children,
    Renderer renderer) {
  public PlanInput {
    children = Map.copyOf(children);
  }

  /** The engine that would serve the set. */
  public Optional<Engine> engine() {
    return view.engines().engine();
  }

  /** The set's existing Units. */
  public List<Unit> units() {
    return view.units();
  }

  /** Renders configuration files with an engine's plugin. */
  @FunctionalInterface
  interface Renderer {
    List<ConfigFile> render(Engine engine, ConfigInput input);
  }

  /** Returns a copy for planning an upgrade from the given plugin build. */
  public PlanInput withCurrentEngine(Optional<Engine> current) {
    return new PlanInput(view, before, current, children, renderer);
  }

  UnitView.Children childrenOf(String unit) {
    return children.getOrDefault(unit, UnitView.Children.NONE);
  }

  Map<String, PersistentVolumeClaim> claimsOf(String unit) {
    return childrenOf(unit).claims();
  }

  List<Service> services() {
    return view.services();
  }
}
