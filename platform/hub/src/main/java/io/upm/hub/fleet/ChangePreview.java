package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Backup;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.operations.plan.FieldChanges;
import io.upm.operations.plan.GitOpsTools;
import io.upm.operations.plan.ObjectRisks;
import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.Verb;
import io.upm.operations.plan.Redaction;
import io.upm.operations.plan.Risk;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The result of a change's dry run. The API server has checked the user's rights and the objects.
 */
public final class ChangePreview {
  /**
   * What one write does to its object.
   *
   * @param before an empty object for a creation, as is {@code after} for a deletion
   */
  public record Effect(ClusterWrite write, JsonNode before, JsonNode after, List<String> warnings) {
    public List<FieldChange> fields() {
      return write.verb() == ClusterWrite.Verb.DELETE
          ? List.of()
          : FieldChanges.between(before, after);
    }

    /** A Secret is not read beforehand, so all of its keys look new. This omits those that stay. */
    private List<FieldChange> writtenFields() {
      if (!write.kind().equals("Secret") || write.verb() != ClusterWrite.Verb.MERGE) {
        return fields();
      }
      Set<String> written =
          FieldChanges.between(HubJson.object(), write.body()).stream()
              .map(field -> field.path().replaceFirst("^stringData\\.", "data."))
              .collect(Collectors.toSet());
      return fields().stream().filter(field -> written.contains(field.path())).toList();
    }
  }

  /**
   * The plans of the objects, and why a part of them is missing.
   *
   * @param complete false if the runtime was asked for the effect on Pods, and gave no plan
   */
  public record Forecast(List<ObjectPlan> objects, List<String> warnings, boolean complete) {
    public Forecast(List<ObjectPlan> objects, List<String> warnings) {
      this(objects, warnings, /* complete= */ true);
    }

    public boolean replacesPods() {
      return hasPods(PlanView.Fate.REPLACED, PlanView.Fate.HELD_BACK, PlanView.Fate.REMOVED);
    }

    private String describeInterruption() {
      if (hasPods(PlanView.Fate.HELD_BACK) && !hasPods(PlanView.Fate.REPLACED)) {
        return "When the change takes effect, Pods may be replaced and a primary may be switched over. Their clients must reconnect.";
      }
      return replacesPods() && !hasPods(PlanView.Fate.REPLACED)
          ? "The clients of each removed Pod are disconnected."
          : "The clients of each replaced Pod must reconnect.";
    }

    private boolean hasPods(PlanView.Fate... fates) {
      return objects.stream()
          .flatMap(object -> object.units().stream())
          .map(PlanView.UnitPlan::fate)
          .anyMatch(Set.of(fates)::contains);
    }
  }

  private final PlannedChange change;
  private final List<Effect> effects;

  private ChangePreview(PlannedChange change, List<Effect> effects) {
    this.change = change;
    this.effects = effects;
  }

  /**
   * Sends all writes as dry runs.
   *
   * @throws ApiProblem if the API server would refuse one of the writes
   */
  public static ChangePreview of(PlannedChange change) {
    var effects = new ArrayList<Effect>();
    for (ClusterWrite write : change.writes()) {
      ClusterWrite.Written written = dryRun(change, write, effects);
      JsonNode before =
          write.verb() == ClusterWrite.Verb.CREATE || write.kind().equals("Secret")
              ? HubJson.object()
              : change.cluster().findJson(write.objectPath()).orElseGet(HubJson::object);
      effects.add(
          new Effect(
              write,
              before,
              write.verb() == ClusterWrite.Verb.DELETE ? HubJson.object() : written.object(),
              written.warnings()));
    }
    change.requirePermissions();
    return new ChangePreview(change, effects);
  }

  /**
   * A dry run deletes nothing, so the creation of a successor finds its name taken. The API server
   * checks that last.
   */
  private static ClusterWrite.Written dryRun(
      PlannedChange change, ClusterWrite write, List<Effect> earlier) {
    try {
      return write.sendTo(change.cluster(), ClusterWrite.Mode.DRY_RUN, change.requestFields());
    } catch (ApiProblem problem) {
      boolean replaces =
          write.verb() == ClusterWrite.Verb.CREATE
              && earlier.stream()
                  .map(Effect::write)
                  .filter(one -> one.verb() == ClusterWrite.Verb.DELETE)
                  .anyMatch(one -> one.objectPath().equals(write.objectPath()));
      if (!replaces || problem.reason() != ApiProblem.Reason.CONFLICT) {
        throw problem;
      }
      return new ClusterWrite.Written(write.body(), List.of());
    }
  }

  public List<Effect> effects() {
    return List.copyOf(effects);
  }

  /** Returns a write's object as the dry run found it; empty if it didn't exist. */
  JsonNode before(ClusterWrite write) {
    return effects.stream()
        .filter(effect -> effect.write().objectPath().equals(write.objectPath()))
        .map(Effect::before)
        .findFirst()
        .orElseGet(HubJson::object);
  }

