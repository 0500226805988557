package io.upm.cli.text;

import static io.upm.cli.support.Printable.field;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.text.Table.Column;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;

/** Renders the hub's clusters and join tokens. */
public final class ClusterText {
  private ClusterText() {}

  /** Renders the table, followed by what is wrong with each cluster that is not connected. */
  public static String list(JsonNode clusters, StatusText.Options options) {
    var table =
        new Table(
            Column.of("NAME"),
            Column.of("STATE"),
            Column.of("SINCE"),
            Column.of("DATABASES"),
            Column.of("LINK"),
            Column.flexible("LABELS"));
    var problems = new ArrayList<String>();
    for (JsonNode cluster : clusters.path("items")) {
      table.row(
          field(cluster, "name"),
          state(cluster),
          hasJoined(cluster) ? HubText.age(cluster.path("since"), options.now()) : "",
          field(cluster, "unitSets"),
          cluster.path("local").asBoolean() ? "none needed" : field(cluster, "linkVersion"),
          HubText.labels(cluster.path("labels")));
      problem(cluster, options.now())
          .ifPresent(text ->
              problems.addAll(
                  StatusText.wrap(field(cluster, "name") + ": ", text, HubText.width(options))));
    }
    return HubText.tableWithNotes(table, problems, options);
  }

  public static String joinToken(JsonNode token) {
    return """
    Join token for cluster %s:

        %s

    It works once, until %s, and is not shown again.
    Run this command with that cluster's kubeconfig. It asks for the token.

        %s
    """
        .formatted(
            field(token, "cluster"),
            field(token, "token"),
            HubText.time(token.path("expires")),
            field(token, "command"));
  }

  private static boolean hasJoined(JsonNode cluster) {
    return cluster.path("joined").asBoolean(true);
  }

  private static String state(JsonNode cluster) {
    if (cluster.path("reachable").asBoolean()) {
      return "Connected";
    }
    return hasJoined(cluster) ? "Unreachable" : "Not joined";
  }

  private static Optional<String> problem(JsonNode cluster, Instant now) {
    if (cluster.path("reachable").asBoolean()) {
      return Optional.empty();
    }
    if (hasJoined(cluster)) {
      return Optional.of(field(cluster, "message")).filter(message -> !message.isEmpty());
    }
    JsonNode expires = cluster.path("tokenExpires");
    return Optional.of(
        "%s For a new one, run: upm cluster token %s"
            .formatted(
                HubText.instant(expires).filter(now::isBefore).isPresent()
                    ? "Its join token is valid until %s.".formatted(HubText.time(expires))
                    : "Its join token has expired.",
                field(cluster, "name")));
  }
}
