package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiCall;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A request for a change, as data, so that it can be planned again later.
 *
 * @param path below {@code /api/v1}, escaped, and without a query
 * @param query the parameters that belong to the change, such as {@code deleteVolumes}
 * @param body a missing node if there is none; it may contain passwords
 */
public record ChangeRequest(String method, String path, Map<String, String> query, JsonNode body) {
  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

  /**
   * @param route the path as in {@code openapi.yaml}
   */
  static ChangeRequest of(String method, String route, ApiCall call) {
    var query = new HashMap<>(call.queryParameters());
    List.of("dryRun", "confirm", "reviewed", "reason", "emergency").forEach(query::remove);
    String path =
        PARAMETER
            .matcher(route)
            .replaceAll(
                name -> URLEncoder.encode(call.path(name.group(1)), StandardCharsets.UTF_8));
    return new ChangeRequest(method, path, Map.copyOf(query), call.body());
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
