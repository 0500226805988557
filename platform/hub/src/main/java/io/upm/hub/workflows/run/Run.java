package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import io.upm.hub.workflows.definition.Template;
import io.upm.hub.workflows.definition.Workflow;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is stored about a run.
 *
 * @param plan the latest one, which is the one that approvals cover
 * @param cancelledBy empty unless a user has asked to cancel it
 */
record Run(
    Identity identity,
    Workflow workflow,
    RunPlan plan,
    RunProgress progress,
    Data data,
    String cancelledBy) {

  /**
   * @param id unlike the ticket's number, it is unique among all hubs and after a restore
   * @param accountId that of the requester when the run was requested
   */
  record Identity(long ticket, String id, String requester, String accountId) {}

  /**
   * The part that may have passwords, and is stored encrypted.
   *
   * @param results by step
   * @param journal that of the current step, while it has writes to send
   */
  record Data(ObjectNode parameters, ObjectNode results, @Nullable WriteJournal journal) {
    static Data empty() {
      return new Data(HubJson.object(), HubJson.object(), null);
    }

    @Override
    public String toString() {
      return "(hidden)";
    }
  }

  long ticket() {
    return identity.ticket();
  }

  boolean isCancelling() {
    return !cancelledBy.isEmpty();
  }

  Workflow.Step step() {
    return workflow.steps().get(progress.index());
  }

  RunProgress.Step stepProgress() {
    return progress.steps().get(progress.index());
  }

  /** Returns the object that references start at. */
  ObjectNode values() {
    return valuesWith(data.results());
  }

  ObjectNode valuesWith(ObjectNode results) {
    ObjectNode values = HubJson.object();
    values.putObject("run").put("number", ticket()).put("requester", identity.requester());
    values.set("parameters", data.parameters());
    return values.set("steps", results);
  }

  Template.Scope scope() {
    return Template.Scope.of(values());
  }

  RunSecrets secrets() {
    return new RunSecrets(workflow.parameters(), data.parameters());
  }
}
