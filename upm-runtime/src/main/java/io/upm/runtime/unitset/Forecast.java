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
import io.upm.runtime.kube.Canonical;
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
 * each changed unit becomes ready. It uses the reconciler's own decisions. Pure.
 */
public final class Forecast {
  /** More rounds for each unit than any change takes. */
  private static final int ROUNDS = 4;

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
    int rounds = ROUNDS * (view.set().getSpec().units() + units.size() + 1);
    for (int round = 0; round < rounds && carryOut(decision); round++) {
      view = now(decision.handingOver().isPresent());
      decision = DecideUnitSet.decide(view);
    }
    return new Outcome(
        first.problems(),
        first.standstill(),
        List.copyOf(units.values()),
        List.copyOf(changed),
        List.copyOf(removed),
        decision.roll().left(),
        decision.roll().waitingFor(),
        decision.refusal(),
        decision.services(),
        first.surplusServices());
  }

  /** Applies a decision to the simulated units, and returns whether anything changed. */
  private boolean carryOut(SetDecision decision) {
    boolean moved = false;
    for (Unit wanted : decision.units()) {
      moved |= apply(wanted);
    }
    if (decision.removed().isPresent()) {
      String name = decision.removed().get().getMetadata().getName();
      units.remove(name);
      removed.add(name);
      moved = true;
    }
    return moved || decision.handingOver().isPresent();
  }

  private boolean apply(Unit wanted) {
    String name = wanted.getMetadata().getName();
    Unit live = units.get(name);
    boolean same =
        live != null
            && Canonical.hash(live.getSpec()).equals(Canonical.hash(wanted.getSpec()))
            && UnitObjects.inputs(live).equals(UnitObjects.inputs(wanted))
            && Objects.equals(live.getMetadata().getLabels(), wanted.getMetadata().getLabels());
    if (same) {
      return false;
    }
    boolean template =
        live != null
            && !Canonical.hash(live.getSpec().template())
                .equals(Canonical.hash(wanted.getSpec().template()));
    if (template) {
      changed.add(name);
    }
    wanted.getMetadata().setGeneration(1L);
    wanted.getMetadata().setUid(live == null ? null : live.getMetadata().getUid());
    wanted.setStatus(wellAgain(live, template, wanted));
    units.put(name, wanted);
    return true;
  }

  /**
   * A unit that only got new parameters or labels stays as ready as it was. Its agent may find that
   * the parameters need a restart.
   */
  private static UnitStatus wellAgain(@Nullable Unit live, boolean anew, Unit wanted) {
    ObjectNode status =
        live != null && live.getStatus() != null
            ? (ObjectNode) Canonical.tree(live.getStatus()).deepCopy()
            : JsonNodeFactory.instance.objectNode();
    status.put("observedGeneration", 1);
    if (live == null || anew) {
      status.put("phase", "Ready").put("processState", "running");
      ArrayNode conditions = status.putArray("conditions");
      for (String type : List.of(ConditionTypes.READY, ConditionTypes.UPDATED)) {
        condition(conditions, type, "True", "Forecast");
      }
    }
    if (live != null && !anew && !parameters(live).equals(parameters(wanted))) {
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
    return Canonical.hash(unit.getSpec().parameters());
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
  private static ObservedSet.Topology wellAgain(ObservedSet.Topology topology, boolean handedOver) {
    String successor = topology.successor().orElse("");
    return new ObservedSet.Topology(
        topology
            .state()
            .map(state -> new TopologyState(true, "", handedOver ? successor : state.source())),
        topology.successor().filter(name -> !handedOver),
        topology.warmingUp());
  }

  private ObservedSet now(boolean handedOver) {
    return new ObservedSet(
        view.set(),
        view.engines(),
        new ArrayList<>(units.values()),
        view.services(),
        view.addOns(),
        view.references(),
        wellAgain(view.topology(), handedOver),
        view.now());
  }
}
