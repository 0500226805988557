package io.upm.cli.author;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.host.archive.PluginArchive;
import io.upm.operations.Fields;
import io.upm.operations.plugin.PluginUsage;
import io.upm.runtime.engine.ServedEngines;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Manages the objects that {@code upm plugin try} creates. They are applied with their own field
 * manager, which identifies them later. Objects that someone else created are never changed or
 * deleted.
 */
final class PluginTryObjects {
  static final String FIELD_MANAGER = "upm-plugin-try";

  private final KubernetesClient client;

  PluginTryObjects(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Activates exactly this build, replacing the one from the previous run.
   *
   * @param images image overrides by engine version or release series
   * @throws CliException if the plugin was installed in another way, or is bundled with the runtime
   */
  Plugin install(PluginArchive archive, String source, Map<String, String> images) {
    String id = archive.key().id();
    Plugin existing = client.resources(Plugin.class).withName(id).get();
    requireOurs(id, existing);
    var plugin = new Plugin();
    plugin.setMetadata(new ObjectMetaBuilder().withName(id).build());
    plugin.setSpec(
        new PluginPackageSpec(
            source,
            archive.key().version(),
            "sha256:" + archive.key().digest(),
            null,
            null,
            images.isEmpty() && existing != null ? existing.getSpec().images() : images,
            null));
    return client.resource(plugin).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
  }

  /**
   * Checks that existing objects belong to this project before anything is built or deleted. All
   * new projects use the same name for their example.
   *
   * @param clean whether the objects are about to be deleted
   * @throws CliException if they don't belong to it
   */
  void check(PluginExample example, boolean clean) {
    for (GenericKubernetesResource set : example.sets()) {
      String name = set.getMetadata().getName();
      GenericKubernetesResource existing = client.resource(set).get();
      if (existing != null
          && !Objects.equals(Fields.at(existing, "spec", "type"), Fields.at(set, "spec", "type"))) {
        throw conflict("UnitSet %s already exists with another engine:", name);
      }
      if (existing == null && !clean && hasVolumes(set)) {
        throw conflict(
            "a previous UnitSet %s left its volumes, which this command must not use:"
                + " delete them (kubectl delete pvc -l "
                + Names.LABEL_SET
                + "=NAME), or",
            name);
      }
    }
    Optional<Plugin> plugin = plugin(example);
    plugin.ifPresent(one -> requireNoOtherUsers(one, example));
    if (!clean && plugin.isEmpty()) {
      requireNoOrphans(example);
    }
  }

  /** The plugin under development would take over sets whose own plugin was removed. */
  private void requireNoOrphans(PluginExample example) {
    boolean orphans =
        client.resources(UnitSet.class).inAnyNamespace().list().getItems().stream()
            .filter(set -> set.getSpec() != null && example.usesEngine(set.getSpec().type()))
            .anyMatch(set -> !(isOurs(set) && example.contains(set)));
    if (orphans) {
      throw new CliException(
          ExitCodes.FAILURE,
          "there are UnitSets of this engine that this command didn't create. To give"
              + " them a plugin, use upm plugin install. Nothing was changed.");
    }
  }

  private static CliException conflict(String reason, String set) {
    return new CliException(
        ExitCodes.FAILURE,
        reason.formatted(set)
            + " rename the example's UnitSet, or use another namespace (-n). Nothing was"
            + " changed.");
  }

  private boolean hasVolumes(GenericKubernetesResource set) {
    return client
        .persistentVolumeClaims()
        .inNamespace(set.getMetadata().getNamespace())
        .withLabel(Names.LABEL_SET, set.getMetadata().getName())
        .list()
        .getItems()
        .stream()
        .anyMatch(claim -> claim.getMetadata().getDeletionTimestamp() == null);
  }

  /** A development build must not manage anybody else's databases. */
  private void requireNoOtherUsers(Plugin plugin, PluginExample example) {
    List<UnitSet> others =
        client.resources(UnitSet.class).inAnyNamespace().list().getItems().stream()
            .filter(set -> !(isOurs(set) && example.contains(set)))
            .toList();
    long served = PluginUsage.count(plugin, others);
    if (served > 0) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("plugin %s is used by %d UnitSets besides the example. Delete them first,"
                  + " or upgrade it with upm plugin push and upm plugin upgrade. Nothing was"
                  + " changed.")
              .formatted(plugin.getMetadata().getName(), served));
    }
  }

  private void requireOurs(String id, Plugin existing) {
    if (existing != null && !isOurs(existing)) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("plugin %s is installed from %s, and this command doesn't replace it. Use"
                  + " upm plugin push and upm plugin upgrade, or give the project another id.")
              .formatted(id, existing.getSpec().source()));
    }
    boolean bundled =
        existing == null
            && ServedEngines.of(client).map(Map::values).stream()
                .flatMap(served -> served.stream())
                .anyMatch(served -> served.startsWith(id + " "));
    if (bundled) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("plugin %s is bundled with the runtime, and this command doesn't replace"
                  + " it. Use upm plugin push and upm plugin install, or give the project"
                  + " another id.")
              .formatted(id));
    }
  }

  /**
   * Creates the example's objects, or updates those of the previous run.
   *
   * @throws CliException if one of them exists and was created by someone else; nothing is changed
   *     then
   */
  void apply(PluginExample example) {
    for (GenericKubernetesResource object : example.objects()) {
      GenericKubernetesResource existing = client.resource(object).get();
      if (existing != null && !isOurs(existing)) {
        throw new CliException(
            ExitCodes.FAILURE,
            ("%s %s already exists in namespace %s, and this command didn't create it."
                        + " Rename it in %s, or")
                    .formatted(
                        object.getKind(),
                        object.getMetadata().getName(),
                        object.getMetadata().getNamespace(),
                        example.file())
                + " use another namespace (-n).");
      }
    }
    example
        .objects()
        .forEach(object ->
            client.resource(object).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply());
  }

  /** Returns the plugin that a previous run installed for the example, if any. */
  Optional<Plugin> plugin(PluginExample example) {
    return client.resources(Plugin.class).list().getItems().stream()
        .filter(PluginTryObjects::isOurs)
        .filter(
            plugin -> example.usesEngine(plugin.getMetadata().getName()) || serves(plugin, example))
        .findFirst();
  }

  private static boolean serves(Plugin plugin, PluginExample example) {
    return plugin.getStatus() != null
        && plugin.getStatus().versions().stream()
            .map(version -> version.engine())
            .filter(Objects::nonNull)
            .anyMatch(example::usesEngine);
  }

  /** Returns the example's objects that a previous run created, in reverse order. */
  List<GenericKubernetesResource> createdObjects(PluginExample example) {
    return example.objects().reversed().stream()
        .map(object -> client.resource(object).get())
        .filter(Objects::nonNull)
        .filter(PluginTryObjects::isOurs)
        .toList();
  }

  /** Whether {@code upm plugin try} created the object. */
  static boolean isOurs(HasMetadata object) {
    List<ManagedFieldsEntry> entries = object.getMetadata().getManagedFields();
    return entries != null
        && entries.stream().anyMatch(entry -> FIELD_MANAGER.equals(entry.getManager()));
  }
}
