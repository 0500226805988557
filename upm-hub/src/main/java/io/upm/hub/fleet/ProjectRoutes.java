package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.api.Project;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubPermission;
import io.upm.link.FeedItem;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The projects. Each is a namespace that has a Project object or UnitSets. */
public record ProjectRoutes(ClusterFleet fleet) {
  private record ProjectItem(
      String cluster,
      String name,
      boolean declared,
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
    routes.delete(ClusterRoutes.PROJECT, this::delete);
  }

  private static List<ProjectItem> list(FleetCluster cluster, Caller caller) {
    Map<String, Long> sets =
        cluster.sets().keySet().stream()
            .collect(Collectors.groupingBy(FleetCluster::namespaceOf, Collectors.counting()));
    return ClusterFleet.inParallel(
        cluster.reviews().projectsWith(caller, HubPermission.VIEW, cluster.projectNames()),
        name -> {
          FeedItem.ProjectSummary project = cluster.projects().get(name);
          return new ProjectItem(
              cluster.name(),
              name,
              project != null,
              project == null || project.ready(),
              project == null || project.message().isEmpty() ? null : project.message(),
              sets.getOrDefault(name, 0L),
              cluster.reviews().permissions(caller, HubPermission.Scope.PROJECT, name));
        });
  }

  private PlannedChange create(ApiCall call) {
    String name = ResourcePath.newName(call.fields("name"), "name", Names.MAX_NAME_LENGTH);
    ObjectNode manifest = ResourcePath.of(Project.class).manifest("", name);
    manifest.putObject("spec");
    return new PlannedChange(fleet.of(call), "project.create", "", name)
        .describe(
            "Create project %s with its namespace.".formatted(name), ShellCommand.applyManifest())
        .write(ClusterWrite.create(Project.class, manifest))
        .blame("", "name")
        .takingTime();
  }

  private PlannedChange delete(ApiCall call) {
    UserCluster cluster = fleet.of(call);
    String name = call.path("project");
    return new PlannedChange(cluster, "project.delete", "", name)
        .describe(
            "Delete the Project object %s.".formatted(name),
            ShellCommand.kubectl("delete", "project", name))
        .warn("The namespace is kept, with its databases, backups and roles.")
        .write(ClusterWrite.delete(cluster.require(Project.class, "", name)));
  }
}
