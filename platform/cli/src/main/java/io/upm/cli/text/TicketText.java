package io.upm.cli.text;

import static io.upm.cli.support.Printable.field;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.support.Printable;
import io.upm.cli.text.Table.Column;
import io.upm.operations.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders tickets and their runs. What users have written is always marked or on one line. */
public final class TicketText {
  private final JsonNode ticket;
  private final StatusText.Options options;
  private final List<String> lines = new ArrayList<>();

  private TicketText(JsonNode ticket, StatusText.Options options) {
    this.ticket = ticket;
    this.options = options;
  }

  public static String list(JsonNode page, StatusText.Options options) {
    var table =
        new Table(
            Column.of("TICKET"),
            Column.of("STATE"),
            Column.of("REQUESTER"),
            Column.of("AGE"),
            Column.flexible("TARGET"),
            Column.flexible("TITLE"),
            Column.of("NOTES"));
    for (JsonNode ticket : page.path("items")) {
      table.row(
          field(ticket, "number"),
          state(ticket),
          field(ticket, "requester"),
          HubText.age(ticket.path("created"), options.now()),
          targets(ticket),
          field(ticket, "title"),
          notes(ticket));
    }
    return HubText.join(table.lines(HubText.width(options)));
  }

  /** Renders everything about a ticket, and what the caller can do next. */
  public static String show(JsonNode ticket, StatusText.Options options) {
    var text = new TicketText(ticket, options);
    text.addRequest();
    text.addRun();
    text.addHistory();
    text.addSection(nextCommands(ticket));
    return HubText.join(text.lines);
  }

  /** Renders what a user reads before a decision. */
  public static String forDecision(JsonNode ticket, StatusText.Options options) {
    var text = new TicketText(ticket, options);
    text.addRequest();
    text.addHistory();
    return HubText.join(text.lines);
  }

  /** Renders the state and the steps, as at the end of a wait. */
  public static String progress(JsonNode ticket, StatusText.Options options) {
    var text = new TicketText(ticket, options);
    text.lines.add(stateSentence(ticket));
    text.addRun();
    text.addSection(nextCommands(ticket));
    return HubText.join(text.lines);
  }

  /** Returns a line such as "Ticket 7 is running.", followed by the hub's message. */
  public static String stateSentence(JsonNode ticket) {
    String state =
        switch (ticket.path("state").asText()) {
          case "failed", "expired" -> "has " + state(ticket);
          case "rejected", "cancelled" -> "was " + state(ticket);
          default -> "is " + state(ticket);
        };
    return "Ticket %s %s. %s"
        .formatted(field(ticket, "number"), state, field(ticket, "message"))
        .strip();
  }

  /** Says which rules still lack approvals. */
  public static String missingApprovals(JsonNode ticket) {
    String rules =
        ticket
            .at("/approval/requirements")
            .valueStream()
            .filter(rule -> rule.path("approvedBy").size() < rule.path("approvals").asInt())
            .map(rule ->
                "Rule %s has %d of %s."
                    .formatted(
                        field(rule, "rule"),
                        rule.path("approvedBy").size(),
                        RunPlanText.approvals(rule)))
            .collect(Collectors.joining(" "));
    return rules.isEmpty() ? "It has all approvals that it needs." : rules;
  }

  /** Says what a run is waiting for, and since when. It changes only if the run does. */
  public static String awaited(JsonNode ticket) {
    List<JsonNode> steps = ticket.at("/run/steps").valueStream().toList();
    for (int i = 0; i < steps.size(); i++) {
      JsonNode step = steps.get(i);
      if (step.path("state").asText().equals("running")) {
        String message = field(step, "message");
        return "step %d of %d, %s, since %s. %s"
            .formatted(
                i + 1,
                steps.size(),
                field(step, "title"),
                HubText.time(step.path("started")),
                message)
            .strip();
      }
    }
    return stateSentence(ticket);
  }

  private void addRequest() {
    lines.add(
        options
            .style()
            .bold("Ticket %s: %s".formatted(field(ticket, "number"), field(ticket, "title"))));
    lines.add("");
    addField("State", "%s. %s".formatted(state(ticket), field(ticket, "message")));
    addField(
        "Requested",
        "by %s at %s".formatted(field(ticket, "requester"), HubText.time(ticket.path("created"))));
    if (ticket.path("emergency").asBoolean()) {
      addField(
          "Emergency",
          ticket.path("awaitsReview").asBoolean() ? "yes, and it awaits a review" : "yes");
    }
    addField("Reason", field(ticket, "reason"));
    addField("Workflow", field(ticket, "workflow"));
    addField(
        "Parameters",
        ticket
            .at("/run/parameters")
            .propertyStream()
            .map(one -> Printable.line(one.getKey() + "=" + HubText.value(one.getValue())))
            .collect(Collectors.joining(" ")));
    addField("Not before", HubText.time(ticket.path("notBefore")));
    addField("Expires", HubText.time(ticket.path("expires")));
    addField("Digest", field(ticket.path("plan"), "digest"));
    addSection(RunPlanText.plan(ticket.path("plan"), options));
    addSection(
        "The plan has changed:",
        Printable.lines(ticket.path("planDiff").asText("")).stream()
            .map(line ->
                line.startsWith("+") ? options.style().good(line) : options.style().bad(line))
            .toList());
    if (ticket.has("approval")) {
      addSection(RunPlanText.needs(ticket.path("approval"), options));
    }
  }

