package io.upm.cli.text;

import static io.upm.cli.support.Printable.field;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.cli.support.Printable;
import io.upm.operations.plan.PlanView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders what a ticket will change, and what it needs before it runs. */
public final class RunPlanText {
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private final StatusText.Options options;
  private final List<String> lines = new ArrayList<>();

  private RunPlanText(StatusText.Options options) {
    this.options = options;
  }

  /** Renders the reply to a dry run. */
  public static String preview(JsonNode preview, StatusText.Options options) {
    var lines =
        new ArrayList<>(List.of(options.style().bold(field(preview.path("plan"), "summary")), ""));
    lines.addAll(plan(preview.path("plan"), options));
    return withNeeds(lines, preview, options);
  }

  /** Renders the dry run of a single change. */
  public static String change(JsonNode change, StatusText.Options options) {
    var text = new RunPlanText(options);
    text.addWrapped("", field(change, "summary"));
    change.path("risks").forEach(risk -> text.addWrapped("Risk: ", field(risk, "message")));
    HubText.strings(change.path("warnings")).forEach(one -> text.addWrapped("Warning: ", one));
    return withNeeds(text.lines, change, options);
  }

  private static String withNeeds(
      List<String> lines, JsonNode preview, StatusText.Options options) {
    List<String> needs =
        preview.has("approval")
            ? needs(preview.path("approval"), options)
            : List.of("It needs no approval.");
    return HubText.join(lines) + "\n" + HubText.join(needs);
  }

  /** Nothing of a plan is truncated, because approvers must be able to read all of it. */
  static List<String> plan(JsonNode plan, StatusText.Options options) {
    var text = new RunPlanText(options);
    text.lines.add("Plan:");
    int number = 1;
    for (JsonNode change : plan.path("changes")) {
      if (number > 1) {
        text.lines.add("");
      }
      text.addChange(number++, change);
    }
    return text.lines;
  }

  static List<String> needs(JsonNode approval, StatusText.Options options) {
    var text = new RunPlanText(options);
    text.lines.add("Needs:");
    approval.path("requirements").forEach(text::addRequirement);
    if (approval.has("nextWindow")) {
      text.lines.add(
          "  The next window opens at %s.".formatted(HubText.time(approval.path("nextWindow"))));
    }
    if (!approval.path("emergencyAllowed").asBoolean()) {
      text.lines.add("  It can't run as an emergency change.");
    }
    HubText.strings(approval.path("warnings")).forEach(one -> text.addWrapped("  Warning: ", one));
    return text.lines;
  }

  private void addChange(int number, JsonNode change) {
    addWrapped("  %d. ".formatted(number), field(change, "summary"));
    String indent = " ".repeat(5);
    lines.add(indent + "Changes %s (%s).".formatted(target(change), field(change, "action")));
    if (change.path("mayLoseData").asBoolean()) {
      lines.add(indent + options.style().bad("It may lose data."));
    }
    if (change.path("replacesPods").asBoolean()) {
      lines.add(indent + "It replaces Pods.");
    }
    change.path("risks").forEach(risk -> addWrapped(indent + "Risk: ", field(risk, "message")));
    HubText.strings(change.path("warnings")).forEach(one -> addWrapped(indent + "Warning: ", one));
    boolean previewed = change.path("previewed").asBoolean();
    if (!previewed) {
      lines.add(indent + "It depends on an earlier step, so only its request is known.");
    }
    if (!field(change, "command").isEmpty()) {
      lines.add(indent + (previewed ? "Command: " : "Request: ") + field(change, "command"));
    }
    addBlock(indent, objects(change.path("plan")));
    // The plan of a new object has no fields, so its manifest is the only description.
    if (options.wide()
        || change.path("plan").isEmpty()
        || change.path("plan").findValuesAsText("verb").contains("CREATE")) {
      addBlock(indent + "| ", Printable.lines(change.path("manifest").asText("")));
    }
  }

  private List<String> objects(JsonNode plans) {
    try {
      var objects = JSON.treeToValue(Printable.tree(plans), PlanView.ObjectPlan[].class);
      return PlanText.render(new PlanView(List.of(objects)), options.style()).lines().toList();
    } catch (JsonProcessingException e) {
      // A newer hub may have values that this tool doesn't know.
      return Printable.lines(plans.toPrettyString());
    }
  }

  private void addRequirement(JsonNode requirement) {
    var needs = new ArrayList<String>();
    if (requirement.path("approvals").asInt() > 0) {
      List<String> approvers = HubText.strings(requirement.path("approvedBy"));
      needs.add(
          approvals(requirement)
              + (approvers.isEmpty()
                  ? ""
                  : " (approved by %s)".formatted(String.join(", ", approvers))));
    }
    if (requirement.has("window")) {
      needs.add("a start in the window " + window(requirement.path("window")));
    }
    addWrapped(
        "  Rule %s: ".formatted(field(requirement, "rule")),
        needs.isEmpty() ? "no approval" : String.join(", and ", needs));
  }

  /** Describes the approvals of a rule or a requirement. */
  static String approvals(JsonNode rule) {
    int count = rule.path("approvals").asInt();
    String group = field(rule, "group");
    return "%d %s from %s"
        .formatted(
            count,
            count == 1 ? "approval" : "approvals",
            group.isEmpty() ? "the project's owners" : "group " + group);
  }

  static String window(JsonNode window) {
    List<String> days = HubText.strings(window.path("days"));
    return "%s %s-%s %s"
        .formatted(
            days.isEmpty() ? "daily" : String.join(",", days),
            field(window, "from"),
            field(window, "to"),
            window.has("timeZone") ? field(window, "timeZone") : "UTC");
  }

  /** Returns {@code CLUSTER/PROJECT/OBJECT}, without the parts that are empty. */
  static String target(JsonNode target) {
    return Stream.of("cluster", "project", "object")
        .map(part -> field(target, part))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("/"));
  }

  private void addBlock(String prefix, List<String> block) {
    if (!block.isEmpty()) {
      lines.add("");
      block.forEach(line -> lines.add(prefix + line));
    }
  }

  private void addWrapped(String indent, String text) {
    lines.addAll(StatusText.wrap(indent, text, HubText.width(options)));
  }
}
