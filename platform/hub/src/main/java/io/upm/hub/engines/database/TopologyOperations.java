package io.upm.hub.engines.database;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.Rebuild;
import io.upm.operations.operation.StandbyObservation;
import io.upm.operations.operation.TopologyFinder.Found;
import io.upm.operations.operation.TopologyProgress;
import io.upm.operations.planner.ForcedPromotionPlanner;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.TopologyPlanner;
import io.upm.operations.status.StatusAssembly;
import io.upm.spi.action.ActionDescriptor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The operations that change roles: switchover, promotion, fencing and rebuilding. */
final class TopologyOperations {
  private final RequestedSet set;
  private final GenericKubernetesResource topology;
  private final EngineSpec.Topology kind;
  private final TopologyProgress progress;
  private final TopologyPlanner planner;
  private final List<String> nodes;
  private final List<String> replicas;
  private final Optional<String> topologyObstacle;

  private TopologyOperations(
      RequestedSet set,
      Snapshot snapshot,
      GenericKubernetesResource topology,
      EngineSpec.Topology kind) {
    this.set = set;
    this.topology = topology;
    this.kind = kind;
    this.progress = TopologyProgress.of(topology, snapshot);
    this.nodes = List.copyOf(Fields.entries(Fields.at(topology, "status", "topology")).keySet());
    this.replicas = nodes.stream().filter(node -> !node.equals(primary(topology))).toList();
    String[] api = topology.getApiVersion().split("/", 2);
    ResourceDefinitionContext type =
        new ResourceDefinitionContext.Builder()
            .withGroup(api[0])
            .withVersion(api[1])
            .withKind(kind.kind())
            .withPlural(kind.plural())
            .build();
    this.planner = new TopologyPlanner(type, progress);
    var standby = new StandbyObservation(set.set(), Optional.of(new Found(type, topology)));
    this.topologyObstacle =
        planner
            .pause()
            .or(() -> set.isStandby() ? Optional.of(standbyObstacle(standby)) : Optional.empty());
  }

  private static String standbyObstacle(StandbyObservation standby) {
    return standby.role().isOrBecomesDetached()
        ? "The set is being detached from its source, and has no primary yet."
        : "The set is a standby of another, so it has no primary. To make it the primary, request the workflow switch-over-to-standby. If its source is lost, use upm promote. "
            + new ForcedPromotionPlanner(standby, Optional.empty()).fencingWarning();
  }

  /**
   * If several topologies name the set's units, the one with a primary counts, because the others
   * only follow it.
   */
  static List<SetOperation> of(RequestedSet set, Snapshot snapshot) {
    return snapshot.topologies().stream()
        .sorted(Comparator.comparing(topology -> primary(topology).isEmpty()))
        .flatMap(topology ->
            set.engine().stream()
                .flatMap(engine -> engine.topologies().stream())
                .filter(kind -> kind.kind().equals(topology.getKind()))
                .map(kind -> new TopologyOperations(set, snapshot, topology, kind)))
        .findFirst()
        .map(TopologyOperations::all)
        .orElse(List.of());
  }

  private List<SetOperation> all() {
    var operations = new ArrayList<SetOperation>();
    if (kind.switchover()) {
      operations.add(switchover());
    }
    if (kind.promotion()) {
      operations.add(promotion());
    }
    List<String> fenced = StatusAssembly.fencedNodes(topology);
    if (kind.fencing() && planner.supportsFencing()) {
      operations.add(fence(replicas.stream().filter(node -> !fenced.contains(node)).toList()));
    }
    // A unit may have been fenced before its topology lost that operation.
    if (kind.fencing() && (planner.supportsFencing() || !fenced.isEmpty())) {
      operations.add(
          fencing(
              "unfence", fenced, "Puts a fenced replica back into service.", "No unit is fenced."));
    }
    if (set.requireEngine().actions().stream()
        .anyMatch(action -> action.name().equals(ActionDescriptor.CLONE))) {
      operations.add(rebuild());
    }
    return operations;
  }

  private SetOperation switchover() {
    Optional<String> obstacle =
        topologyObstacle
            .or(() -> planner.switchoverObstacle(Optional.of(set.set())))
            .or(() -> SetOperation.refusalOf(progress::bestSwitchoverTarget));
    OperationForm form =
        new OperationForm()
            .choice(
                "to",
                replicas,
                "The new primary. Defaults to the ready replica with the smallest lag.")
            .withDefault(
                obstacle.isEmpty()
                    ? Optional.of(progress.bestSwitchoverTarget())
                    : Optional.empty());
    return operation(
        "switchover",
        "Makes a replica the primary. No data is lost.",
        /* mayLoseData= */ false,
        form,
        obstacle,
        fields -> {
          String to = fields.choice("to", replicas).orElseGet(progress::bestSwitchoverTarget);
          return edit("switchover", planner.switchover(to, Optional.of(set.set())))
              .awaiting(newPrimary(to))
              .describe(
                  "Switch the primary of %s over from %s to %s."
                      .formatted(set.name(), primary(topology), to),
                  ShellCommand.upm("switchover", name(), "--to", to).in(set.project()));
        });
  }

