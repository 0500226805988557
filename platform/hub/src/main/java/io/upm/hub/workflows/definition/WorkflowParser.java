package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import io.upm.hub.workflows.definition.Workflow.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and checks a workflow file. Whatever the file says, the result has the plan, the approval
 * and the window after its first checks, and before everything else. It does no I/O.
 */
public final class WorkflowParser {
  static final int MAX_SOURCE_LENGTH = 65_536;

  private static final int MAX_STEPS = 50;
  private static final int MAX_TITLE_LENGTH = 200;
  private static final Duration DEFAULT_TIMEOUT = Duration.ofHours(1);
  private static final List<String> KINDS =
      List.of("check", "plan", "approve", "waitUntil", "apply", "await", "notify");
  private static final List<String> METHODS = List.of("POST", "PUT", "PATCH", "DELETE");
  private static final List<Step> GATE =
      List.of(
          new Step("plan", "Plan", List.of(), "", "", new Workflow.Plan()),
          new Step("approve", "Approval", List.of(), "", "", new Workflow.Approve()),
          new Step("window", "Maintenance window", List.of(), "", "", new Workflow.Window()));

  /** Knows the routes that steps may call. */
  @FunctionalInterface
  public interface Routes {
    /** For built-in files and those of stored runs. Their whole path may be a reference. */
    Routes UNCHECKED = (_, _) -> true;

    boolean has(String method, String path);
  }

  private final Routes routes;
  private final List<Step> steps = new ArrayList<>();
  private final FileReferences references;

  /** How many steps of {@link #GATE} the result has so far. */
  private int gateSteps;

  private WorkflowParser(Routes routes, ParameterSchema parameters) {
    this.routes = routes;
    this.references = new FileReferences(parameters.names());
  }

  /**
   * @throws ApiProblem with the line and the field of the first error
   */
  public static Workflow parse(String source, Routes routes) {
    if (source.length() > MAX_SOURCE_LENGTH) {
      throw ApiProblem.invalid(
          WorkflowYaml.FIELD, "Use at most %d characters.".formatted(MAX_SOURCE_LENGTH));
    }
    return WorkflowYaml.read(
        source,
        tree -> {
          RequestFields file =
              RequestFields.of(tree, "")
                  .only(
                      "name",
                      "title",
                      "description",
                      "summary",
                      "requestable",
                      "parameters",
                      "steps");
          String name = name(file);
          String title = title(file);
          ParameterSchema parameters = ParameterSchema.parse(file);
          var parser = new WorkflowParser(routes, parameters);
          List<Step> steps = parser.steps(file);
          parser.references.requireEarly(file, "summary");
          return new Workflow(
              name,
              title,
              file.text("description").orElse(""),
              file.text("summary").orElse(""),
              file.flag("requestable").orElse(true),
              parameters,
              steps,
              source);
        });
  }

  private List<Step> steps(RequestFields file) {
    List<RequestFields> items = file.objects("steps");
    if (items.size() > MAX_STEPS) {
      throw ApiProblem.invalid("steps", "Use at most %d steps.".formatted(MAX_STEPS));
    }
    List<String> names = items.stream().map(WorkflowParser::name).toList();
    for (int index = 0; index < items.size(); index++) {
      RequestFields item = items.get(index);
      if (names.indexOf(names.get(index)) < index) {
        throw ApiProblem.notAllowed(
            item.path("name"), names.get(index), "a name that no other step has");
      }
      add(item, names, names.subList(index + 1, names.size()));
    }
    if (steps.stream().noneMatch(step -> step.action() instanceof Workflow.Apply)) {
      throw ApiProblem.invalid("steps", "A workflow needs a step of the kind apply.");
    }
    return List.copyOf(steps);
  }

