package io.upm.operations.planner;

import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import io.upm.operations.ViewException;
import io.upm.operations.operation.TopologyEdit;
import io.upm.operations.operation.TopologyProgress;
import io.upm.operations.status.StatusAssembly;
import io.upm.spi.topology.NodeReport;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Plans the operations that change the roles of a topology's units. */
public record TopologyPlanner(ResourceDefinitionContext kind, TopologyProgress progress) {

  /** Returns why a request would have no effect until a pause ends. */
  public Optional<String> pause() {
    return Conditions.find(Fields.conditions(progress.topology()), ConditionTypes.PAUSED)
        .filter(one -> Conditions.TRUE.equals(one.getStatus()))
        .map(one ->
            "%s %s is paused, so the request would have no effect yet (%s)"
                .formatted(
                    kind.getKind(), progress.topology().getMetadata().getName(), one.getMessage()));
  }

  public void requireNotPaused() {
    pause()
        .ifPresent(message -> {
          throw new ViewException(ViewException.Kind.REFUSED, message);
        });
  }

  /**
   * Returns why the plugin performs no switchover, or which data one would lose. The topology
   * reports such data for a moment longer after the user has given them up, and delays the
   * switchover until then.
   *
   * @param set the primary's set, if it is known
   */
  public Optional<String> switchoverObstacle(Optional<UnitSet> set) {
    String primary = Fields.text(Fields.at(progress.topology(), "status", "source"));
    return detail(primary, NodeReport.SWITCHOVER_OBSTACLE)
        .or(() ->
            detail(primary, NodeReport.UNREPLICATED)
                .filter(_ ->
                    set.map(one -> one.getMetadata().getAnnotations().get(Names.ANNOTATION_OMIT))
                        .isEmpty()));
  }

  /** Returns why the plugin can't fence a unit. */
  public Optional<String> fencingObstacle(String unit) {
    return detail(unit, NodeReport.FENCING_OBSTACLE)
        .map(reason -> "%s can't be fenced. %s".formatted(unit, reason));
  }

  private Optional<String> detail(String unit, String name) {
    return Optional.of(
            Fields.text(Fields.at(progress.topology(), "status", "topology", unit, name)))
        .filter(text -> !text.isEmpty());
  }

  /** A switchover to the current primary withdraws a pending one. */
  public OperationPlan switchover(String to, Optional<UnitSet> set) {
    if (progress.isReadySource(to)) {
      return edit(TopologyEdit.switchover(progress.topology(), to));
    }
    requireNotPaused();
    switchoverObstacle(set)
        .ifPresent(message -> {
          throw new ViewException(ViewException.Kind.REFUSED, message);
        });
    OperationPlan plan =
        edit(TopologyEdit.switchover(progress.topology(), to))
            .warn("Writes pause during the switchover, and clients must reconnect.");
    StatusAssembly.pluginWarning(progress.topology()).ifPresent(plan::warn);
    return plan;
  }

  public Optional<String> promotionObstacle() {
    return Optional.of("The primary is healthy. Use a switchover instead.")
        .filter(_ ->
            progress.isReadySource(
                Fields.text(Fields.at(progress.topology(), "status", "source"))));
  }

  public OperationPlan promote(String to, boolean acceptDataLoss) {
    requireNotPaused();
    OperationPlan plan = edit(TopologyEdit.promotion(progress.topology(), to, acceptDataLoss));
    promotionObstacle().ifPresent(message -> plan.refuse(OperationPlan.Reason.STATE, message));
    return acceptDataLoss
        ? plan.losesDataOf(to)
            .warn("Acknowledged writes that %s doesn't have are lost.".formatted(to))
        : plan;
  }

  /** Whether the topology has fencing in its mode. Without a report, it is assumed to. */
  public boolean supportsFencing() {
    Set<String> units =
        Fields.entries(Fields.at(progress.topology(), "status", "topology")).keySet();
    return units.isEmpty() || units.stream().anyMatch(unit -> fencingObstacle(unit).isEmpty());
  }

  public OperationPlan setFenced(String unit, boolean fenced) {
    fencingObstacle(unit)
        .filter(_ -> fenced)
        .ifPresent(message -> {
          throw new ViewException(ViewException.Kind.REFUSED, message);
        });
    OperationPlan plan = edit(TopologyEdit.fencing(progress.topology(), unit, fenced));
    pause().ifPresent(plan::warn);
    if (fenced) {
      var others =
          new HashSet<>(
              Fields.entries(Fields.at(progress.topology(), "status", "topology")).keySet());
      others.removeAll(StatusAssembly.fencedNodes(progress.topology()));
      others.remove(unit);
      plan.warn("%s stops replicating, gets no clients and is never promoted.".formatted(unit))
          .warnIf(
              others.size() < 2,
              "No other replica remains for a failover or for the read-only Service.");
    }
    return plan.alreadyDoneIf(
        StatusAssembly.fencedNodes(progress.topology()).contains(unit) == fenced,
        unit + (fenced ? " is fenced already." : " is not fenced."));
  }

  /** Plans a {@link io.upm.operations.operation.Rebuild#cloneCall}. */
  public static OperationPlan rebuild(GrpcCall clone) {
    String unit = clone.getSpec().targetUnit();
    return new OperationPlan()
        .write(ObjectWrite.create(GrpcCall.class, clone))
        .losesDataOf(unit)
        .warn("%s is stopped during the copy, and its data is replaced.".formatted(unit));
  }

  private OperationPlan edit(TopologyEdit edit) {
    return new OperationPlan()
        .write(ObjectWrite.of(ObjectWrite.Verb.EDIT, kind, progress.topology(), edit.patch()));
  }
}