  /**
   * Returns the UIDs of the existing objects that the change concerns, by their kind and name. A
   * backup or an action doesn't write its UnitSet, but concerns it. Pods come and go.
   *
   * @param path the parameters of the request's path
   */
  public Map<String, String> uids(Map<String, String> path) {
    var objects = new ArrayList<JsonNode>();
    effects.forEach(effect -> objects.add(effect.before()));
    change.sources().forEach(source -> objects.add(UserCluster.toJson(source)));
    if (!path.getOrDefault("name", "").isEmpty()) {
      change
          .cluster()
          .findJson(
              ResourcePath.of(UnitSet.class)
                  .object(path.getOrDefault("project", ""), path.getOrDefault("name", "")))
          .ifPresent(objects::add);
    }
    var uids = new TreeMap<String, String>();
    for (JsonNode object : objects) {
      JsonNode metadata = object.path("metadata");
      if (metadata.has("uid") && !object.path("kind").asText().equals("Pod")) {
        String name =
            ResourcePath.qualifiedName(
                change.cluster().name(),
                metadata.path("namespace").asText(),
                metadata.path("name").asText());
        uids.put(object.path("kind").asText() + " " + name, metadata.path("uid").asText());
      }
    }
    return uids;
  }

  /** Returns the API server's warnings, such as of settings that have no effect. */
  public List<String> warnings() {
    return effects.stream().flatMap(effect -> effect.warnings().stream()).distinct().toList();
  }

  public Optional<String> managedBy() {
    return effects.stream()
        .flatMap(effect -> GitOpsTools.reverting(effect.before(), effect.after()).stream())
        .findFirst();
  }

  /** Returns the created objects as they were requested, and the changed ones as they would be. */
  public String manifest() {
    return manifest(Redaction::inParameters);
  }

  /** Returns the same objects, each after a filter such as a redaction. */
  public String manifest(UnaryOperator<JsonNode> filter) {
    return effects.stream()
        .filter(effect -> !effect.after().isEmpty())
        .map(effect ->
            effect.write().verb() == ClusterWrite.Verb.CREATE
                ? effect.write().body()
                : effect.after())
        .map(ManifestText::authored)
        .map(filter)
        .map(ManifestText::yaml)
        .collect(Collectors.joining("---\n"));
  }

  /** Returns the changed fields as text without secrets, for the audit log. */
  public String diff() {
    // A field with a harmless name may still contain a password, such as in a URL.
    var redaction = new Redaction(List.of());
    var lines = new ArrayList<String>();
    for (Effect effect : effects) {
      ClusterWrite write = effect.write();
      String verb =
          switch (write.verb()) {
            case CREATE -> "create";
            case MERGE, EDIT -> "change";
            case DELETE -> "delete";
          };
      lines.add("%s %s %s".formatted(verb, write.kind(), write.name()));
      for (FieldChange written : effect.writtenFields()) {
        FieldChange field = MaskScripts.inField(write.kind(), written);
        if (!field.before().isEmpty()) {
          lines.add("- %s: %s".formatted(field.path(), redaction.text(field.before())));
        }
        if (!field.after().isEmpty()) {
          lines.add("+ %s: %s".formatted(field.path(), redaction.text(field.after())));
        }
      }
    }
    return String.join("\n", lines);
  }

  /** Returns the plan with the changed fields only. */
  public List<ObjectPlan> outline() {
    return effects.stream().map(this::outline).toList();
  }

  private ObjectPlan outline(Effect effect) {
    ClusterWrite write = effect.write();
    List<FieldChange> fields = effect.writtenFields();
    Verb verb =
        switch (write.verb()) {
          case CREATE -> Verb.CREATE;
          case DELETE -> Verb.DELETE;
          case MERGE, EDIT -> fields.isEmpty() ? Verb.NOTHING : Verb.CHANGE;
        };
    return new ObjectPlan(
        write.kind(),
        write.namespace(),
        write.name(),
        verb,
        verb == Verb.CREATE ? List.of() : fields,
        List.of(),
        notesOf(write),
        List.of(),
        List.of());
  }

  private List<String> notesOf(ClusterWrite write) {
    var notes =
        new ArrayList<>(write.verb() == ClusterWrite.Verb.DELETE ? List.of() : change.notes());
    if (write.hasGeneratedName()) {
      notes.add("Its name is generated when it is created, so it may differ from this one.");
    }
    return notes;
  }

