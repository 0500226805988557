package io.upm.hub.workflows.run;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.Caller;
import io.upm.hub.fleet.ChangePreview;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.workflows.definition.StepRoutes;
import java.util.List;
import java.util.Map;

/**
 * Follows what the operator does about a change that a run has made, and cancels that where the API
 * can.
 *
 * @param step the name of the apply
 */
record ChangeFollower(FleetServices services, StepRoutes routes, Run run, String step) {
  /** Returns {@code Done} once the operator has carried out all writes. */
  RunOutcome checkEffect(Caller caller) {
    WrittenObject.Progress progress = effect().check(caller);
    return switch (progress.state()) {
      case DONE, DEFERRED -> new RunOutcome.Done(progress.message());
      case WAITING, RETRIED -> new RunOutcome.Waiting(progress.message());
      case FAILED_REPEATABLY ->
          isLatestApply()
              ? new RunOutcome.Failed(progress.message() + " A retry starts a new one.", step)
              : new RunOutcome.Failed(progress.message());
      case FAILED, UNKNOWN -> new RunOutcome.Failed(progress.message());
    };
  }

  private boolean isLatestApply() {
    return run.workflow()
        .applyBefore(run.progress().index())
        .filter(apply -> apply.name().equals(step))
        .isPresent();
  }

  List<String> startedCalls() {
    return WrittenObject.allIn(effect().result()).stream()
        .filter(WrittenObject::isStartedCall)
        .map(WrittenObject::name)
        .toList();
  }

  /**
   * Sets {@code spec.cancel} of a call, and returns what the user should know. The route refuses a
   * call that is being cancelled, so this is safe to repeat.
   */
  String cancelCall(String name, Caller caller, RunLease lease) {
    try {
      PlannedChange change =
          routes.plan(
              effect()
                  .call(
                      "DELETE",
                      "/operations/{id}",
                      Map.of("name", effect().text("object"), "id", name),
                      /* query= */ Map.of()),
              caller);
      var intent =
          new AuditTrail.Intent(
              change.action(),
              change.cluster().name(),
              change.project(),
              change.object(),
              change.summary(),
              ChangePreview.of(change).diff());
      lease.confirm();
      return services
          .audit()
          .record(
              caller,
              intent,
              () -> {
                change.writes().forEach(write -> write.sendTo(change.cluster()));
                return "The operation %s was asked to stop.".formatted(name);
              });
    } catch (ApiProblem problem) {
      if (RunTasks.isOutage(problem)) {
        throw problem;
      }
      return problem.detail();
    }
  }

  private ChangeEffect effect() {
    return new ChangeEffect(routes, run.data().results().path(step));
  }
}
