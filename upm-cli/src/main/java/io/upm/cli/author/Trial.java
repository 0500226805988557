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
import io.upm.cli.plugin.ServedSets;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.host.plugin.PluginArchive;
import io.upm.runtime.engine.ServedEngines;
import io.upm.view.Fields;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a trial of a plugin makes in the cluster. All of it is applied under a name of its own, by
 * which it is known again: what somebody else made is neither changed nor deleted.
 */
final class Trial {
  static final String FIELD_MANAGER = "upm-plugin-try";

  private final KubernetesClient client;

  Trial(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Has exactly that build serve, in place of the one that was tried before.
   *
   * @param images the plugin's images by version or series, where others are to be used
   * @throws CliException when the plugin is there already, and from somewhere else
   */
  Plugin install(PluginArchive archive, String source, Map<String, String> images) {
    String id = archive.key().id();
    Plugin present = client.resources(Plugin.class).withName(id).get();
    requireOurs(id, present);
    var plugin = new Plugin();
    plugin.setMetadata(new ObjectMetaBuilder().withName(id).build());
    plugin.setSpec(
        new PluginPackageSpec(
            source,
            archive.key().version(),
            "sha256:" + archive.key().digest(),
            null,
            null,
            images.isEmpty() && present != null ? present.getSpec().images() : images,
            null));
    return client.resource(plugin).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
  }

  /**
   * Sees to it, before anything is built or deleted, that what there is belongs to this project:
   * all projects begin with the same name for their example.
   *
   * @param clean whether it is to be taken away
   * @throws CliException when it doesn't
   */
  void check(PluginExample example, boolean clean) {
    for (GenericKubernetesResource set : example.sets()) {
      String name = set.getMetadata().getName();
      GenericKubernetesResource present = client.resource(set).get();
      if (present != null
          && !Objects.equals(Fields.at(present, "spec", "type"), Fields.at(set, "spec", "type"))) {
        throw refusal("UnitSet %s is of another engine:", name);
      }
      if (present == null && !clean && hasVolumes(set)) {
        throw refusal(
            "an earlier UnitSet %s has left its volumes, which a trial isn't to use: delete them"
                + " (kubectl delete pvc -l "
                + Names.LABEL_SET
                + "=NAME), or",
            name);
      }
    }
    Optional<Plugin> plugin = plugin(example);
    plugin.ifPresent(one -> requireNoOthers(one, example));
    if (!clean && plugin.isEmpty()) {
      requireNoOrphans(example);
    }
  }

  /** Sets whose plugin was removed would be taken over by the one that is tried. */
  private void requireNoOrphans(PluginExample example) {
    boolean orphans =
        client.resources(UnitSet.class).inAnyNamespace().list().getItems().stream()
            .filter(set -> set.getSpec() != null && example.wants(set.getSpec().type()))
            .anyMatch(set -> !(isOurs(set) && example.makes(set)));
    if (orphans) {
      throw new CliException(
          ExitCodes.TROUBLE,
          "there are UnitSets of this engine that no trial made: upm plugin install gives them a"
              + " plugin. Nothing was changed");
    }
  }

  private static CliException refusal(String why, String set) {
    return new CliException(
        ExitCodes.TROUBLE,
        why.formatted(set)
            + " give that of the example another name, or try it in another namespace (-n)."
            + " Nothing was changed");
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

  /** A build that is merely tried is not to get under anybody's databases. */
  private void requireNoOthers(Plugin plugin, PluginExample example) {
    List<UnitSet> others =
        client.resources(UnitSet.class).inAnyNamespace().list().getItems().stream()
            .filter(set -> !(isOurs(set) && example.makes(set)))
            .toList();
    long served = ServedSets.count(plugin, others);
    if (served > 0) {
      throw new CliException(
          ExitCodes.TROUBLE,
          ("plugin %s serves %d UnitSets beside the example: delete them first, or upgrade it by upm"
                  + " plugin push and upm plugin upgrade. Nothing was changed")
              .formatted(plugin.getMetadata().getName(), served));
    }
  }

  private void requireOurs(String id, Plugin present) {
    if (present != null && !isOurs(present)) {
      throw new CliException(
          ExitCodes.TROUBLE,
          ("plugin %s is installed from %s, and a trial doesn't take its place: to have that, upm"
                  + " plugin push and upm plugin upgrade; or give the project another id")
              .formatted(id, present.getSpec().source()));
    }
    boolean brought =
        present == null
            && ServedEngines.of(client).map(Map::values).stream()
                .flatMap(served -> served.stream())
                .anyMatch(served -> served.startsWith(id + " "));
    if (brought) {
      throw new CliException(
          ExitCodes.TROUBLE,
          ("the runtime's image has a plugin %s, and a trial doesn't take its place: to have that,"
                  + " upm plugin push and upm plugin install; or give the project another id")
              .formatted(id));
    }
  }

  /**
   * Makes the objects of a manifest, or changes those of the last trial.
   *
   * @throws CliException when one is there that no trial made; nothing was changed then
   */
  void apply(PluginExample example) {
    for (GenericKubernetesResource object : example.objects()) {
      GenericKubernetesResource present = client.resource(object).get();
      if (present != null && !isOurs(present)) {
        throw new CliException(
            ExitCodes.TROUBLE,
            "there is a %s %s in namespace %s already, which no trial made: give that of %s another name, or"
                    .formatted(
                        object.getKind(),
                        object.getMetadata().getName(),
                        object.getMetadata().getNamespace(),
                        example.file())
                + " try it in another namespace (-n)");
      }
    }
    example
        .objects()
        .forEach(object ->
            client.resource(object).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply());
  }

  /** The plugin that was tried with a manifest; empty when there is none. */
  Optional<Plugin> plugin(PluginExample example) {
    return client.resources(Plugin.class).list().getItems().stream()
        .filter(Trial::isOurs)
        .filter(plugin -> example.wants(plugin.getMetadata().getName()) || serves(plugin, example))
        .findFirst();
  }

  private static boolean serves(Plugin plugin, PluginExample example) {
    return plugin.getStatus() != null
        && plugin.getStatus().versions().stream()
            .map(version -> version.engine())
            .filter(Objects::nonNull)
            .anyMatch(example::wants);
  }

  /** Those of a manifest's objects that a trial made, the last first. */
  List<GenericKubernetesResource> made(PluginExample example) {
    return example.objects().reversed().stream()
        .map(object -> client.resource(object).get())
        .filter(Objects::nonNull)
        .filter(Trial::isOurs)
        .toList();
  }

  /** Whether a trial made it. */
  static boolean isOurs(HasMetadata object) {
    List<ManagedFieldsEntry> entries = object.getMetadata().getManagedFields();
    return entries != null
        && entries.stream().anyMatch(entry -> FIELD_MANAGER.equals(entry.getManager()));
  }
}