  /**
   * Adds what only the runtime knows, because it needs plugin code: Pods and configuration files.
   */
  public Forecast forecast() {
    var objects = new ArrayList<ObjectPlan>();
    var missing = new ArrayList<String>();
    for (Effect effect : effects) {
      ObjectPlan outline = outline(effect);
      boolean plannable = outline.verb() != Verb.NOTHING && !effect.after().isEmpty();
      if (plannable && outline.kind().equals("UnitSet")) {
        objects.add(
            askRuntime("unitSet", effect.after(), missing).stream()
                .findFirst()
                .map(plan ->
                    new ObjectPlan(
                        outline.kind(),
                        outline.namespace(),
                        outline.name(),
                        outline.verb(),
                        outline.fields(),
                        plan.problems(),
                        plan.notes(),
                        plan.units(),
                        plan.files()))
                .orElseGet(() -> withUnknownEffect(outline)));
      } else {
        objects.add(outline);
        if (plannable && outline.kind().equals("Plugin")) {
          askRuntime("plugin", effect.after(), missing).stream()
              .filter(this::isVisible)
              .forEach(objects::add);
        }
      }
    }
    // A start writes every Unit. One that stays as it is still gets its Pod from the set.
    if (objects.stream().anyMatch(plan -> plan.verb() != Verb.NOTHING)) {
      objects.removeIf(plan -> plan.verb() == Verb.NOTHING && plan.kind().equals("Unit"));
    }
    var warnings = new ArrayList<>(warnings());
    warnings.addAll(missing);
    objects.forEach(plan -> unchangedImageWarning(plan).ifPresent(warnings::add));
    objects.forEach(plan -> warnings.removeAll(plan.notes()));
    return new Forecast(objects, warnings, missing.isEmpty());
  }

  /** Without the note, empty lists of units and files would say that none of them changes. */
  private static ObjectPlan withUnknownEffect(ObjectPlan outline) {
    var notes = new ArrayList<>(outline.notes());
    notes.add("The plan failed, so it is not known which Pods and configuration files change.");
    return new ObjectPlan(
        outline.kind(),
        outline.namespace(),
        outline.name(),
        outline.verb(),
        outline.fields(),
        outline.problems(),
        notes,
        List.of(),
        List.of());
  }

  /** An image that is set without the placeholder for the version hides a new version. */
  static Optional<String> unchangedImageWarning(ObjectPlan plan) {
    boolean keepsAllPods =
        !plan.units().isEmpty()
            && plan.units().stream().allMatch(unit -> unit.fate() == PlanView.Fate.KEPT);
    return plan.fields().stream()
        .filter(field -> keepsAllPods && field.path().equals("spec.version"))
        .findFirst()
        .map(field ->
            "No Pod is replaced, so %s keeps running its current image, although its version will read %s. Set spec.image, or change the chart's imageOverrides."
                .formatted(plan.name(), field.after()));
  }

  private boolean isVisible(ObjectPlan plan) {
    return plan.namespace().isEmpty()
        || change
            .cluster()
            .cluster()
            .reviews()
            .mayView(change.cluster().caller(), plan.namespace());
  }

  private List<ObjectPlan> askRuntime(String field, JsonNode object, List<String> warnings) {
    try (GatewayResponse response =
        change
            .cluster()
            .cluster()
            .gateway()
            .send(GatewayRequest.plan(HubJson.object().set(field, object)))) {
      String answer = response.text();
      if (response.succeeded()) {
        return HubJson.MAPPER.readValue(answer, PlanView.class).objects();
      }
      warnings.add(
          noForecast(
              KubernetesErrors.toProblem(HttpURLConnection.HTTP_NOT_FOUND, answer, Map.of())
                  .detail()));
    } catch (IOException e) {
      warnings.add(noForecast(String.valueOf(e.getMessage())));
    }
    return List.of();
  }

  private static String noForecast(String cause) {
    return "The effect on Pods is not known, because the runtime gave no plan: " + cause;
  }

  /**
   * Returns the risks of the writes, and of what the runtime and the plugin will do because of
   * them.
   */
  public List<Risk> risks(Forecast forecast) {
    var risks = new ArrayList<>(change.risks());
    effects.forEach(effect ->
        risks.addAll(
            ObjectRisks.between(
                effect.write().kind(), effect.write().name(), effect.before(), effect.after())));
    effects.stream()
        .filter(effect -> effect.write().kind().equals("UnitSet"))
        .forEach(effect ->
            ObjectRisks.ofExpiringBackups(
                    effect.before(),
                    effect.after(),
                    () -> change.cluster().list(Backup.class, change.project()),
                    Instant.now())
                .ifPresent(risks::add));
    if (change.mayLoseData()) {
      ObjectRisks.addDataLoss(risks, change.object());
    }
    if (forecast.replacesPods()
        || (!forecast.complete()
            && effects.stream().anyMatch(effect -> !effect.before().isEmpty()))) {
      risks.add(new Risk(Risk.Kind.INTERRUPTS_CLIENTS, forecast.describeInterruption()));
    }
    return risks.stream().distinct().toList();
  }
}