  private SetOperation promotion() {
    OperationForm form =
        new OperationForm()
            .choice("to", nodes, "The new primary.")
            .required()
            .flag("acceptDataLoss", "Promotes the unit even if it may lack acknowledged writes.");
    Optional<String> obstacle =
        topologyObstacle
            .or(planner::promotionObstacle)
            .or(() -> SetOperation.when(nodes.isEmpty(), "The topology has no units yet."));
    return operation(
        "promote",
        "Promotes a unit while the primary is unavailable and UPM can't fail over safely.",
        /* mayLoseData= */ true,
        form,
        obstacle,
        fields -> {
          String to = fields.choice("to", nodes).orElseThrow(() -> fields.missing("to"));
          boolean acceptDataLoss = fields.flag("acceptDataLoss").orElse(false);
          return edit("promote", planner.promote(to, acceptDataLoss))
              .awaiting(newPrimary(to))
              .describe(
                  "Promote %s to the primary of %s.".formatted(to, set.name()),
                  ShellCommand.upm("promote", name(), "--to", to)
                      .flag("--accept-data-loss", acceptDataLoss)
                      .in(set.project()));
        });
  }

  private SetOperation fence(List<String> unfenced) {
    return fencing(
        "fence",
        unfenced.stream().filter(unit -> planner.fencingObstacle(unit).isEmpty()).toList(),
        "Takes a replica out of service: it gets no clients, doesn't replicate and is never promoted.",
        unfenced.stream()
            .findFirst()
            .flatMap(planner::fencingObstacle)
            .orElse(
                replicas.isEmpty()
                    ? "There is no replica to fence."
                    : "Each replica is fenced already."));
  }

  private SetOperation fencing(
      String id, List<String> candidates, String description, String withoutCandidates) {
    boolean isolated = id.equals("fence");
    return operation(
        id,
        description,
        /* mayLoseData= */ false,
        new OperationForm().choice("unit", candidates, "The replica.").required(),
        SetOperation.when(candidates.isEmpty(), withoutCandidates),
        fields -> {
          String unit = fields.choice("unit", candidates).orElseThrow(() -> fields.missing("unit"));
          return edit(id, planner.setFenced(unit, isolated))
              .awaiting(isolated ? Map.of("fenced", unit) : Map.of())
              .describe(
                  "%s %s.".formatted(isolated ? "Fence" : "Unfence", unit),
                  ShellCommand.upm(id, unit).in(set.project()));
        });
  }

  private SetOperation rebuild() {
    OperationForm form =
        new OperationForm()
            .choice("unit", replicas, "The replica whose data is replaced.")
            .required()
            .choice(
                "from",
                nodes,
                "The unit to copy from. Defaults to a ready replica, or else the primary.");
    return operation(
        "rebuild",
        "Re-clones a replica from another unit.",
        /* mayLoseData= */ true,
        form,
        SetOperation.when(replicas.isEmpty(), "There is no replica to rebuild."),
        fields -> {
          String unit = fields.choice("unit", replicas).orElseThrow(() -> fields.missing("unit"));
          Optional<String> from =
              fields.choice("from", nodes.stream().filter(node -> !node.equals(unit)).toList());
          GrpcCall call = Rebuild.cloneCall(progress, set.spec().type(), unit, from.orElse(""));
          return edit("rebuild", TopologyPlanner.rebuild(call))
              .describe(
                  "Rebuild %s from %s."
                      .formatted(
                          unit,
                          call.getSpec().parameterTree().path(ActionDescriptor.DONOR).asText()),
                  ShellCommand.upm("rebuild", unit).option("--from", from).in(set.project()));
        });
  }

  private static SetOperation operation(
      String id,
      String description,
      boolean mayLoseData,
      OperationForm form,
      Optional<String> obstacle,
      Function<RequestFields, PlannedChange> planner) {
    return new SetOperation(
        id,
        SetOperation.Group.TOPOLOGY,
        HubPermission.OPERATE,
        description,
        mayLoseData,
        form,
        obstacle,
        planner);
  }

  private PlannedChange edit(String id, OperationPlan plan) {
    return set.change("operation." + id).takingTime().following(plan);
  }

  private String name() {
    return topology.getMetadata().getName();
  }

  private Map<String, String> newPrimary(String unit) {
    return Map.of(
        "primary",
        unit,
        "epoch",
        String.valueOf(
            Objects.requireNonNullElse(Fields.number(Fields.at(topology, "status", "epoch")), 0L)));
  }

  private static String primary(GenericKubernetesResource topology) {
    return Fields.text(Fields.at(topology, "status", "source"));
  }
}
