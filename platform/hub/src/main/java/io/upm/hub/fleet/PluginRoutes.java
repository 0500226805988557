package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.RequestFields;
import io.upm.operations.plan.Redaction;
import io.upm.operations.plugin.PluginInstallProgress;
import io.upm.operations.plugin.RollbackTarget;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The plugins: installed ones, and those that are bundled with the runtime. */
public record PluginRoutes(ClusterFleet fleet, EngineCatalog engines) {
  private static final String PLUGINS = ClusterRoutes.CLUSTER + "/plugins";

  private record PluginItem(
      String etag,
      String id,
      @Nullable String engine,
      boolean bundled,
      @Nullable String version,
      @Nullable String desiredVersion,
      @Nullable String source,
      String state,
      @Nullable String message,
      long unitSets,
      List<VersionItem> versions) {}

  private record VersionItem(
      String version,
      String digest,
      PluginPackageStatus.Phase phase,
      boolean active,
      int unitSets,
      @Nullable String signedBy,
      @Nullable String tck) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(PLUGINS, this::list);
    routes.post(PLUGINS, this::install);
    routes.patch(PLUGINS + "/{id}", this::upgrade);
    routes.delete(PLUGINS + "/{id}", this::remove);
    routes.post(PLUGINS + "/{id}/rollback", this::rollBack);
  }

  private ApiReply list(ApiCall call) {
    UserCluster cluster = fleet.of(call);
    var items = new TreeMap<String, PluginItem>();
    cluster
        .list(Plugin.class, "")
        .forEach(plugin -> items.put(plugin.getMetadata().getName(), item(cluster, plugin)));
    for (EngineSpec engine : engines.active(cluster)) {
      items.putIfAbsent(
          engine.plugin().id(),
          new PluginItem(
              ObjectVersion.ABSENT,
              engine.plugin().id(),
              engine.type(),
              /* bundled= */ true,
              engine.plugin().version(),
              null,
              null,
              "ready",
              null,
              setsOf(cluster, engine.type()),
              List.of()));
    }
    return ApiReply.items(List.copyOf(items.values()));
  }

  private static PluginItem item(UserCluster cluster, Plugin plugin) {
    Optional<PluginPackageStatus> status = Optional.ofNullable(plugin.getStatus());
    PluginInstallProgress progress = PluginInstallProgress.of(plugin);
    Optional<String> fault =
        status
            .filter(_ -> progress.done())
            .flatMap(one -> Conditions.find(one.conditions(), ConditionTypes.HEALTHY))
            .filter(healthy -> Conditions.FALSE.equals(healthy.getStatus()))
            .map(healthy -> healthy.getMessage());
    String activeDigest = status.map(PluginPackageStatus::digest).orElse("");
    Optional<String> engine = engineOf(plugin);
    return new PluginItem(
        edited(cluster, plugin).etag(),
        plugin.getMetadata().getName(),
        engine.orElse(null),
        /* bundled= */ false,
        status.map(PluginPackageStatus::version).orElse(null),
        plugin.getSpec().version(),
        new Redaction(List.of()).text(plugin.getSpec().source()),
        progress.rejected() || fault.isPresent() ? "failed" : progress.done() ? "ready" : "working",
        fault.orElse(progress.message()),
        engine.map(type -> setsOf(cluster, type)).orElse(0L),
        status.stream()
            .flatMap(one -> one.versions().stream())
            .map(one ->
                new VersionItem(
                    one.version(),
                    one.digest(),
                    one.phase(),
                    one.digest().equals(activeDigest),
                    one.unitSets(),
                    one.signedBy(),
                    one.tck()))
            .toList());
  }

  private static EditedObject edited(UserCluster cluster, Plugin plugin) {
    return EditedObject.ofSpec(
        plugin, () -> ObjectVersion.fieldsOf(item(cluster, plugin), "desiredVersion", "source"));
  }

  private static Optional<String> engineOf(Plugin plugin) {
    return Stream.ofNullable(plugin.getStatus())
        .flatMap(status -> status.versions().stream())
        .flatMap(version -> Stream.ofNullable(version.engine()))
        .findFirst();
  }

  private static long setsOf(UserCluster cluster, String engine) {
    return cluster.cluster().sets().values().stream()
        .filter(set -> set.engine().equals(engine))
        .count();
  }

  private PlannedChange install(ApiCall call) {
    RequestFields fields =
        call.fields("id", "version", "source", "digest", "signaturePolicy", "pullSecret", "images");
    String id = ResourcePath.newName(fields, "id", Names.MAX_NAME_LENGTH);
    String version = fields.requiredVersion("version");
    ObjectNode manifest = ResourcePath.of(Plugin.class).manifest("", id);
    ObjectNode spec =
        manifest
            .putObject("spec")
            .put("source", fields.requiredText("source"))
            .put("version", version);
    Optional<String> policy =
        fields.choice("signaturePolicy", List.of("Required", "IfPresent", "None"));
    digest(fields).ifPresent(value -> spec.put("digest", value));
    policy.ifPresent(value -> spec.put("signaturePolicy", value));
    fields.text("pullSecret").ifPresent(value -> spec.put("pullSecret", value));
    ShellCommand command =
        ShellCommand.upm(
                "plugin", "install", id, version, "--source", fields.requiredText("source"))
            .option("--digest", digest(fields))
            .option("--signature-policy", policy)
            .option("--pull-secret", fields.text("pullSecret"));
    fields
        .textMap("images")
        .forEach((engineVersion, image) -> {
          spec.withObjectProperty("images").put(engineVersion, image);
          command.add("--image", engineVersion + "=" + image);
        });
    return new PlannedChange(fleet.of(call), "plugin.install", "", id)
        .describe("Install plugin %s %s.".formatted(id, version), command)
        .write(ClusterWrite.create(Plugin.class, manifest))
        .blame("spec.", "")
        .blame("metadata.name", "id")
        .takingTime();
  }

  private PlannedChange upgrade(ApiCall call) {
    RequestFields fields = call.fields("version", "source", "digest");
    UserCluster cluster = fleet.of(call);
    Plugin plugin = cluster.require(Plugin.class, "", call.path("id"));
    String id = plugin.getMetadata().getName();
    String version = fields.requiredVersion("version");
    if (RollbackTarget.failedRollout(plugin).isPresent()
        && version.equals(plugin.getSpec().version())
        && digest(fields).equals(Optional.ofNullable(plugin.getSpec().digest()))
        && fields.text("source").stream().allMatch(plugin.getSpec().source()::equals)) {
      throw ApiProblem.invalid(
          "version",
          "%s failed and was rolled back, and the same request does not retry it. Roll the plugin back first, and then upgrade again."
              .formatted(version));
    }
    // Null removes the digest of the previous version.
    ObjectNode spec =
        HubJson.object().put("version", version).put("digest", digest(fields).orElse(null));
    fields.text("source").ifPresent(value -> spec.put("source", value));
    return setVersion(cluster, "plugin.upgrade", plugin, spec)
        .describe(
            "Upgrade plugin %s to %s.".formatted(id, version),
            ShellCommand.upm("plugin", "upgrade", id, version)
                .option("--source", fields.text("source"))
                .option("--digest", digest(fields)));
  }

  private PlannedChange rollBack(ApiCall call) {
    Optional<String> version = call.fields("version").text("version");
    UserCluster cluster = fleet.of(call);
    String id = call.path("id");
    Plugin plugin = cluster.require(Plugin.class, "", id);
    VersionStatus target =
        KubernetesErrors.forField("version", () -> RollbackTarget.of(plugin, version.orElse(null)));
    return setVersion(
            cluster,
            "plugin.rollback",
            plugin,
            HubJson.object().put("version", target.version()).put("digest", target.digest()))
        .describe(
            "Roll plugin %s back to %s.".formatted(id, target.version()),
            ShellCommand.upm("plugin", "rollback", id, target.version()));
  }

  private static PlannedChange setVersion(
      UserCluster cluster, String action, Plugin plugin, ObjectNode spec) {
    String id = plugin.getMetadata().getName();
    return new PlannedChange(cluster, action, "", id)
        .editing(edited(cluster, plugin))
        .write(ClusterWrite.merge(Plugin.class, "", id, HubJson.object().set("spec", spec)))
        .blame("spec.", "")
        .takingTime();
  }

  private PlannedChange remove(ApiCall call) {
    UserCluster cluster = fleet.of(call);
    String id = call.path("id");
    Plugin plugin = cluster.require(Plugin.class, "", id);
    long sets = engineOf(plugin).map(type -> setsOf(cluster, type)).orElse(0L);
    var change =
        new PlannedChange(cluster, "plugin.remove", "", id)
            .describe(
                "Remove plugin %s.".formatted(id),
                ShellCommand.upm("plugin", "remove", id).flag("--orphan", sets > 0))
            .write(ClusterWrite.delete(plugin));
    return sets == 0
        ? change
        : change
            .confirmWith(id)
            .warn(
                "%d UnitSets use this plugin. They keep running, but without failover and backups, unless the runtime has a bundled plugin for them."
                    .formatted(sets));
  }

  private static Optional<String> digest(RequestFields fields) {
    return fields
        .text("digest")
        .map(text -> text.toLowerCase(Locale.ROOT))
        .map(text -> text.contains(":") ? text : "sha256:" + text);
  }
}
