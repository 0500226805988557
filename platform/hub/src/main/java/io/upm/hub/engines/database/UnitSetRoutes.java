package io.upm.hub.engines.database;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.Clone;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.ProxySpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.clone.CloneItem;
import io.upm.hub.engines.clone.CloneRoutes;
import io.upm.hub.engines.clone.CloneSupport;
import io.upm.hub.engines.set.ClonedSet;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStatusReader;
import io.upm.hub.engines.set.UnitSetRow;
import io.upm.hub.engines.set.UpgradeCopy;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ManifestText;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.EngineCapabilities;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.ViewException;
import io.upm.operations.backup.LogFlush;
import io.upm.operations.operation.MoveMark;
import io.upm.operations.operation.RoleRollout;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.operation.SetRollout;
import io.upm.operations.plan.GitOpsTools;
import io.upm.spi.capability.Capability.Kind;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One UnitSet: its status, and creating, changing and deleting it. */
public record UnitSetRoutes(RequestedSet.Finder sets, SetStatusReader statuses) {
  private record Detail(
      String etag,
      UnitSetRow row,
      String writable,
      StatusView status,
      JsonNode spec,
      @Nullable List<String> capabilities,
      @Nullable String pluginVersion,
      @Nullable String managedBy,
      @Nullable String proxyOf,
      @Nullable String copyOf,
      @Nullable String writesMovedTo,
      @JsonUnwrapped CloneSupport cloning,
      @Nullable CloneItem asClone,
      boolean staging,
      List<HubPermission> permissions) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(
        ClusterRoutes.UNIT_SET,
        call ->
            call.header("accept").orElse("").startsWith("application/yaml")
                ? yaml(call)
                : detail(call));
    routes.post(
        ClusterRoutes.PROJECT + "/unitsets",
        call ->
            new NewSetRequest(sets.fleet().of(call), call.path("project"), call, sets.engines())
                .plan());
    routes.get(ClusterRoutes.UNIT_SET + "/rollout", this::rollout);
    routes.patch(ClusterRoutes.UNIT_SET, this::patch);
    routes.preview(ClusterRoutes.UNIT_SET + "/plan", "PATCH", ClusterRoutes.UNIT_SET, this::patch);
    routes.delete(ClusterRoutes.UNIT_SET, this::delete);
  }

  private ApiReply yaml(ApiCall call) {
    UserCluster cluster = sets.fleet().of(call);
    JsonNode object =
        cluster
            .findJson(
                ResourcePath.of(UnitSet.class).object(call.path("project"), call.path("name")))
            .orElseThrow(() -> ApiProblem.notFound("UnitSet", call.path("name")));
    JsonNode visible =
        RequestedSet.withoutSecrets(cluster, call.path("project"), ManifestText.authored(object));
    byte[] text = ManifestText.yaml(visible).getBytes(StandardCharsets.UTF_8);
    return ApiReply.streamed("application/yaml", output -> output.write(text));
  }

  private ApiReply detail(ApiCall call) {
    UserCluster cluster = sets.fleet().of(call);
    String project = call.path("project");
    String name = call.path("name");
    Snapshot snapshot = statuses.snapshot(cluster, project, name);
    UnitSet set = snapshot.set().orElseThrow(() -> ApiProblem.notFound("UnitSet", name));
    StatusView status = statuses.status(cluster, snapshot);
    if (set.getSpec().proxy() != null) {
      Snapshot proxy = statuses.snapshot(cluster, project, name + ProxySpec.SUFFIX);
      status = proxy.found() ? status.withProxy(statuses.status(cluster, proxy)) : status;
    }
    ObjectNode json = UserCluster.toJson(set);
    String pinned = set.getSpec().pluginVersion();
    UnitSetRow row = UnitSetRow.of(cluster.cluster(), set);
    Optional<EngineSpec> engine = new RequestedSet(cluster, set, sets.engines()).engine();
    Optional<ClonedSet> cloned = ClonedSet.of(cluster, set);
    String writesMovedTo = set.getMetadata().getAnnotations().get(Names.ANNOTATION_WRITES_MOVED_TO);
    Optional<Snapshot> writer =
        Optional.ofNullable(writesMovedTo)
            .map(copy -> statuses.snapshot(cluster, project, copy))
            .filter(Snapshot::found);
    return ApiReply.ok(
        new Detail(
            RequestedSet.edited(cluster, set).etag(),
            SetStatusReader.switchover(snapshot, Instant.now())
                .map(wait -> row.changing(wait.message()))
                .orElse(row),
            SetStatusReader.writable(
                writer.orElse(snapshot),
                writer.map(copy -> statuses.status(cluster, copy)).orElse(status)),
            status,
            RequestedSet.visibleSpec(cluster, set),
            engine
                .map(one -> new EngineCapabilities(one).of(set.effectiveSpec()))
                .map(kinds -> kinds.stream().map(Kind::id).toList())
                .orElse(null),
            pinned.isEmpty() ? null : pinned,
            GitOpsTools.managing(json).orElse(null),
            SetEdit.databaseOf(set).orElse(null),
            UpgradeCopy.of(cluster, set).map(UpgradeCopy::original).orElse(null),
            writesMovedTo,
            CloneSupport.of(engine),
            cloned.flatMap(ClonedSet::owner).map(CloneItem::of).orElse(null),
            cloned.filter(ClonedSet::isStaging).isPresent(),
            cluster
                .cluster()
                .reviews()
                .permissions(call.caller(), HubPermission.Scope.PROJECT, project)));
  }

  private ApiReply rollout(ApiCall call) {
    String name = call.path("name");
    Snapshot snapshot = statuses.snapshot(sets.fleet().of(call), call.path("project"), name);
    if (snapshot.set().isEmpty()) {
      throw ApiProblem.notFound("UnitSet", name);
    }
    long epoch =
        call.query("epoch")
            .map(text ->
                RequestFields.of(HubJson.object().put("epoch", text), "")
                    .integer("epoch", 0, Integer.MAX_VALUE)
                    .orElse(0))
            .orElse(Integer.MAX_VALUE);
    return ApiReply.ok(
        call.query("primary")
            .map(unit -> RoleRollout.ofPrimaryChange(snapshot, unit, epoch))
            .or(() -> call.query("fenced").map(unit -> RoleRollout.ofFence(snapshot, unit)))
            .orElseGet(() -> SetRollout.of(snapshot)));
  }

  private PlannedChange patch(ApiCall call) {
    RequestFields fields = call.fields("spec");
    if (!fields.has("spec")) {
      throw fields.missing("spec");
    }
    ObjectNode spec = fields.object("spec").tree();
    RequestedSet set = sets.of(call);
    SetEdit.databaseOf(set.set())
        .ifPresent(database -> {
          throw ApiProblem.conflict(
              "%s is the proxy of %s, which would revert this change. Change spec.proxy there."
                  .formatted(set.name(), database));
        });
    MoveMark.of(set.set())
        .filter(_ -> set.spec().hibernate() && spec.has("hibernate"))
        .filter(_ -> !spec.path("hibernate").asBoolean())
        .ifPresent(mark -> {
          throw ApiProblem.conflict(
              "%s hibernates because it was moved to %s. Use the operation start, which checks that this is safe."
                  .formatted(set.name(), mark.target()));
        });
    ObjectNode patch = HubJson.object().set("spec", spec);
    PlannedChange change =
        set.change("unitset.change")
            .describe(
                "Change the spec of %s.".formatted(set.name()),
                ShellCommand.patch("unitset", set.name(), patch).in(set.project()))
            .following(set.planner().patch(patch))
            .takingTime();
    if (set.isStandby() && spec.path("standbyOf").has("source")) {
      change.warn(
          "A unit with commits that this source lacks is reseeded. Its old data stays in replaced-… on its volume, which needs space for both.");
    }
    return change;
  }

  private PlannedChange delete(ApiCall call) {
    boolean deleteVolumes = call.flag("deleteVolumes");
    RequestedSet set = sets.of(call);
    Optional<Clone> clone = ClonedSet.of(set.cluster(), set.set()).flatMap(ClonedSet::owner);
    if (clone.isPresent()) {
      return CloneRoutes.deleting(set.change(ClonedSet.DELETE_ACTION), clone.get());
    }
    PlannedChange change =
        set.change(ClonedSet.DELETE_SET_ACTION)
            .confirmWith(set.name())
            .takingTime()
            .describe(
                "Delete %s%s.".formatted(set.name(), deleteVolumes ? " with its volumes" : ""),
                ShellCommand.upm("delete", set.name())
                    .flag("--delete-volumes", deleteVolumes)
                    .in(set.project()));
    Snapshot snapshot = statuses.snapshot(set.cluster(), set.project(), set.name());
    // The request of anyone but an owner must get as far as its audited refusal.
    return change.following(
        set.planner()
            .delete(
                snapshot,
                deleteVolumes,
                secret ->
                    set.may(HubPermission.OWN)
                        ? set.cluster().find(Secret.class, set.project(), secret)
                        : Optional.empty(),
                inventory -> {
                  inventory.deleted().forEach(line -> change.warn("Deleted: " + line));
                  inventory.kept().forEach(line -> change.warn("Kept: " + line));
                  if (inventory.flushesLogs()) {
                    change.preparedBy(() -> {
                      flushLogs(set, snapshot);
                      return change;
                    });
                  }
                }));
  }

  private static void flushLogs(RequestedSet set, Snapshot snapshot) {
    try {
      LogFlush.beforeDeletion(
          set.cluster().client(), snapshot, new PrintWriter(Writer.nullWriter()));
    } catch (ViewException e) {
      throw ApiProblem.conflict(e.apiMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiProblem.conflict("The hub is shutting down, so nothing was deleted.");
    }
  }
}
