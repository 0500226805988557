package io.upm.operations.plugin;

import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.api.UnitSet;
import java.util.List;
import java.util.Objects;

/**
 * Counts the UnitSets that use a plugin. The count in the Plugin's status may be a minute old, and
 * would miss sets that were just created or deleted.
 */
public final class PluginUsage {
  private PluginUsage() {}

  public static long count(Plugin plugin, List<UnitSet> sets) {
    PluginPackageStatus status = plugin.getStatus();
    return status == null
        ? 0
        : sets.stream()
            .filter(set -> set.getSpec() != null)
            .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
            .filter(
                set -> status.versions().stream().anyMatch(one -> usesVersion(status, one, set)))
            .count();
  }

  /** A set that doesn't pin a version uses the active one. */
  private static boolean usesVersion(
      PluginPackageStatus status, VersionStatus version, UnitSet set) {
    String pinned = set.getSpec().pluginVersion();
    return set.getSpec().type().equals(version.engine())
        && (pinned.isEmpty()
            ? Objects.equals(version.digest(), status.digest())
            : pinned.equals(version.version()));
  }
}