  private void add(RequestFields item, List<String> allNames, List<String> laterNames) {
    String kind = item.choice("kind", KINDS).orElseThrow(() -> item.missing("kind"));
    int position = positionInGate(item, kind);
    if (gateSteps > 0 || !kind.equals("check")) {
      completeGateUpTo(position, allNames);
    }
    boolean isGate = position < GATE.size();
    if (isGate && item.has("when")) {
      throw ApiProblem.invalid(
          item.path("when"), "The plan, the first approval and the window can't be skipped.");
    }
    references.check(item, "when");
    Workflow.Action action = action(item, kind);
    references.add(name(item), action, /* early= */ gateSteps == 0);
    references.check(item, "remains");
    steps.add(
        new Step(
            name(item),
            isGate && !item.has("title") ? GATE.get(position).title() : title(item),
            new ConditionParser(/* reads= */ false).parse(item, "when"),
            item.text("remains").orElse(""),
            item.choice("remainsUntil", laterNames).orElse(""),
            action));
    gateSteps += isGate ? 1 : 0;
  }

  /** Returns the size of the gate for a step that is not a part of it. */
  private int positionInGate(RequestFields item, String kind) {
    boolean isWindow = kind.equals("waitUntil") && !item.has("time") && !item.has("duration");
    int position = isWindow ? 2 : List.of("plan", "approve").indexOf(kind);
    if (position >= gateSteps) {
      return position;
    }
    if (kind.equals("plan") || (kind.equals("approve") && lastApply().isEmpty())) {
      throw ApiProblem.invalid(
          item.path("kind"),
          "The order is: checks, plan, approve, the window, and then all other steps. A further"
              + " approve comes after an apply.");
    }
    return GATE.size();
  }

  private void completeGateUpTo(int position, List<String> names) {
    for (; gateSteps < position; gateSteps++) {
      Step step = GATE.get(gateSteps);
      String name =
          Stream.iterate(step.name(), previous -> "hub-" + previous)
              .filter(candidate -> !names.contains(candidate))
              .findFirst()
              .orElseThrow();
      steps.add(new Step(name, step.title(), List.of(), "", "", step.action()));
    }
  }

  private Workflow.Action action(RequestFields item, String kind) {
    return switch (kind) {
      case "check" ->
          new Workflow.Check(
              reading(only(item, "get", "query", "select", "require", "failIf"), "require"));
      case "apply" -> apply(only(item, "method", "path", "query", "body", "effect"));
      case "await" -> await(item);
      case "waitUntil" -> waitUntil(only(item, "time", "duration"));
      case "notify" -> {
        references.check(only(item, "message"), "message");
        yield new Workflow.Notify(item.requiredText("message"));
      }
      default -> {
        only(item);
        yield kind.equals("plan") ? new Workflow.Plan() : new Workflow.Approve();
      }
    };
  }

  private Workflow.Action waitUntil(RequestFields item) {
    if (item.has("time") && item.has("duration")) {
      throw ApiProblem.invalid(item.path("duration"), "Use either time or duration.");
    }
    if (item.has("duration")) {
      return new Workflow.Pause(
          "", Durations.parse(item.path("duration"), item.requiredText("duration")));
    }
    if (!item.has("time")) {
      return new Workflow.Window();
    }
    references.check(item, "time");
    String time = item.requiredText("time");
    if (!Template.hasReference(time)) {
      var _ = item.time("time");
    }
    return new Workflow.Pause(time, Duration.ZERO);
  }

  private Workflow.Action apply(RequestFields item) {
    String method =
        routes.equals(Routes.UNCHECKED) && Template.hasReference(item.requiredText("method"))
            ? item.requiredText("method")
            : item.choice("method", METHODS).orElseThrow(() -> item.missing("method"));
    Workflow.Request request = request(item, method, "path");
    boolean conditional = references.hasLate(item, "when");
    if (!item.has("effect")) {
      references.requireEarly(item, "path", "query", "body");
      return new Workflow.Apply(request, Optional.empty(), conditional);
    }
    RequestFields effect =
        item.object("effect").only("action", "project", "object", "mayLoseData", "replacesPods");
    references.requireEarly(effect, "action", "project", "object");
    references.requireEarlyTarget(item.path("path"), request.path());
    return new Workflow.Apply(
        request,
        Optional.of(
            new Workflow.Effect(
                effect.requiredText("action"),
                effect.text("project").orElse(""),
                effect.text("object").orElse(""),
                effect.flag("mayLoseData").orElse(false),
                effect.flag("replacesPods").orElse(false))),
        conditional);
  }

