package io.upm.acceptance.standby;

import io.upm.api.GrpcCallStatus;
import io.upm.records.standby.RuntimePoll;
import io.upm.runtime.topology.standby.DecideSource;
import io.upm.runtime.topology.standby.DecideStandby;
import io.upm.runtime.topology.standby.LateUnits;
import io.upm.runtime.topology.standby.StandbyMemory;
import io.upm.runtime.topology.standby.StandbyNode;
import io.upm.runtime.topology.standby.StandbyReport;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyReport;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reconciles one set's topology. It connects the product's decisions as StandbyObserver does. */
final class ModelRuntime {
  private final ModelSet set;
  private final Map<String, ModelCall> calls = new HashMap<>();
  private LateUnits lateUnits = LateUnits.NONE;

  StandbyMemory state = new StandbyMemory(Memory.EMPTY);
  TopologyReport report = new TopologyReport(List.of(), /* ready= */ false, /* message= */ "");
  Optional<TopologyCondition> condition = Optional.empty();
  Decision decision = new Decision.Nothing();
  List<StandbyNode> polled = List.of();

  /** The annotation of {@code upm promote --accept-data-loss}, which only a refusal removes. */
  Optional<Long> forcedEpoch = Optional.empty();

  ModelRuntime(ModelSet set) {
    this.set = set;
  }

  void reconcile() {
    if (set.cluster.isRuntimeDown()) {
      lateUnits = LateUnits.NONE;
      return;
    }
    var manager = new ModelManager(set, state.memory());
    decision =
        state.isStandby()
            ? decideAsStandby()
            : DecideSource.handover(state, demotion()).orElseGet(() -> amend(manager));
    set.world.noteChange(
        set + " reports", reason() + (report.ready() ? "" : ", not ready. " + report.message()));
    switch (decision) {
      case Decision.Remember(Memory memory, String reason) -> {
        set.world.time.note("%s decides: %s", set, reason);
        StandbyMemory before = state;
        state = new StandbyMemory(memory);
        set.onDecision(before);
      }
      case Decision.Perform(Step step) -> manager.perform(step);
      case Decision.Call call -> start(call);
      case Decision.WaitFor wait -> set.world.noteChange(set + " waits until", wait.predicate());
      case Decision.Nothing _ -> {}
    }
  }

  String reason() {
    return condition.map(TopologyCondition::reason).orElse("no condition");
  }

  private Decision decideAsStandby() {
    Instant now = set.cluster.now();
    var poll =
        new RuntimePoll(report.ready(), forcedEpoch, /* primaryEpoch= */ 0, state.handover());
    var readings = new LinkedHashMap<String, Reading<StandbyNode>>();
    for (ModelUnit unit : set.units) {
      readings.put(
          unit.name(),
          unit.health().isPresent()
              ? Reading.of(poll(unit, poll), now)
              : Reading.unknown(now, "It is down."));
    }
    polled = readings.values().stream().flatMap(reading -> reading.value().stream()).toList();
    var standby = new DecideStandby(ModelSet.NAMESPACE, state, polled, now);
    forcedEpoch = forcedEpoch.filter(_ -> !standby.isPromotionRefused());
    var status = new StandbyReport(standby, readings, ModelSet.NAME);
    report = status.report();
    condition = polled.isEmpty() ? condition : Optional.of(status.condition());
    return standby.decide();
  }

  private Decision amend(ModelManager manager) {
    Instant now = set.cluster.now();
    List<Node> nodes =
        set.units.stream()
            .map(unit ->
                new Node(
                    new Endpoint(unit.name(), unit.name(), 1), /* managed= */ true, unit.health()))
            .toList();
    polled =
        StandbyNode.fromFacts(nodes).stream()
            .map(unit ->
                unit.hasMissedPromotion(state)
                    ? poll(set.unit(unit.name()), RuntimePoll.promotedAt(state.epoch()))
                    : unit)
            .toList();
    lateUnits = lateUnits.update(state, polled, now);
    report = manager.report();
    var source = new DecideSource(state, nodes, report, now);
    condition = source.condition();
    Decision planned = manager.decide();
    Decision next = source.decide(lateUnits.delay(planned, now).orElse(planned), demotion());
    return source
        .primaryToConfirm(next)
        .map(primary -> poll(set.unit(primary), RuntimePoll.promotedAt(state.epoch())))
        .map(answer -> source.confirm(next, Optional.of(answer), Set.of()))
        .orElse(next);
  }

  private static StandbyNode poll(ModelUnit unit, RuntimePoll poll) {
    return new StandbyNode(unit.name(), unit.pod.orElseThrow().poll(poll));
  }

  private Optional<GrpcCallStatus> demotion() {
    return state.isDemoting() ? statusOf(DecideSource.demotion(state)) : Optional.empty();
  }

  /** A call that has failed is retried, and one that has succeeded is not repeated. */
  private void start(Decision.Call call) {
    if (statusOf(call).filter(one -> one.phase() != GrpcCallStatus.Phase.FAILED).isEmpty()) {
      set.unit(call.node()).pod.ifPresent(pod -> calls.put(nameOf(call), pod.call(call.action())));
    }
  }

  private Optional<GrpcCallStatus> statusOf(Decision.Call call) {
    return Optional.ofNullable(calls.get(nameOf(call))).map(ModelCall::status);
  }

  private String nameOf(Decision.Call call) {
    return call.node() + "-" + call.purpose() + "-" + state.memory().epoch();
  }
}