  private void addRun() {
    JsonNode run = ticket.path("run");
    List<JsonNode> steps = run.path("steps").valueStream().toList();
    var table = new Table(Column.of("STEP"), Column.of("STATE"), Column.of("TIME"));
    steps.forEach(step -> table.row(field(step, "title"), field(step, "state"), timing(step)));
    List<String> rows = table.lines(Integer.MAX_VALUE);
    var section = new ArrayList<>(rows.subList(0, 1));
    for (int i = 0; i < steps.size(); i++) {
      section.add(rows.get(i + 1));
      String message = field(steps.get(i), "message");
      if (!message.isEmpty()) {
        section.addAll(wrap("  ", message));
      }
    }
    int attempt = run.path("attempt").asInt();
    addSection(attempt > 1 ? "Steps (attempt %d):".formatted(attempt) : "Steps:", section);
    addSection(
        "What remains:",
        HubText.strings(run.path("remains")).stream()
            .flatMap(text -> wrap("- ", text).stream())
            .toList());
  }

  private String timing(JsonNode step) {
    Optional<Instant> started = HubText.instant(step.path("started"));
    if (started.isEmpty() || step.path("state").asText().equals("skipped")) {
      return "";
    }
    Optional<Instant> ended = HubText.instant(step.path("ended"));
    String duration =
        DurationText.format(Duration.between(started.get(), ended.orElse(options.now())));
    if (ended.isPresent()) {
      return duration;
    }
    String deadline = HubText.time(step.path("deadline"));
    return "%s, since %s%s"
        .formatted(
            duration,
            HubText.time(step.path("started")),
            deadline.isEmpty() ? "" : ", times out at " + deadline);
  }

  private void addHistory() {
    var section = new ArrayList<String>();
    for (JsonNode event : ticket.path("history")) {
      String via = field(event, "via");
      section.add(
          "%s  %s%s%s"
              .formatted(
                  HubText.time(event.path("time")),
                  words(field(event, "type")),
                  event.has("user") ? " by " + field(event, "user") : "",
                  via.startsWith("token") ? " (%s)".formatted(via) : ""));
      for (String line : Printable.lines(event.path("text").asText(""))) {
        StatusText.wrap("", line, HubText.width(options) - 6)
            .forEach(part -> section.add("  > " + part));
      }
    }
    addSection("History:", section);
  }

  private static List<String> nextCommands(JsonNode ticket) {
    String number = field(ticket, "number");
    var commands = new ArrayList<String>();
    if (!ticket.path("canDecide").asBoolean() && ticket.path("awaitsReview").asBoolean()) {
      commands.add("An approver must review it: upm ticket review " + number);
    } else if (!ticket.path("canDecide").asBoolean()) {
      Optional.of(field(ticket, "whyNotDecide"))
          .filter(why -> !why.isEmpty())
          .ifPresent(commands::add);
    } else if (ticket.path("awaitsReview").asBoolean()) {
      commands.add("To review it, run: upm ticket review " + number);
    } else {
      commands.add("To approve it, run: upm ticket approve " + number);
      commands.add("To reject it, run: upm ticket reject %s --comment TEXT".formatted(number));
    }
    if (ticket.path("canRetry").asBoolean()) {
      commands.add("To continue at the failed step, run: upm ticket retry " + number);
    }
    return commands;
  }

  private static String state(JsonNode ticket) {
    return ticket.at("/run/cancelling").asBoolean()
            && ticket.path("state").asText().equals("running")
        ? "being cancelled"
        : words(field(ticket, "state"));
  }

  private static String words(String camelCase) {
    return camelCase.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
  }

  private static String targets(JsonNode ticket) {
    return ticket
        .path("targets")
        .valueStream()
        .map(RunPlanText::target)
        .distinct()
        .collect(Collectors.joining(","));
  }

  private static String notes(JsonNode ticket) {
    var notes = new ArrayList<String>();
    if (ticket.path("awaitsReview").asBoolean()) {
      notes.add("awaits review");
    } else if (ticket.path("emergency").asBoolean()) {
      notes.add("emergency");
    }
    if (ticket.path("mayLoseData").asBoolean()) {
      notes.add("may lose data");
    }
    if (ticket.path("canDecide").asBoolean()) {
      notes.add("you can decide");
    }
    return String.join(", ", notes);
  }

  private void addField(String name, String value) {
    if (!value.isEmpty()) {
      lines.addAll(StatusText.wrap("  %-12s".formatted(name + ":"), value, HubText.width(options)));
    }
  }

  private List<String> wrap(String indent, String text) {
    return StatusText.wrap(indent, text, HubText.width(options) - 2);
  }

  private void addSection(String heading, List<String> entries) {
    if (!entries.isEmpty()) {
      addSection(List.of(heading));
      entries.forEach(entry -> lines.add("  " + entry));
    }
  }

  private void addSection(List<String> section) {
    if (!section.isEmpty()) {
      lines.add("");
      lines.addAll(section);
    }
  }
}
