package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangePreview;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.store.StoreKeys;
import io.upm.hub.workflows.definition.Condition;
import io.upm.hub.workflows.definition.FileReferences;
import io.upm.hub.workflows.definition.ParameterSchema;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.hub.workflows.definition.Template;
import io.upm.hub.workflows.definition.Workflow;
import io.upm.hub.workflows.definition.Workflow.Step;
import io.upm.operations.plan.GitOpsTools;
import io.upm.operations.plan.PlanView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the first checks of a workflow and previews its changes, with one user's rights. */
final class RunPlanner {
  /**
   * A plan with what was found while it was made.
   *
   * @param results those of the first checks, by step
   * @param previews by step
   */
  record Planned(RunPlan plan, ObjectNode results, Map<String, Previewed> previews) {
    Map<String, String> uids() {
      var uids = new TreeMap<String, String>();
      previews.values().forEach(previewed -> uids.putAll(previewed.uids()));
      return uids;
    }

    boolean knowsAllPods() {
      return previews.values().stream().allMatch(previewed -> previewed.forecast().complete());
    }
  }

  /**
   * A change after its dry run.
   *
   * @param uids those of the existing objects that it concerns, by their kind and name
   */
  record Previewed(
      StepRoutes.Call call,
      PlannedChange change,
      ChangePreview preview,
      ChangePreview.Forecast forecast,
      Map<String, String> uids,
      RunPlan.Change shown) {}

  private static final Set<String> ACTIONS_THAT_END_PODS =
      Set.of("operation.restart", "operation.hibernate", "unitset.delete", "clone.delete");

  private final StepRoutes routes;
  private final Workflow workflow;
  private final ObjectNode parameters;
  private final Caller caller;
  private final RunSecrets secrets;

  /**
   * @param parameters as {@link ParameterSchema#read} returns them
   */
  RunPlanner(StepRoutes routes, Workflow workflow, ObjectNode parameters, Caller caller) {
    this.routes = routes;
    this.workflow = workflow;
    this.parameters = parameters;
    this.caller = caller;
    this.secrets = new RunSecrets(workflow.parameters(), parameters);
  }

  /**
   * @throws ApiProblem if a check or a dry run fails
   */
  Planned plan() {
    ObjectNode values = HubJson.object().set("parameters", parameters);
    values.putObject("run").put("requester", caller.name());
    ObjectNode results = values.putObject("steps");
    Template.Scope scope = Template.Scope.of(values);
    var lines = new ArrayList<String>();
    lines.add(
        "workflow %s, sha256 %s".formatted(workflow.name(), StoreKeys.digest(workflow.source())));
    var changes = new ArrayList<RunPlan.Change>();
    var previews = new HashMap<String, Previewed>();
    for (Step step : firstChecks()) {
      if (applies(step, scope) && step.action() instanceof Workflow.Check check) {
        results.set(step.name(), check(step, check, values));
      }
    }
    for (Step step : workflow.steps()) {
      if (!(step.action() instanceof Workflow.Apply apply)
          || !(apply.conditional() || applies(step, scope))) {
        continue;
      }
      if (apply.effect().isPresent()) {
        StepRoutes.Call call = routes.resolve(apply.request(), keepingLateReferences(scope));
        changes.add(declared(step, apply.effect().get(), call, scope));
        lines.addAll(PlanDigestText.ofRequest(changes.getLast(), call, secrets));
      } else {
        Previewed previewed = preview(step, routes.resolve(apply.request(), scope));
        previews.put(step.name(), previewed);
        changes.add(previewed.shown());
        lines.addAll(linesOf(previewed));
      }
    }
    if (changes.isEmpty()) {
      throw ApiProblem.invalid("parameters", "With these values, the workflow changes nothing.");
    }
    // A value with a line break must not look like further lines of the plan.
    String text =
        lines.stream()
            .map(line -> secrets.text(line).replaceAll("\\R", "\\\\n"))
            .collect(Collectors.joining("\n"));
    var plan =
        new RunPlan(
            StoreKeys.digest(text),
            text,
            summary(changes, scope),
            confirmation(changes, previews).orElse(null),
            changes);
    return new Planned(plan, results, previews);
  }

  /**
   * Plans one change, and sends its writes as dry runs.
   *
   * @throws ApiProblem if the route or the API server refuses it, or a GitOps tool would revert it
   */
  Previewed preview(Step step, StepRoutes.Call call) {
    PlannedChange change = routes.plan(call, caller);
    ChangePreview preview = ChangePreview.of(change);
    preview
        .managedBy()
        .ifPresent(tool -> {
          throw new ApiProblem(
              ApiProblem.Reason.MANAGED_EXTERNALLY, GitOpsTools.refusal(tool, change.object()));
        });
    ChangePreview.Forecast forecast = preview.forecast();
    String manifest = preview.manifest(secrets::json);
    var shown =
        new RunPlan.Change(
            step.name(),
            change.action(),
            change.cluster().name(),
            change.project(),
            change.object(),
            secrets.text(change.summary()),
            secrets.text(change.command()),
            manifest.isEmpty() ? null : manifest,
            Stream.concat(change.warnings().stream(), forecast.warnings().stream())
                .map(secrets::text)
                .toList(),
            preview.risks(forecast),
            change.mayLoseData(),
            replacesPods(change, forecast),
            /* previewed= */ true,
            forecast.objects().stream().map(this::redacted).toList());
    return new Previewed(
        call, change, preview, forecast, preview.uids(call.pathParameters()), shown);
  }

