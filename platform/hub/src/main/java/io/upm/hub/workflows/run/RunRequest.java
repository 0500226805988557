package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangeRequest;
import io.upm.hub.workflows.definition.WorkflowCatalog;

/**
 * What a user asks a workflow to do.
 *
 * @param parameters they may contain passwords
 */
public record RunRequest(String workflow, ObjectNode parameters, Caller requester) {

  public static RunRequest ofChange(ChangeRequest change, Caller requester) {
    ObjectNode parameters =
        HubJson.object().put("method", change.method()).put("path", change.path());
    change.query().forEach(parameters.putObject("query")::put);
    if (!change.body().isMissingNode()) {
      parameters.set("body", change.body());
    }
    return new RunRequest(WorkflowCatalog.CHANGE, parameters, requester);
  }

  @Override
  public String toString() {
    return "%s by %s".formatted(workflow, requester.name());
  }
}
