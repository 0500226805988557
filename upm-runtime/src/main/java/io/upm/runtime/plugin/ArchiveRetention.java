package io.upm.runtime.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.operations.plugin.PluginInstallProgress;
import io.upm.runtime.plugin.source.ClusterArchives;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the builds in the cluster that are active, used by a UnitSet, or next in line for a
 * rollback. Only the leader calls it.
 */
final class ArchiveRetention {
  private final KubernetesClient client;
  private final ClusterArchives archives;

  ArchiveRetention(KubernetesClient client, ClusterArchives archives) {
    this.client = client;
    this.archives = archives;
  }

  /** Stores the builds that a status needs, before it is written. Returns why that failed. */
  Optional<String> store(String id, List<VersionStatus> versions) {
    try {
      for (VersionStatus entry : needed(versions)) {
        archives.store(
            new ClusterArchives.Copy(
                id, String.valueOf(entry.engine()), DesiredBuilds.bare(entry.digest())));
      }
      return Optional.empty();
    } catch (IOException | KubernetesClientException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Deletes the other copies. Those of a removed plugin stay while it has orphaned UnitSets. */
  void deleteUnused(Set<String> orphanedEngines) {
    for (ClusterArchives.Copy copy : archives.list()) {
      Plugin plugin = client.resources(Plugin.class).withName(copy.plugin()).get();
      if (!orphanedEngines.contains(copy.engine()) && (plugin == null || isUnused(copy, plugin))) {
        archives.delete(copy);
      }
    }
  }

  /** While Ready is unknown, a copy may belong to a status that is about to be written. */
  private static boolean isUnused(ClusterArchives.Copy copy, Plugin plugin) {
    PluginInstallProgress progress = PluginInstallProgress.of(plugin);
    return (progress.done() || progress.rejected())
        && needed(plugin.getStatus().versions()).stream()
            .noneMatch(entry -> DesiredBuilds.bare(entry.digest()).equals(copy.digest()));
  }

  /** The active version is first, and the previous one or a canary second. */
  static List<VersionStatus> needed(List<VersionStatus> versions) {
    return versions.stream()
        .filter(entry -> entry.unitSets() > 0 || versions.indexOf(entry) < 2)
        .toList();
  }
}
