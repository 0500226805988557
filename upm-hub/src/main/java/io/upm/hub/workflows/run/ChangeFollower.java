package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangePreview;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.UserCluster;
import io.upm.hub.workflows.definition.StepRoutes;
import java.util.HashMap;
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
    List<WrittenObject> written = WrittenObject.allIn(result());
    if (written.isEmpty()) {
      return new RunOutcome.Done("Nothing was changed.");
    }
    routes.requireCluster(text("cluster"), caller);
    var cluster = new UserCluster(services.fleet().require(text("cluster")), caller);
    // A set that has failed comes first, since its databases and users would wait for ever.
    RunOutcome outcome =
        written.stream().anyMatch(WrittenObject::rollsOut)
            ? checkRollout(written, caller)
            : new RunOutcome.Done("The change has taken effect.");
    if (!(outcome instanceof RunOutcome.Done)) {
      return outcome;
    }
    for (WrittenObject object : written) {
      WrittenObject.Progress progress =
          object.isReadBack()
              ? object.progress(cluster.findJson(object.path()).orElseGet(HubJson::object))
              : WrittenObject.Progress.DONE;
      if (progress.state() != WrittenObject.State.DONE) {
        return unfinished(progress);
      }
    }
    return outcome;
  }

  private RunOutcome unfinished(WrittenObject.Progress progress) {
    boolean isLatestApply =
        run.workflow()
            .applyBefore(run.progress().index())
            .filter(apply -> apply.name().equals(step))
            .isPresent();
    if (progress.state() == WrittenObject.State.WAITING) {
      return new RunOutcome.Waiting(progress.message());
    }
    return progress.state() == WrittenObject.State.FAILED_REPEATABLY && isLatestApply
        ? new RunOutcome.Failed(progress.message() + " A retry starts a new one.", step)
        : new RunOutcome.Failed(progress.message());
  }

  /** The change of a proxy is written to its database's UnitSet. */
  private RunOutcome checkRollout(List<WrittenObject> written, Caller caller) {
    String set =
        written.stream()
            .filter(object -> object.kind().equals("UnitSet"))
            .map(WrittenObject::name)
            .findFirst()
            .orElse(text("object"));
    JsonNode rollout = routes.read(call("GET", "/rollout", Map.of("name", set)), caller);
    String message = rollout.path("message").asText();
    if (rollout.path("failed").asBoolean()) {
      return new RunOutcome.Failed(message);
    }
    return rollout.path("done").asBoolean()
        ? new RunOutcome.Done(message)
        : new RunOutcome.Waiting(message);
  }

  List<String> startedCalls() {
    return WrittenObject.allIn(result()).stream()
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
              call("DELETE", "/operations/{id}", Map.of("name", text("object"), "id", name)),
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

  private StepRoutes.Call call(String method, String belowSet, Map<String, String> parameters) {
    var all = new HashMap<>(parameters);
    all.putAll(Map.of("cluster", text("cluster"), "project", text("project")));
    return new StepRoutes.Call(
        method, ClusterRoutes.UNIT_SET + belowSet, all, Map.of(), MissingNode.getInstance());
  }

  private String text(String field) {
    return result().path(field).asText();
  }

  private JsonNode result() {
    return run.data().results().path(step);
  }
}
