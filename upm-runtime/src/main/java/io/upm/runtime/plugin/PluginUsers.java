package io.upm.runtime.plugin;

import io.upm.host.archive.PluginArchive;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.rollout.PluginRollout;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The databases that a Plugin's reconciler has to consider.
 *
 * @param sets the existing UnitSets
 * @param rollout the versions in their agents
 */
public record PluginUsers(
    Supplier<List<UnitSetUse>> sets, PluginRollout rollout, Compatibility compatibility) {

  /** Checks a build before it serves anything. */
  public interface Compatibility {
    /**
     * Returns the name and the problem of each object that is valid now, and would not be with the
     * build.
     */
    List<String> findInvalidated(
        PluginArchive build, Map<String, String> images, List<SetRef> sets);
  }
}
