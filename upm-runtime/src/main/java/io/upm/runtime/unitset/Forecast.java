package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.ConditionTypes;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Predicts what happens to a UnitSet, by simulating one decision after another and assuming that
 * each changed unit becomes ready. It uses the reconciler's own decisions. Has no side effects.
 */
public final class Forecast {
  /** More rounds for each unit than any change takes. */
  private static final int ROUNDS_PER_UNIT = 4;

  /** So long ago that {@code minReadySeconds} has always passed. */
  private static final String LONG_AGO = "1970-01-01T00:00:00Z";

  private final Map<String, Unit> units = new TreeMap<>();
  private final Set<String> changed = new LinkedHashSet<>();
  private final Set<String> removed = new LinkedHashSet<>();
  private ObservedSet view;

  /**
   * The final state of the simulation.
   *
   * @param problems why the spec is invalid; if there are any, nothing changes
   * @param standstill why nothing changes although the spec is valid; empty if changes are possible
   * @param units all Units in their final state
   * @param changed the names of the units that get a new template, in order
   * @param removed the names of the units that are removed, in order
   * @param left the names of the units that are held back
   * @param waitingFor what those wait for; empty if none is held back
   * @param refusal why a unit isn't removed; empty if nothing is refused
   * @param services the desired Services
   * @param surplus the Services to delete
   */
  public record Outcome(
      List<Problem> problems,
      String standstill,
      List<Unit> units,
      List<String> changed,
      List<String> removed,
      List<String> left,
      String waitingFor,
      String refusal,
      List<Service> services,
      List<Service> surplus) {}

  private Forecast(ObservedSet view) {
    this.view = view;
    view.units().forEach(unit -> units.put(unit.getMetadata().getName(), unit));
  }

  /**
   * Runs the simulation.
   *
   * @param view the current state, with the proposed spec
   */
  public static Outcome of(ObservedSet view) {
    return new Forecast(view).run();
  }

  private Outcome run() {
    SetDecision decision = DecideUnitSet.decide(view);
    SetDecision first = decision;
    int rounds = ROUNDS_PER_UNIT * (view.set().getSpec().units() + units.size() + 1);
    for (int round = 0; round < rounds && simulate(decision); round++) {
      view = nextView(decision.steppingDown().isPresent());
      decision = DecideUnitSet.decide(view);
    }
    return new Outcome(
        first.problems(),
        first.haltReason(),
        List.copyOf(units.values()),
        List.copyOf(changed),
        List.copyOf(removed),
        decision.rollout().remaining(),
        decision.rollout().waitingFor(),
        decision.refusal(),
        decision.services(),
        first.surplusServices());
  }

  /** Applies a decision to the simulated units, and returns whether anything changed. */
  private boolean simulate(SetDecision decision) {
    boolean progressed = false;
    for (Unit desired : decision.units()) {
      progressed |= apply(desired);
    }
    if (decision.removed().isPresent()) {
      String name = decision.removed().get().getMetadata().getName();
      units.remove(name);
      removed.add(name);
      progressed = true;
    }
    return progressed || decision.steppingDown().isPresent();
  }

  private boolean apply(Unit desired) {
    String name = desired.getMetadata().getName();
    Unit live = units.get(name);
    boolean same =
        live != null
            && CanonicalJson.hash(live.getSpec()).equals(CanonicalJson.hash(desired.getSpec()))
            && UnitObjects.inputsHash(live).equals(UnitObjects.inputsHash(desired))
            && Objects.equals(live.getMetadata().getLabels(), desired.getMetadata().getLabels());
    if (same) {
      return false;
    }
    boolean template =
        live != null
            && !CanonicalJson.hash(live.getSpec().template())
                .equals(CanonicalJson.hash(desired.getSpec().template()));
    if (template) {
      changed.add(name);
    }
    desired.getMetadata().setGeneration(1L);
    desired.getMetadata().setUid(live == null ? null : live.getMetadata().getUid());
    desired.setStatus(recovered(live, template, desired));
    units.put(name, desired);
    return true;
  }

  /**
   * A unit that only got new parameters or labels stays as ready as it was. Its agent may find that
   * the parameters need a restart.
   */
  private static UnitStatus recovered(@Nullable Unit live, boolean podReplaced, Unit desired) {
    ObjectNode status =
        live != null && live.getStatus() != null
            ? (ObjectNode) CanonicalJson.tree(live.getStatus()).deepCopy()
            : JsonNodeFactory.instance.objectNode();
    status.put("observedGeneration", 1);
    if (live == null || podReplaced) {
      status.put("phase", "Ready").put("processState", "running");
      ArrayNode conditions = status.putArray("conditions");
      for (String type : List.of(ConditionTypes.READY, ConditionTypes.UPDATED)) {
        condition(conditions, type, "True", "Forecast");
      }
    }
    if (live != null && !podReplaced && !parameters(live).equals(parameters(desired))) {
      ArrayNode conditions = status.withArray("conditions");
      for (int at = conditions.size() - 1; at >= 0; at--) {
        if (conditions.get(at).path("type").asText().equals(ConditionTypes.CONFIG_APPLIED)) {
          conditions.remove(at);
        }
      }
      condition(conditions, ConditionTypes.CONFIG_APPLIED, "False", Reasons.RESTART_NEEDED);
    }
    return Serialization.unmarshal(status.toString(), UnitStatus.class);
  }

  private static String parameters(Unit unit) {
    return CanonicalJson.hash(unit.getSpec().parameters());
  }

  private static void condition(ArrayNode conditions, String type, String status, String reason) {
    conditions
        .addObject()
        .put("type", type)
        .put("status", status)
        .put("reason", reason)
        .put("message", "")
        .put("lastTransitionTime", LONG_AGO);
  }

  /**
   * Assumes that restarted replicas have caught up, and that a requested switchover is complete.
   */
  private static ObservedSet.Topology recovered(
      ObservedSet.Topology topology, boolean switchedOver) {
    String successor = topology.successor().orElse("");
    return new ObservedSet.Topology(
        topology
            .state()
            .map(state -> new TopologyState(true, "", switchedOver ? successor : state.source())),
        topology.successor().filter(name -> !switchedOver),
        topology.warmingUp());
  }

  private ObservedSet nextView(boolean switchedOver) {
    return new ObservedSet(
        view.set(),
        view.engines(),
        new ArrayList<>(units.values()),
        view.services(),
        view.addOns(),
        view.references(),
        recovered(view.topology(), switchedOver),
        List.of(),
        view.now(),
        view.defaults());
  }
}
