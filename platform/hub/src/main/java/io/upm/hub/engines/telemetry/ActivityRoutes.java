package io.upm.hub.engines.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.operations.activity.ActivityView;
import java.io.IOException;

/** What a unit's engine is doing. The runtime reads it from the agent, so no object is created. */
public record ActivityRoutes(RequestedSet.Finder sets) {
  public void addTo(ClusterRoutes routes) {
    routes.get(ClusterRoutes.UNIT_SET + "/units/{unit}/activity", this::activity);
  }

  private ApiReply activity(ApiCall call) {
    RequestedSet set = sets.of(call);
    String unit = call.path("unit");
    if (!set.hasUnit(unit)) {
      throw ApiProblem.notFound("Unit", unit);
    }
    return ApiReply.ok(
        ActivityView.of(
            unit, askAgent(set, unit, set.maySeeData() ? "tablesWithLiterals" : "tables")));
  }

  /** Returns an object with the engine's running values, which is empty if they can't be read. */
  public static JsonNode runningParameters(RequestedSet set, String unit) {
    return askAgent(set, unit, "parameters").path("parameters");
  }

  private static JsonNode askAgent(RequestedSet set, String unit, String subject) {
    ObjectNode request = HubJson.object();
    request
        .putObject("activity")
        .put("namespace", set.project())
        .put("unit", unit)
        .put("subject", subject);
    try (GatewayResponse response =
        set.cluster().cluster().gateway().send(GatewayRequest.plan(request))) {
      return response.succeeded()
          ? HubJson.MAPPER.readTree(response.text())
          : HubJson.object()
              .put("problem", "the runtime answered with status " + response.status());
    } catch (IOException e) {
      return HubJson.object().put("problem", "the runtime is unreachable");
    }
  }
}
