package io.upm.runtime.agent;

import io.upm.host.archive.PluginKey;
import io.upm.runtime.engine.Engine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The desired state of an agent.
 *
 * @param document instance document as JSON
 * @param revision its revision
 * @param plugin the plugin to push and activate; if empty, the agent keeps its current one
 * @param replacesPlugin whether the agent gets it even if it has another version
 * @param restart whether to restart the engine if its configuration requires that
 */
public record DesiredAgent(
    String document, long revision, Optional<Zip> plugin, boolean replacesPlugin, boolean restart) {

  /** The archive of a plugin. */
  public record Zip(PluginKey key, Path path) {
    public static Zip of(Engine engine) {
      return new Zip(engine.plugin(), engine.archive());
    }
  }

  public DesiredAgent(String document, long revision, Optional<Zip> plugin) {
    this(document, revision, plugin, /* replacesPlugin= */ true, /* restart= */ false);
  }

  /** Returns a copy in which an agent gets this plugin only if it has none. */
  public DesiredAgent withInitialPlugin(Optional<Zip> initial) {
    return new DesiredAgent(document, revision, initial, /* replacesPlugin= */ false, restart);
  }

  Optional<Zip> pluginToActivate(AgentView.Report report) {
    return plugin
        .filter(zip -> !zip.key().digest().equals(report.pluginDigest()))
        .filter(zip -> report.probation().failureOf(zip.key()).isEmpty())
        .filter(_ -> replacesPlugin || report.pluginDigest().isEmpty());
  }

  /**
   * Returns the digest of a rejected version that is no longer desired. Dropping it allows a later
   * retry.
   */
  Optional<String> pluginToDrop(AgentView.Report report) {
    String failed = report.probation().failedDigest();
    return plugin
        .filter(zip -> !List.of("", report.pluginDigest(), zip.key().digest()).contains(failed))
        .map(_ -> failed);
  }
}
