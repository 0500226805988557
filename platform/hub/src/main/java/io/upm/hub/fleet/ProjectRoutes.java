package io.upm.hub.fleet;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Clone;
import io.upm.api.Names;
import io.upm.api.Project;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.RequestFields;
import io.upm.link.FeedItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The projects. Each is a namespace that has a Project object or UnitSets. */
public record ProjectRoutes(ClusterFleet fleet) {
  /** The hub may not read namespaces. The runtime checks those of Projects. */
  private static final String UNCHECKED_NAMESPACE =
      "Namespace %1$s has no Project, so its Pod Security level is unknown. Without a level, whoever may create a UnitSet there can mount the node's directories. Create project %1$s to have it checked. To set a level, run: kubectl label namespace %1$s pod-security.kubernetes.io/enforce=baseline";

  private record ProjectItem(
      String etag,
      String cluster,
      String name,
      boolean declared,
      @JsonProperty("protected") boolean isProtected,
      boolean limitEmergencies,
      Map<String, String> labels,
      boolean ready,
      @Nullable String message,
      long unitSets,
      List<HubPermission> permissions) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(
        "/projects",
        call ->
            ApiReply.items(
                ClusterFleet.inParallel(
                        fleet.selected(call), cluster -> list(cluster, call.caller()))
                    .stream()
                    .flatMap(List::stream)
                    .toList()));
    routes.post(ClusterRoutes.CLUSTER + "/projects", this::create);
    routes.patch(ClusterRoutes.PROJECT, this::change);
    routes.delete(ClusterRoutes.PROJECT, this::delete);
  }

  private static List<ProjectItem> list(FleetCluster cluster, Caller caller) {
    return ClusterFleet.inParallel(
        cluster.reviews().projectsWith(caller, HubPermission.VIEW, cluster.projectNames()),
        name -> {
          FeedItem.ProjectSummary project = cluster.projects().get(name);
          Map<String, String> labels = project == null ? Map.of() : project.labels();
          return new ProjectItem(
              versionOf(name, labels).etag(),
              cluster.name(),
              name,
              project != null,
              ProjectLabels.isProtected(labels),
              ProjectLabels.limitsEmergencies(labels),
              ProjectLabels.ofUsers(labels),
              project == null || project.ready(),
              project == null
                  ? UNCHECKED_NAMESPACE.formatted(name)
                  : project.message().isEmpty() ? null : project.message(),
              cluster.countSetsIn(name),
              cluster.reviews().permissions(caller, HubPermission.Scope.PROJECT, name));
        });
  }

  /** A Project has only labels, and its namespace outlasts it, so the name identifies it. */
  private static ObjectVersion versionOf(String name, Map<String, String> labels) {
    ObjectNode state =
        HubJson.object()
            .put("protected", ProjectLabels.isProtected(labels))
            .put("limitEmergencies", ProjectLabels.limitsEmergencies(labels))
            .set("labels", HubJson.MAPPER.valueToTree(ProjectLabels.ofUsers(labels)));
    return ObjectVersion.of("Project " + name, name, state, () -> state);
  }

  private PlannedChange create(ApiCall call) {
    String name = ResourcePath.newName(call.fields("name"), "name", Names.MAX_NAME_LENGTH);
    ObjectNode manifest = ResourcePath.of(Project.class).manifest("", name);
    manifest.putObject("spec");
    UserCluster cluster = fleet.of(call);
    var change = new PlannedChange(cluster, "project.create", "", name);
    List<String> roles = RoleBindingRoutes.describeRolesIn(cluster, name);
    if (!roles.isEmpty()) {
      change.warn(
          "Namespace %s exists already, and keeps these roles: %s. Revoke those that are not meant for the new project."
              .formatted(name, String.join(", ", roles)));
    }
    describeSharedClones(cluster, name).ifPresent(change::warn);
    return change
        .describe("Create project %s.".formatted(name), ShellCommand.applyManifest())
        .explain(
            List.of(
                "Its namespace is created. If that exists already, the project adopts it with its databases, backups and roles."))
        .write(ClusterWrite.create(Project.class, manifest))
        .blame("", "name")
        .takingTime();
  }

  /** A clone allows projects by their names, and so also a later one with such a name. */
  private static Optional<String> describeSharedClones(UserCluster cluster, String project) {
    Set<String> withClones =
        cluster.cluster().sets().entrySet().stream()
            .filter(set -> set.getValue().cloned())
            .map(set -> FleetCluster.namespaceOf(set.getKey()))
            .collect(Collectors.toSet());
    return cluster
        .cluster()
        .reviews()
        .projectsWith(cluster.caller(), HubPermission.VIEW, withClones)
        .stream()
        .flatMap(other -> cluster.list(Clone.class, other).stream())
        .filter(clone -> clone.getSpec().allowedNamespaces().contains(project))
        .map(clone -> clone.getMetadata().getNamespace() + "/" + clone.getMetadata().getName())
        .sorted()
        .reduce((first, next) -> first + ", " + next)
        .map(clones ->
            "Any project with the name %s may copy these clones: %s. To end that, stop sharing them with that name."
                .formatted(project, clones));
  }

  private PlannedChange change(ApiCall call) {
    RequestFields fields = call.fields("protected", "limitEmergencies", "labels");
    UserCluster cluster = fleet.of(call);
    String name = call.path("project");
    Optional<Project> project = cluster.find(Project.class, "", name);
    if (project.isEmpty() && !cluster.cluster().projectNames().contains(name)) {
      throw ApiProblem.notFound("Project", name);
    }
    Map<String, String> before = project.map(one -> one.getMetadata().getLabels()).orElse(Map.of());
    Map<String, String> after = changedLabels(before, fields);

    ObjectNode patch = HubJson.object();
    ObjectNode labels = patch.withObject("/metadata/labels");
    before.keySet().stream().filter(key -> !after.containsKey(key)).forEach(labels::putNull);
    after.forEach((key, value) -> {
      if (!value.equals(before.get(key))) {
        labels.put(key, value);
      }
    });
    var change =
        new PlannedChange(cluster, "project.change", name, name)
            .blame("metadata.labels", "labels")
            .editing(
                EditedObject.ofLabels(project.orElseGet(Project::new), versionOf(name, before)));
    if (ProjectLabels.isProtected(after) && !ProjectLabels.isProtected(before)) {
      change.warn(
          "Each change in %s then needs the approval of another owner. So does removing this protection."
              .formatted(name));
    }
    if (ProjectLabels.limitsEmergencies(after) && !ProjectLabels.limitsEmergencies(before)) {
      change.warn("No emergency change may then lose data, reduce recovery or widen access.");
    }
    String summary = summaryOf(name, before, after);
    if (project.isPresent()) {
      return change
          .describe(summary, ShellCommand.patch("project", name, patch))
          .write(ClusterWrite.merge(Project.class, "", name, patch));
    }
    ObjectNode manifest = ResourcePath.of(Project.class).manifest("", name);
    manifest.withObject("/metadata").set("labels", labels);
    manifest.putObject("spec");
    return change
        .describe(summary, ShellCommand.applyManifest())
        .warn("Namespace %s has no Project object yet, so one is created.".formatted(name))
        .write(ClusterWrite.create(Project.class, manifest));
  }

  private static Map<String, String> changedLabels(
      Map<String, String> before, RequestFields fields) {
    Optional<Boolean> protect = fields.flag("protected");
    Optional<Boolean> limit = fields.flag("limitEmergencies");
    if (protect.isEmpty() && limit.isEmpty() && !fields.has("labels")) {
      throw ApiProblem.invalid(
          "body", "It changes nothing. Set protected, limitEmergencies or labels.");
    }
    var after = new TreeMap<>(before);
    if (fields.has("labels")) {
      after.keySet().removeAll(ProjectLabels.ofUsers(before).keySet());
      after.putAll(ProjectLabels.read(fields, "labels"));
    }
    protect.ifPresent(on -> after.compute(ProjectLabels.PROTECTED, (_, _) -> on ? "true" : null));
    if (limit.orElse(false) && !ProjectLabels.isProtected(after)) {
      throw ApiProblem.invalid("limitEmergencies", "It applies only to a protected project.");
    }
    limit
        .or(() -> protect.filter(on -> on != ProjectLabels.isProtected(before)))
        .ifPresent(
            on -> after.compute(ProjectLabels.LIMITS_EMERGENCIES, (_, _) -> on ? "true" : null));
    return after;
  }

  private static String summaryOf(
      String name, Map<String, String> before, Map<String, String> after) {
    var sentences = new ArrayList<String>();
    if (ProjectLabels.isProtected(before) != ProjectLabels.isProtected(after)) {
      sentences.add(
          ProjectLabels.isProtected(after)
              ? "Protect project %s.".formatted(name)
              : "Remove the protection of project %s.".formatted(name));
    } else if (ProjectLabels.limitsEmergencies(before) != ProjectLabels.limitsEmergencies(after)) {
      sentences.add(
          "%s irreversible emergency changes in project %s."
              .formatted(ProjectLabels.limitsEmergencies(after) ? "Refuse" : "Allow", name));
    }
    if (sentences.isEmpty()
        || !ProjectLabels.ofUsers(before).equals(ProjectLabels.ofUsers(after))) {
      sentences.add("Change the labels of project %s.".formatted(name));
    }
    return String.join(" ", sentences);
  }

  private PlannedChange delete(ApiCall call) {
    UserCluster cluster = fleet.of(call);
    String name = call.path("project");
    Project project = cluster.require(Project.class, "", name);
    if (ProjectLabels.isProtected(project.getMetadata().getLabels())) {
      throw ApiProblem.conflict(
          "Project %s is protected, and its namespace would stay so without it. First remove the protection, which needs an approved ticket."
              .formatted(name));
    }
    var change = new PlannedChange(cluster, "project.delete", name, name);
    describeSharedClones(cluster, name).ifPresent(change::warn);
    return change
        .describe(
            "Delete the Project object %s.".formatted(name),
            ShellCommand.kubectl("delete", "project", name))
        .warn("The namespace is kept, with its databases, backups and roles.")
        .write(ClusterWrite.delete(project));
  }
}
