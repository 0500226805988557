package io.upm.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The hub's list of clusters. */
record HubClusters(HubClient hub) {
  Optional<JsonNode> find(String name) {
    return hub.list(HubRequest.get("/clusters")).stream()
        .filter(cluster -> cluster.path("name").asText().equalsIgnoreCase(name.strip()))
        .findFirst();
  }

  /**
   * @throws CliException if the hub has no such cluster
   */
  JsonNode require(String name) {
    return find(name)
        .orElseThrow(() ->
            new CliException(
                ExitCodes.NOT_FOUND,
                "the hub has no cluster \"%s\". To list the clusters, run: upm cluster list"
                    .formatted(name)));
  }

  /** Registers a cluster, and returns its join token. */
  JsonNode add(String name, Map<String, String> labels) {
    return hub.send(
        HubRequest.post("/clusters").body(Map.of("name", name, "labels", labels)).atMostOnce());
  }

  JsonNode renewToken(JsonNode cluster) {
    return hub.send(HubRequest.post("/clusters/%s/join-token", nameOf(cluster)).atMostOnce());
  }

  /**
   * Changes some labels, and returns the changed cluster.
   *
   * @param changes {@code KEY=VALUE} sets a label, and {@code KEY-} removes it
   */
  JsonNode label(JsonNode cluster, List<String> changes) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    ObjectNode labels = body.putObject("labels");
    cluster.path("labels").forEachEntry(labels::set);
    for (String change : changes) {
      String text = change.strip();
      if (text.endsWith("-") && !text.contains("=")) {
        labels.remove(text.substring(0, text.length() - 1));
      } else {
        Assignments.flat(List.of(text)).forEach(labels::put);
      }
    }
    return hub.send(HubRequest.patch("/clusters/%s", nameOf(cluster)).body(body).ifMatch(cluster));
  }

  static String nameOf(JsonNode cluster) {
    return Printable.field(cluster, "name");
  }
}
