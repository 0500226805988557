package io.upm.operations.plugin;

import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.Rollout;
import io.upm.api.PluginPackageStatus.RolloutPhase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.operations.ViewException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses the cached build of a plugin that a rollback activates. */
public final class RollbackTarget {
  private RollbackTarget() {}

  /** Returns the rollout of the current spec if the runtime has rolled it back. */
  public static Optional<Rollout> failedRollout(Plugin plugin) {
    return Optional.ofNullable(plugin.getStatus())
        .map(PluginPackageStatus::rollout)
        .filter(rollout ->
            rollout.phase() == RolloutPhase.ROLLED_BACK
                && rollout.generation() == plugin.getMetadata().getGeneration());
  }

  /**
   * Returns the build to roll back to. After an automatic rollback, that is the active build: the
   * spec still names the one that failed, which only its version selects again.
   *
   * @throws ViewException if there is none
   */
  public static VersionStatus of(Plugin plugin, @Nullable String version) {
    String id = plugin.getMetadata().getName();
    String activeDigest = plugin.getStatus() == null ? null : plugin.getStatus().digest();
    Optional<Rollout> failed = failedRollout(plugin);
    List<VersionStatus> others =
        plugin.getStatus() == null
            ? List.of()
            : plugin.getStatus().versions().stream()
                .filter(one -> failed.isPresent() || !one.digest().equals(activeDigest))
                .sorted(Comparator.comparing(one -> !one.digest().equals(activeDigest)))
                .toList();
    return others.stream()
        .filter(one ->
            version == null
                ? failed.filter(rollout -> rollout.digest().equals(one.digest())).isEmpty()
                : one.version().equals(version))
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
