package io.upm.hub.workflows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangeRequest;

/**
 * What a user asks a workflow to do.
 *
 * @param parameters they may contain passwords
 */
public record RunRequest(String workflow, ObjectNode parameters, Caller requester) {
  /** The workflow that makes one change of the REST API. */
  public static final String CHANGE = "change-database";

  public static RunRequest ofChange(ChangeRequest change, Caller requester) {
    ObjectNode parameters =
        HubJson.object().put("method", change.method()).put("path", change.path());
    change.query().forEach(parameters.putObject("query")::put);
    if (!change.body().isMissingNode()) {
      parameters.set("body", change.body());
    }
    return new RunRequest(CHANGE, parameters, requester);
  }

  @Override
  public String toString() {
    return "%s by %s".formatted(workflow, requester.name());
  }
}
