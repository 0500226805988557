package io.upm.hub.engines.backup;

import io.upm.api.Recovery;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.planner.InspectionPlanner;
import io.upm.operations.planner.RecoveryPlanner;
import io.upm.spi.capability.Accident;
import java.time.Instant;
import java.util.Optional;

/** Moves an inspected recovery forward or loads its data, as {@code upm recovery} does. */
record InspectionChange(RequestedSet set, Recovery recovery) {
  PlannedChange plan(ApiCall call) {
    RequestFields fields = call.fields("until", "load", "inspected", AccidentItem.FIELD);
    Optional<Accident> accident = AccidentItem.read(fields);
    boolean loads = fields.flag("load").orElse(false);
    var planner = new InspectionPlanner(recovery, Instant.now());
    fields.text("inspected").ifPresent(planner::requireShown);
    Optional<InspectionPlanner.Target> target =
        accident.isPresent() || (loads && !fields.has("until"))
            ? accident.map(planner::before)
            : Optional.of(
                KubernetesErrors.forField(
                    "until", () -> planner.atTime(fields.requiredText("until"))));
    RecoveryPlanner.Planned planned =
        loads ? planner.load(target) : planner.move(target.orElseThrow());
    // The requester has described the accident, so an approver must also see what takes effect.
    String position =
        accident.map(one -> " Its target in the logs is %s.".formatted(one.target())).orElse("");
    return set.change(RecoveryRoutes.RESTORE_ACTION)
        .following(planned.plan())
        .takingTime()
        .describe(
            planned.steps().getFirst() + position,
            ShellCommand.upm("recovery", recovery.getMetadata().getName())
                .option("--before", accident.map(Accident::transaction))
                .option("--until", fields.text("until"))
                .flag("--load", loads)
                .in(set.project()))
        .explain(planned.steps().subList(1, planned.steps().size()));
  }
}
