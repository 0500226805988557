package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kinds of named objects that govern tickets. Each is listed, saved and deleted alike. */
enum TicketSetting {
  WORKFLOW("Workflow", "/workflows", "workflows"),
  RULE("Approval rule", "/approval-rules", "rules"),
  WEBHOOK("Webhook", "/webhooks", "webhooks");

  private final String label;
  private final String path;
  private final String command;

  TicketSetting(String label, String path, String command) {
    this.label = label;
    this.path = path;
    this.command = command;
  }

  String label() {
    return label;
  }

  List<JsonNode> list(HubClient hub) {
    return hub.list(HubRequest.get(path));
  }

  /**
   * @throws CliException if there is no such object
   */
  JsonNode require(HubClient hub, String name) {
    return find(list(hub), name).orElseThrow(() -> notFound(name));
  }

  static Optional<JsonNode> find(List<JsonNode> all, String name) {
    return all.stream()
        .filter(item -> item.path("name").asText().equalsIgnoreCase(name.strip()))
        .findFirst();
  }

  CliException notFound(String name) {
    return new CliException(
        ExitCodes.NOT_FOUND,
        "the hub has no %s \"%s\". To list them, run: upm ticket %s"
            .formatted(label.toLowerCase(Locale.ROOT), name, command));
  }

  HubRequest save(String name, Object body) {
    return HubRequest.put(path + "/%s", name).body(body);
  }

  HubRequest delete(String name) {
    return HubRequest.delete(path + "/%s", name);
  }
}
