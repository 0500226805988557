package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.operations.plan.Redaction;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides values in messages from those who may not read the data. An action's error can quote rows,
 * and reaches conditions, Events and workflow runs. So whole replies are filtered. As in a log, a
 * message is kept up to the first place where a value can begin.
 */
public final class MessageLiterals {
  private static final Set<String> MESSAGE_FIELDS =
      Set.of("message", "obstacles", "problem", "reason", "remains", "verified", "warnings");

  private static final Pattern BEFORE_VALUE =
      Pattern.compile(
          """
          # UPM's words before the output of an action, a program or a server.
            \\b(?i:failed|not\\ssucceed(?:ed)?|will\\sretry|exit\\scode|error|answers|refuses|can't\\sbe)\\b[^:]{0,100}:\\s++
          | \\b(?:FATAL|WARNING|NOTICE|DETAIL|HINT|CONTEXT|\\w*Exception):\\s++
          # Opening quotes, except those of a workflow step's title.
          | (?<![\\w)])(?<!^The\\sstep\\s)(?=["'`{«„“]) | (?==\\()
          """,
          Pattern.COMMENTS);

  private MessageLiterals() {}

  /** Returns the part of a message that a viewer may see. */
  public static String mask(String message) {
    Matcher value = BEFORE_VALUE.matcher(message);
    return value.find() ? message.substring(0, value.end()) + Redaction.MASK : message;
  }

  /** Returns a value as JSON, with all of its messages masked. */
  public static JsonNode maskAll(Object value) {
    return maskTree(HubJson.MAPPER.valueToTree(value), "", "", "", (_, _) -> false);
  }

  /** Masks the messages about the projects in which the caller is only a viewer. */
  public static ApiReply filter(ClusterFleet fleet, ApiCall call, ApiReply reply) {
    Object json = reply.json();
    if (json == null) {
      return reply;
    }
    Map<String, String> path = call.pathParameters();
    JsonNode visible =
        maskTree(
            HubJson.MAPPER.valueToTree(json),
            "",
            path.getOrDefault("cluster", ""),
            path.getOrDefault("project", ""),
            (cluster, project) ->
                project.isEmpty()
                    || fleet.all().stream()
                        .anyMatch(one ->
                            one.name().equalsIgnoreCase(cluster)
                                && one.reviews().maySeeData(call.caller(), project)));
    return new ApiReply(reply.status(), reply.headers(), visible, null);
  }

  /** An item of a list names its own project, or has a UnitSet that does. */
  private static JsonNode maskTree(
      JsonNode node,
      String field,
      String cluster,
      String project,
      BiPredicate<String, String> maySeeData) {
    if (node instanceof ObjectNode object) {
      JsonNode place = node.path("unitSet").isObject() ? node.path("unitSet") : node;
      boolean hasPlace = place.path("cluster").isTextual() && place.path("project").isTextual();
      String ownCluster = hasPlace ? place.path("cluster").asText() : cluster;
      String ownProject = hasPlace ? place.path("project").asText() : project;
      for (Map.Entry<String, JsonNode> child : object.properties()) {
        child.setValue(
            maskTree(child.getValue(), child.getKey(), ownCluster, ownProject, maySeeData));
      }
    } else if (node instanceof ArrayNode array) {
      for (int index = 0; index < array.size(); index++) {
        array.set(index, maskTree(array.get(index), field, cluster, project, maySeeData));
      }
    } else if (node.isTextual() && MESSAGE_FIELDS.contains(field)) {
      String masked = mask(node.asText());
      if (!masked.equals(node.asText()) && !maySeeData.test(cluster, project)) {
        return TextNode.valueOf(masked);
      }
    }
    return node;
  }
}
