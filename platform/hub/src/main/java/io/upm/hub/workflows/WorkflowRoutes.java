package io.upm.hub.workflows;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.hub.workflows.definition.Workflow;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import io.upm.hub.workflows.definition.WorkflowParser;
import io.upm.hub.workflows.definition.WorkflowYaml;
import io.upm.operations.plan.Redaction;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Lists workflows for all users, and lets administrators save and delete them. */
record WorkflowRoutes(FleetServices services, WorkflowCatalog catalog, StepRoutes steps) {
  private record StepItem(String name, String kind, String title) {}

  private record WorkflowItem(
      String etag,
      String name,
      String title,
      String description,
      boolean builtIn,
      boolean requestable,
      JsonNode schema,
      List<StepItem> steps,
      String source) {}

  void addTo(ApiRoutes routes) {
    routes.get(
        "/workflows",
        _ -> ApiReply.items(catalog.all().stream().map(WorkflowRoutes::item).toList()));
    routes.put("/workflows/{id}", this::save);
    routes.delete("/workflows/{id}", this::delete);
  }

  private ApiReply save(ApiCall call) {
    String name = changeableName(call);
    // A file may be longer than other texts.
    JsonNode source = call.fields(WorkflowYaml.FIELD).tree().path(WorkflowYaml.FIELD);
    if (!source.isTextual()) {
      throw ApiProblem.invalid(WorkflowYaml.FIELD, "It must be the text of a workflow file.");
    }
    Workflow workflow = WorkflowParser.parse(source.asText(), steps);
    if (!workflow.name().equals(name)) {
      throw ApiProblem.invalid(
          WorkflowYaml.FIELD,
          "The file has the name %1$s. Save it as /workflows/%1$s, or change its name."
              .formatted(workflow.name()));
    }
    var intent =
        AuditTrail.Intent.inHub(
            "workflow.save",
            name,
            "Save the workflow %s.".formatted(name),
            new Redaction(List.of()).text(workflow.source()));
    services.audit().requireVersion(call, versionOf(name, catalog.savedSource(name)), intent);
    if (!call.dryRun()) {
      change(
          call,
          intent,
          () -> catalog.save(workflow, old -> versionOf(name, old).requireMatch(call)));
    }
    return ApiReply.ok(item(workflow));
  }

  private ApiReply delete(ApiCall call) {
    String name = changeableName(call);
    Optional<String> source = catalog.savedSource(name);
    change(
        call,
        AuditTrail.Intent.inHub(
            "workflow.delete",
            name,
            "Delete the workflow %s.".formatted(name),
            new Redaction(List.of())
                .text(source.orElseThrow(() -> ApiProblem.notFound("Workflow", name)))),
        () -> catalog.delete(name, old -> versionOf(name, old).requireMatch(call)));
    return ApiReply.noContent();
  }

  private static ObjectVersion versionOf(String name, Optional<String> source) {
    String subject = "Workflow " + name;
    return source
        .map(text -> ObjectVersion.ofFields(subject, name, Map.of("source", text), "source"))
        .orElseGet(() -> ObjectVersion.absent(subject));
  }

  private String changeableName(ApiCall call) {
    services.fleet().require(call.caller(), HubPermission.MANAGE_APPROVALS);
    String name = call.path("id").strip().toLowerCase(Locale.ROOT);
    if (WorkflowCatalog.BUILT_IN.contains(name)) {
      throw ApiProblem.conflict(
          "The workflow %s is built in, and can't be changed. Save a copy under another name."
              .formatted(name));
    }
    return name;
  }

  private void change(ApiCall call, AuditTrail.Intent intent, Runnable change) {
    var _ =
        services
            .audit()
            .record(
                call.caller(),
                intent,
                () -> {
                  change.run();
                  return true;
                });
    services.feed().publishStoreChange("approvals");
  }

  private static WorkflowItem item(Workflow workflow) {
    return new WorkflowItem(
        versionOf(workflow.name(), Optional.of(workflow.source())).etag(),
        workflow.name(),
        workflow.title(),
        workflow.description(),
        WorkflowCatalog.BUILT_IN.contains(workflow.name()),
        workflow.requestable(),
        workflow.parameters().json(),
        workflow.steps().stream()
            .map(step -> new StepItem(step.name(), step.kind(), step.title()))
            .toList(),
        workflow.source());
  }
}
