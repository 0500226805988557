package io.upm.view.plugin;

import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.view.ViewException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses the cached build of a plugin that a rollback activates. */
public final class RollbackTarget {
  private RollbackTarget() {}

  /**
   * Returns the build to roll back to.
   *
   * @throws ViewException if there is none
   */
  public static VersionStatus of(Plugin plugin, @Nullable String version) {
    String id = plugin.getMetadata().getName();
    String activeDigest = plugin.getStatus() == null ? null : plugin.getStatus().digest();
    List<VersionStatus> others =
        plugin.getStatus() == null
            ? List.of()
            : plugin.getStatus().versions().stream()
                .filter(one -> !one.digest().equals(activeDigest))
                .toList();
    return others.stream()
        .filter(one -> version == null || one.version().equals(version))
        .findFirst()
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.NOT_FOUND,
                "no other %s of plugin %s is cached. Available versions: %s"
                    .formatted(
                        version == null ? "version" : "build of version " + version,
                        id,
                        others.isEmpty()
                            ? "none"
                            : others.stream()
                                .map(VersionStatus::version)
                                .collect(Collectors.joining(", ")))));
  }
}