  private Workflow.Action await(RequestFields item) {
    Duration timeout =
        item.text("timeout")
            .map(text -> Durations.parse(item.path("timeout"), text))
            .orElse(DEFAULT_TIMEOUT);
    if (item.has("effectOf")) {
      only(item, "effectOf", "timeout");
      return new Workflow.AwaitEffect(earlierApply(item, "effectOf", applies()), timeout);
    }
    only(item, "get", "query", "select", "until", "failIf", "progress", "timeout", "redo");
    item.requiredText("get");
    if (item.objects("until").isEmpty()) {
      throw item.missing("until");
    }
    references.checkWithValue(item, "progress");
    return new Workflow.Await(
        reading(item, "until"),
        item.text("progress").orElse(""),
        timeout,
        item.has("redo") ? earlierApply(item, "redo", lastApply().stream().toList()) : "");
  }

  private static String earlierApply(RequestFields item, String field, List<String> allowed) {
    if (allowed.isEmpty()) {
      throw ApiProblem.invalid(
          item.path(field), "No step of the kind apply comes before this one.");
    }
    return item.choice(field, allowed).orElseThrow(() -> item.missing(field));
  }

  private Workflow.Reading reading(RequestFields item, String requiredField) {
    boolean reads = item.has("get");
    if (!reads && (item.has("select") || (!item.has(requiredField) && !item.has("failIf")))) {
      throw item.missing("get");
    }
    references.check(item, "select");
    references.checkWithValue(item, requiredField, "failIf");
    var conditions = new ConditionParser(reads);
    Optional<Workflow.Selection> selection = Optional.empty();
    if (item.has("select")) {
      RequestFields select = item.object("select").only("from", "where");
      selection =
          Optional.of(
              new Workflow.Selection(
                  ConditionParser.pointer(select, "from"), conditions.parse(select, "where")));
    }
    return new Workflow.Reading(
        reads ? Optional.of(request(item, "GET", "get")) : Optional.empty(),
        selection,
        conditions.parse(item, requiredField),
        conditions.parse(item, "failIf"));
  }

  private Workflow.Request request(RequestFields item, String method, String pathField) {
    references.check(item, pathField, "query", "body");
    String path = item.requiredText(pathField).replaceFirst("^/api/v1(?=/)", "");
    if (!routes.has(method, path)) {
      throw ApiProblem.invalid(
          item.path(pathField),
          ("A step can't call %s %s. Use a route of the REST API that %s a cluster, with references"
                  + " only for its parameters, and put a query in the field query.")
              .formatted(method, path, method.equals("GET") ? "reads" : "changes"));
    }
    return new Workflow.Request(method, path, objectOf(item, "query"), objectOf(item, "body"));
  }

  private static JsonNode objectOf(RequestFields item, String field) {
    JsonNode value = item.tree().path(field);
    if (value.isTextual() && Template.hasReference(value.asText())) {
      return value;
    }
    return item.has(field) ? item.object(field).tree() : MissingNode.getInstance();
  }

  private List<String> applies() {
    return steps.stream()
        .filter(step -> step.action() instanceof Workflow.Apply)
        .map(Step::name)
        .toList();
  }

  private Optional<String> lastApply() {
    return applies().reversed().stream().findFirst();
  }

  private static RequestFields only(RequestFields item, String... fieldsOfKind) {
    return item.only(
        Stream.concat(
                Stream.of("name", "kind", "title", "when", "remains", "remainsUntil"),
                Arrays.stream(fieldsOfKind))
            .toArray(String[]::new));
  }

  private static String name(RequestFields fields) {
    String name = fields.requiredText("name");
    if (!name.matches("[a-z]([-a-z0-9]{0,38}[a-z0-9])?")) {
      throw ApiProblem.notAllowed(
          fields.path("name"),
          name,
          "at most 40 lower-case letters, digits and dashes, starting with a letter");
    }
    return name;
  }

  private static String title(RequestFields fields) {
    String title = fields.requiredText("title");
    if (title.length() > MAX_TITLE_LENGTH || Template.hasReference(title)) {
      throw ApiProblem.notAllowed(
          fields.path("title"),
          title,
          "at most %d characters, without references".formatted(MAX_TITLE_LENGTH));
    }
    return title;
  }
}
