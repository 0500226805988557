package io.upm.runtime.engine;

import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginArchive;
import io.upm.host.plugin.PluginKey;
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
    Set<PluginKey> askable =
        after.stream()
            .flatMap(engine -> engine.siblings().archives().stream())
            .map(PluginArchive::key)
            .collect(Collectors.toSet());
    askable.removeAll(tried(before));
    askable.addAll(tried(after));
    Set<LoadedPlugin> serving =
        after.stream().map(PluginEngine::loaded).collect(Collectors.toSet());
    var going = new HashSet<LoadedPlugin>();
    for (PluginEngine engine : before) {
      going.add(engine.loaded());
      engine.siblings().loaded().stream()
          .filter(other -> !askable.contains(other.key()))
          .forEach(going::add);
    }
    going.removeAll(serving);
    return going;
  }

  private static Set<PluginKey> tried(Collection<PluginEngine> engines) {
    return engines.stream()
        .flatMap(engine -> engine.canary().stream())
        .map(Canary::key)
        .collect(Collectors.toSet());
  }
}
