package io.upm.hub.fleet;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.NamedRights;
import io.upm.hub.api.RequestFields;
import io.upm.link.ImpersonatedUser;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The roles of users and groups. They are Kubernetes' own bindings, written with the rights of the
 * user who grants them.
 */
public record RoleBindingRoutes(
    ClusterFleet fleet, ChangeExecutor executor, AccountDirectory accounts) {
  private static final List<String> ROLES =
      List.of("viewer", "operator", "developer", "owner", "admin");
  private static final String PREFIX = "upm-hub-";
  private static final String MANAGED_LABEL = "upm.io/hub-binding";
  private static final String RBAC_GROUP = "rbac.authorization.k8s.io";

  private record BindingItem(
      String id,
      String cluster,
      @Nullable String project,
      String role,
      String subjectKind,
      String subject,
      boolean removable) {}

  /**
   * @param accounts the number of enabled accounts that have the role; null while the store is down
   */
  private record MatchedItem(@JsonUnwrapped BindingItem binding, @Nullable Integer accounts) {}

  public void addTo(ClusterRoutes routes) {
    routes.get("/role-bindings", this::list);
    routes.post("/role-bindings", this::grant);
    routes.delete("/role-bindings/{id}", call -> revoke(call.caller(), call.path("id")));
  }

  public List<NamedRights.Right> rights(Caller caller) {
    return ClusterFleet.fromResponsive(
            fleet.all(), cluster -> visible(new UserCluster(cluster, caller), Optional.empty()))
        .stream()
        .map(item ->
            new NamedRights.Right(
                item.subjectKind(),
                item.subject(),
                item.role(),
                item.cluster(),
                item.project(),
                null))
        .toList();
  }

  /**
   * Revokes the roles that the hub granted to a user or group.
   *
   * @throws ApiProblem without revoking any if a cluster is unreachable, because roles could remain
   *     there, or if a revocation needs a ticket
   */
  public void revokeAllOf(Caller by, String subjectKind, String subject) {
    var revocations = new ArrayList<PlannedChange>();
    for (FleetCluster cluster : fleet.all()) {
      if (!cluster.isReachable()) {
        throw new ApiProblem(
            ApiProblem.Reason.CLUSTER_UNAVAILABLE,
            "%s was not deleted, because cluster %s is unreachable and may have roles of this name. %s now, which ends its access to all clusters, and delete it later."
                .formatted(titleOf(subjectKind, subject), cluster.name(), lockOut(subjectKind)));
      }
      var as = new UserCluster(cluster, by);
      Stream.concat(read(as, ClusterRoleBinding.class, ""), read(as, RoleBinding.class, ""))
          .filter(item ->
              item.removable()
                  && item.subjectKind().equals(subjectKind)
                  && item.subject().equals(subject))
          .forEach(item -> revocations.add(revokeWithoutTicket(by, item)));
    }
    revocations.forEach(change -> executor.execute(change, Optional.empty()));
  }

  private PlannedChange revokeWithoutTicket(Caller by, BindingItem item) {
    PlannedChange change = revoke(by, item.id());
    String path = "/role-bindings/" + URLEncoder.encode(item.id(), StandardCharsets.UTF_8);
    if (executor.needsTicket(
        new ChangeRequest("DELETE", path, Map.of(), MissingNode.getInstance()), change)) {
      throw ApiProblem.conflict(
          "%s was not deleted, because revoking the role %s in %s of cluster %s needs a ticket. %s now, revoke that role, and then delete it."
              .formatted(
                  titleOf(item.subjectKind(), item.subject()),
                  item.role(),
                  place(change.project()),
                  item.cluster(),
                  lockOut(item.subjectKind())));
    }
    return change;
  }

  private static String titleOf(String subjectKind, String subject) {
    return (subjectKind.equals(NamedRights.USER) ? "User " : "Group ") + subject;
  }

  private static String lockOut(String subjectKind) {
    return subjectKind.equals(NamedRights.USER) ? "Disable the account" : "Remove its members";
  }

  private ApiReply list(ApiCall call) {
    Optional<Map<String, Integer>> counts = countAccounts();
    return ApiReply.items(
        ClusterFleet.fromResponsive(
                fleet.selected(call),
                cluster -> visible(new UserCluster(cluster, call.caller()), call.query("project")))
            .stream()
            .map(item ->
                new MatchedItem(
                    item,
                    counts
                        .map(
                            all -> all.getOrDefault(titleOf(item.subjectKind(), item.subject()), 0))
                        .orElse(null)))
            .toList());
  }

  /** Counts the enabled accounts by the title of a user or group; empty while the store is down. */
  private Optional<Map<String, Integer>> countAccounts() {
    var counts = new HashMap<String, Integer>();
    try {
      for (AccountDirectory.Account account : accounts.all()) {
        counts.put(titleOf(NamedRights.USER, account.caller().name()), 1);
        account
            .caller()
            .groups()
            .forEach(group -> counts.merge(titleOf(NamedRights.GROUP, group), 1, Integer::sum));
      }
    } catch (ApiProblem problem) {
      if (problem.reason() != ApiProblem.Reason.STORE_UNAVAILABLE) {
        throw problem;
      }
      return Optional.empty();
    }
    return Optional.of(counts);
  }

  /** Returns the roles in a namespace, if the caller may see them. They outlast its project. */
  static List<String> describeRolesIn(UserCluster cluster, String namespace) {
    return visible(cluster, Optional.of(namespace)).stream()
        .map(item -> "%s for %s %s".formatted(item.role(), item.subjectKind(), item.subject()))
        .sorted()
        .toList();
  }

  private static List<BindingItem> visible(UserCluster cluster, Optional<String> project) {
    if (project.isEmpty() && cluster.may(HubPermission.GRANT_ROLES, "")) {
      return Stream.concat(
              read(cluster, ClusterRoleBinding.class, ""), read(cluster, RoleBinding.class, ""))
          .toList();
    }
    Set<String> projects =
        project
            .map(name -> Set.of(ResourcePath.requireName("Project", name)))
            .orElseGet(cluster.cluster()::projectNames);
    return cluster
        .cluster()
        .reviews()
        .projectsWith(cluster.caller(), HubPermission.GRANT_ROLES, projects)
        .stream()
        .flatMap(name -> read(cluster, RoleBinding.class, name))
        .toList();
  }

  private static Stream<BindingItem> read(
      UserCluster cluster, Class<? extends HasMetadata> type, String namespace) {
    return cluster.listJson(ResourcePath.of(type).collection(namespace)).stream()
        .flatMap(binding -> items(cluster, binding));
  }

  private static Stream<BindingItem> items(UserCluster cluster, JsonNode binding) {
    String role = binding.at("/roleRef/name").asText();
    if (ROLES.stream().map(PREFIX::concat).noneMatch(role::equals)) {
      return Stream.empty();
    }
    JsonNode metadata = binding.path("metadata");
    return binding
        .path("subjects")
        .valueStream()
        .filter(subject -> subject.path("name").asText().startsWith(ImpersonatedUser.PREFIX))
        .map(subject ->
            new BindingItem(
                String.join(
                    ":",
                    cluster.name(),
                    metadata.path("namespace").asText(),
                    metadata.path("name").asText()),
                cluster.name(),
                metadata.path("namespace").textValue(),
                role.substring(PREFIX.length()),
                subject.path("kind").asText().toLowerCase(Locale.ROOT),
                subject.path("name").asText().substring(ImpersonatedUser.PREFIX.length()),
                metadata.path("labels").has(MANAGED_LABEL)));
  }

  private PlannedChange grant(ApiCall call) {
    RequestFields fields = call.fields("cluster", "project", "role", "subjectKind", "subject");
    String clusterName =
        fields
            .choice("cluster", fleet.all().stream().map(FleetCluster::name).toList())
            .orElseThrow(() -> fields.missing("cluster"));
    var cluster = new UserCluster(fleet.require(clusterName), call.caller());
    String project = projectOf(fields);
    String role = fields.choice("role", ROLES).orElseThrow(() -> fields.missing("role"));
    String kind =
        fields
            .choice("subjectKind", List.of("user", "group"))
            .orElseThrow(() -> fields.missing("subjectKind"));
    String subject = fields.requiredText("subject").toLowerCase(Locale.ROOT);
    if (!ImpersonatedUser.isValid(subject)) {
      throw ApiProblem.notAllowed("subject", subject, "the name of a user or group of the hub");
    }
    Class<? extends HasMetadata> type = typeFor(project);
    String name =
        PREFIX
            + role
            + "-"
            + UUID.nameUUIDFromBytes((kind + "/" + subject).getBytes(StandardCharsets.UTF_8));
    ObjectNode manifest = ResourcePath.of(type).manifest(project, name);
    manifest.withObject("/metadata/labels").put(MANAGED_LABEL, "true");
    manifest
        .putObject("roleRef")
        .put("apiGroup", RBAC_GROUP)
        .put("kind", "ClusterRole")
        .put("name", PREFIX + role);
    manifest
        .putArray("subjects")
        .addObject()
        .put("apiGroup", RBAC_GROUP)
        .put("kind", kind.equals("user") ? "User" : "Group")
        .put("name", ImpersonatedUser.PREFIX + subject);
    ShellCommand command =
        ShellCommand.kubectl(
            "create",
            HasMetadata.getSingular(type),
            name,
            "--clusterrole",
            PREFIX + role,
            "--" + kind,
            ImpersonatedUser.PREFIX + subject);
    var change = new PlannedChange(cluster, "role.grant", project, subject);
    if (countAccounts().filter(counts -> !counts.containsKey(titleOf(kind, subject))).isPresent()) {
      change.warn(
          (kind.equals(NamedRights.USER)
                  ? "No enabled account is named %s. Check the spelling. An OIDC user with this name gets the role at the first login."
                  : "Group %s has no enabled member. Check the spelling. Whoever joins it gets the role.")
              .formatted(subject));
    }
    return change
        .describe(
            "Grant the role %s to %s %s in %s.".formatted(role, kind, subject, place(project)),
            project.isEmpty() ? command : command.in(project))
        .write(ClusterWrite.create(type, manifest))
        .blame("metadata.name", "subject");
  }

  /** A script's unset variable must not grant a role in the whole cluster. */
  private static String projectOf(RequestFields fields) {
    String project = fields.text("project").orElse("").toLowerCase(Locale.ROOT);
    if (fields.has("project") && !project.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
      throw ApiProblem.notAllowed(
          "project", project, "the name of a project, or omit the field for the whole cluster");
    }
    return project;
  }

  private PlannedChange revoke(Caller caller, String id) {
    String[] parts = id.split(":", -1);
    if (parts.length != 3) {
      throw ApiProblem.notFound("Role binding", id);
    }
    var cluster = new UserCluster(fleet.require(parts[0]), caller);
    String project = parts[1];
    Class<? extends HasMetadata> type = typeFor(project);
    BindingItem item =
        cluster
            .findJson(ResourcePath.of(type).object(project, parts[2]))
            .flatMap(binding -> items(cluster, binding).findFirst())
            .orElseThrow(() -> ApiProblem.notFound("Role binding", id));
    if (!item.removable()) {
      throw ApiProblem.conflict(
          "The hub did not create the binding %s. Remove it where it is declared, such as in the Helm chart."
              .formatted(parts[2]));
    }
    ShellCommand command = ShellCommand.kubectl("delete", HasMetadata.getSingular(type), parts[2]);
    return new PlannedChange(cluster, "role.revoke", project, item.subject())
        .describe(
            "Revoke the role %s of %s %s in %s."
                .formatted(item.role(), item.subjectKind(), item.subject(), place(project)),
            project.isEmpty() ? command : command.in(project))
        .write(ClusterWrite.delete(type, project, parts[2]));
  }

  private static Class<? extends HasMetadata> typeFor(String project) {
    return project.isEmpty() ? ClusterRoleBinding.class : RoleBinding.class;
  }

  private static String place(String project) {
    return project.isEmpty() ? "the whole cluster" : "project " + project;
  }
}