  private List<Step> firstChecks() {
    return workflow.steps().subList(0, workflow.approvalIndex() - 1);
  }

  private static boolean applies(Step step, Template.Scope scope) {
    return Condition.allHold(step.when(), MissingNode.getInstance(), scope);
  }

  private ObjectNode check(Step step, Workflow.Check check, ObjectNode values) {
    StepReader.Finding finding = new StepReader(routes).read(check.reading(), values, caller);
    finding
        .failure()
        .or(finding::unmet)
        .ifPresent(message -> {
          throw ApiProblem.conflict(secrets.message(message));
        });
    return finding.result(workflow, step);
  }

  private Template.Scope keepingLateReferences(Template.Scope scope) {
    Set<String> early = firstChecks().stream().map(Step::name).collect(Collectors.toSet());
    return expression ->
        Template.pathsOf(expression).stream().anyMatch(path -> FileReferences.isLate(path, early))
            ? TextNode.valueOf("${" + expression.strip() + "}")
            : scope.valueOf(expression);
  }

  private RunPlan.Change declared(
      Step step, Workflow.Effect effect, StepRoutes.Call call, Template.Scope scope) {
    String cluster = call.parameter("cluster");
    routes.requireCluster(cluster, caller);
    String object = call.parameter(call.parameter("name").isEmpty() ? "id" : "name");
    return new RunPlan.Change(
        step.name(),
        Template.requiredText(effect.action(), scope),
        routes.fleet().require(cluster).name(),
        effect.project().isEmpty() ? call.parameter("project") : nameOf(effect.project(), scope),
        effect.object().isEmpty() ? object : nameOf(effect.object(), scope),
        step.title(),
        secrets.text(call.toString()),
        null,
        List.of(),
        /* risks= */ List.of(),
        effect.mayLoseData(),
        effect.replacesPods(),
        /* previewed= */ false,
        List.of());
  }

  private static String nameOf(String template, Template.Scope scope) {
    return Template.requiredText(template, scope).toLowerCase(Locale.ROOT);
  }

  private List<String> linesOf(Previewed previewed) {
    var lines =
        new ArrayList<>(PlanDigestText.ofRequest(previewed.shown(), previewed.call(), secrets));
    previewed.uids().forEach((object, uid) -> lines.add("  %s has UID %s".formatted(object, uid)));
    lines.addAll(
        PlanDigestText.ofWrites(
            previewed.preview().effects(), previewed.change().varyingFields(), secrets));
    lines.addAll(PlanDigestText.ofPods(previewed.forecast()));
    previewed.change().repeated().forEach(object -> lines.add(PlanDigestText.REPEATS + object));
    if (previewed.change().isOnStandby()) {
      lines.add(PlanDigestText.ofStandby(previewed.shown().step()));
    }
    return lines;
  }

  /** An unknown effect counts as a replacement. A new UnitSet has no Pods to replace. */
  private static boolean replacesPods(PlannedChange change, ChangePreview.Forecast forecast) {
    return ACTIONS_THAT_END_PODS.contains(change.action())
        || forecast.replacesPods()
        || change.replacesOtherPods()
        || change.writes().stream()
            .anyMatch(write ->
                write.verb() == ClusterWrite.Verb.DELETE
                    ? write.kind().equals("Pod")
                    : write.verb() != ClusterWrite.Verb.CREATE && !forecast.complete());
  }

  private PlanView.ObjectPlan redacted(PlanView.ObjectPlan plan) {
    return new PlanView.ObjectPlan(
        plan.kind(),
        plan.namespace(),
        plan.name(),
        plan.verb(),
        plan.fields().stream()
            .map(field ->
                new PlanView.FieldChange(
                    field.path(), secrets.value(field.before()), secrets.value(field.after())))
            .toList(),
        plan.problems().stream().map(secrets::text).toList(),
        plan.notes().stream().map(secrets::text).toList(),
        plan.units(),
        plan.files().stream()
            .map(file ->
                new PlanView.FileChange(
                    file.units(), file.file(), file.lines().stream().map(secrets::text).toList()))
            .toList());
  }

  private String summary(List<RunPlan.Change> changes, Template.Scope scope) {
    return secrets.message(
        workflow.summary().isEmpty()
            ? changes.stream().map(RunPlan.Change::summary).collect(Collectors.joining(" "))
            : Template.message(workflow.summary(), scope));
  }

  private static Optional<String> confirmation(
      List<RunPlan.Change> changes, Map<String, Previewed> previews) {
    return changes.stream()
        .map(change ->
            previews.containsKey(change.step())
                ? previews.get(change.step()).change().confirmation()
                : Optional.of(change.object()).filter(_ -> change.mayLoseData()))
        .flatMap(Optional::stream)
        .findFirst();
  }
}
