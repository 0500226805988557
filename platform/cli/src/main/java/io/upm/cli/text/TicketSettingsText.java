package io.upm.cli.text;

import static io.upm.cli.support.Printable.field;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.support.Printable;
import io.upm.cli.text.Table.Column;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the workflows, approval rules and webhooks. */
public final class TicketSettingsText {
  private static final int MAX_NAMED_EVENTS = 3;

  private TicketSettingsText() {}

  public static String workflows(List<JsonNode> workflows, StatusText.Options options) {
    var table =
        new Table(
            Column.of("NAME"), Column.of("ORIGIN"), Column.flexible("TITLE"), Column.of("NOTES"));
    for (JsonNode workflow : workflows) {
      table.row(
          field(workflow, "name"),
          workflow.path("builtIn").asBoolean() ? "built in" : "custom",
          field(workflow, "title"),
          workflow.path("requestable").asBoolean() ? "" : "only the hub requests it");
    }
    return HubText.join(table.lines(HubText.width(options)));
  }

  /** Renders one workflow with its parameters and steps. */
  public static String workflow(JsonNode workflow, StatusText.Options options) {
    int width = HubText.width(options);
    var lines = new ArrayList<String>();
    lines.add(
        options
            .style()
            .bold("%s: %s".formatted(field(workflow, "name"), field(workflow, "title"))));
    lines.addAll(StatusText.wrap("", field(workflow, "description"), width));
    lines.addAll(List.of("", "Parameters:"));
    addParameters(lines, "", workflow.path("schema"), width);
    lines.addAll(List.of("", "Steps:"));
    int number = 1;
    for (JsonNode step : workflow.path("steps")) {
      lines.add("  %2d. %s".formatted(number++, field(step, "title")));
    }
    if (workflow.path("requestable").asBoolean()) {
      lines.add("");
      lines.add(
          "To request it, run: upm ticket create "
              + field(workflow, "name")
              + HubText.strings(workflow.at("/schema/required")).stream()
                  .filter(name -> !workflow.at("/schema/properties").path(name).has("default"))
                  .map(name ->
                      isSecret(workflow.at("/schema/properties").path(name))
                          ? " --set-file %s=FILE".formatted(name)
                          : " --set %s=VALUE".formatted(name))
                  .collect(Collectors.joining()));
    }
    return HubText.join(lines);
  }

  /** Whether a parameter's value must not be an argument. */
  public static boolean isSecret(JsonNode property) {
    return property.path("format").asText().equals("password");
  }

  private static void addParameters(List<String> lines, String prefix, JsonNode schema, int width) {
    List<String> required = HubText.strings(schema.path("required"));
    schema
        .path("properties")
        .forEachEntry((key, property) -> {
          String name = prefix + Printable.line(key);
          lines.addAll(
              StatusText.wrap(
                  "  %s ".formatted(name),
                  "(%s)".formatted(String.join("; ", facts(property, required.contains(key)))),
                  width));
          String description =
              field(property, property.has("description") ? "description" : "title");
          if (!description.isEmpty()) {
            lines.addAll(StatusText.wrap("      ", description, width));
          }
          addParameters(lines, name + ".", property, width);
        });
  }

  private static List<String> facts(JsonNode property, boolean required) {
    var facts = new ArrayList<String>();
    facts.add(field(property, property.has("format") ? "format" : "type"));
    if (required && !property.has("default")) {
      facts.add("required");
    }
    if (property.has("enum")) {
      facts.add("one of " + String.join(", ", HubText.strings(property.path("enum"))));
    }
    for (String keyword : List.of("minimum", "maximum", "default")) {
      if (property.has(keyword)) {
        facts.add(keyword + " " + Printable.line(HubText.value(property.path(keyword))));
      }
    }
    return facts;
  }

  public static String rules(List<JsonNode> rules, StatusText.Options options) {
    var lines = new ArrayList<String>();
    for (JsonNode rule : rules) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      lines.add(options.style().bold(field(rule, "name")));
      var entries = new LinkedHashMap<String, String>();
      entries.put("Purpose:", field(rule, "description"));
      entries.put("Matches:", conditions(rule));
      entries.put(
          "Needs:",
          rule.path("approvals").asInt() == 0 ? "no approval" : RunPlanText.approvals(rule));
      entries.put("Window:", rule.has("window") ? RunPlanText.window(rule.path("window")) : "");
      entries.put(
          "Emergency:", rule.path("allowEmergency").asBoolean(true) ? "allowed" : "not allowed");
      entries.put("Warning:", String.join(" ", HubText.strings(rule.at("/matches/warnings"))));
      entries.values().removeIf(String::isEmpty);
      entries.forEach((label, text) ->
          lines.addAll(StatusText.wrap("  %-11s".formatted(label), text, HubText.width(options))));
    }
    return HubText.join(lines);
  }

  private static String conditions(JsonNode rule) {
    var conditions = new ArrayList<String>();
    for (String list : List.of("clusters", "projects", "actions")) {
      if (!rule.path(list).isEmpty()) {
        conditions.add(list + " " + String.join(",", HubText.strings(rule.path(list))));
      }
    }
    for (String owner : List.of("cluster", "project")) {
      if (!rule.path(owner + "Labels").isEmpty()) {
        conditions.add(owner + " labels " + HubText.labels(rule.path(owner + "Labels")));
      }
    }
    if (rule.path("mayLoseData").asBoolean()) {
      conditions.add("changes that may lose data");
    }
    if (!rule.path("risks").isEmpty()) {
      conditions.add("the risk " + String.join(" or ", HubText.strings(rule.path("risks"))));
    }
    if (rule.path("replacesPods").asBoolean()) {
      conditions.add("changes that replace Pods");
    }
    if (rule.has("during")) {
      conditions.add("requests during " + RunPlanText.window(rule.path("during")));
    }
    return conditions.isEmpty() ? "all changes" : String.join("; ", conditions);
  }

  public static String webhooks(List<JsonNode> webhooks, StatusText.Options options) {
    var table =
        new Table(
            Column.of("NAME"),
            Column.flexible("RECEIVER"),
            Column.of("SIGNED"),
            Column.of("EVENTS"),
            Column.of("PENDING"),
            Column.of("LAST DELIVERY"));
    var failures = new ArrayList<String>();
    for (JsonNode webhook : webhooks) {
      JsonNode last = webhook.path("lastDelivery");
      boolean failed = !last.path("succeeded").asBoolean(true);
      List<String> events = HubText.strings(webhook.path("events"));
      table.row(
          field(webhook, "name"),
          field(webhook, "origin"),
          webhook.path("signed").asBoolean() ? "yes" : "no",
          describeEvents(events, options),
          field(webhook, "pending"),
          last.has("time")
              ? "%s %s ago"
                  .formatted(
                      failed ? "failed" : "succeeded",
                      HubText.age(last.path("time"), options.now()))
              : "");
      if (failed) {
        failures.addAll(
            StatusText.wrap(
                field(webhook, "name") + ": ", field(last, "message"), HubText.width(options)));
      }
    }
    return HubText.tableWithNotes(table, failures, options);
  }

  private static String describeEvents(List<String> events, StatusText.Options options) {
    if (events.size() > MAX_NAMED_EVENTS && !options.wide()) {
      return events.size() + " types";
    }
    return events.isEmpty() ? "all" : String.join(",", events);
  }
}
