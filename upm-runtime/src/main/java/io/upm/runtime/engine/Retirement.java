package io.upm.runtime.engine;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.LoadedPlugin;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Computes which loaded builds to retire after a change: those that are no longer active, those
 * that are no longer a canary, and those that can no longer be selected. A retired build that is
 * requested later is loaded again.
 */
final class Retirement {
  private Retirement() {}

  static Set<LoadedPlugin> between(
      Collection<PluginEngine> before, Collection<PluginEngine> after) {
    Set<PluginKey> selectable =
        after.stream()
            .flatMap(engine -> engine.siblings().archives().stream())
            .map(PluginArchive::key)
            .collect(Collectors.toSet());
    selectable.removeAll(canaries(before));
    selectable.addAll(canaries(after));
    Set<LoadedPlugin> serving =
        after.stream().map(PluginEngine::loaded).collect(Collectors.toSet());
    var retiring = new HashSet<LoadedPlugin>();
    for (PluginEngine engine : before) {
      retiring.add(engine.loaded());
      engine.siblings().loaded().stream()
          .filter(other -> !selectable.contains(other.key()))
          .forEach(retiring::add);
    }
    retiring.removeAll(serving);
    return retiring;
  }

  private static Set<PluginKey> canaries(Collection<PluginEngine> engines) {
    return engines.stream()
        .flatMap(engine -> engine.canary().stream())
        .map(Canary::key)
        .collect(Collectors.toSet());
  }
}
