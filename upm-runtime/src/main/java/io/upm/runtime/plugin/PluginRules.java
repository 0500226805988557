package io.upm.runtime.plugin;

import io.upm.api.Plugin;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.spi.Problem;
import java.util.Optional;

/** Validates a Plugin beyond what its CRD checks. Has no side effects. */
public final class PluginRules {
  private PluginRules() {}

  /** Returns the problem, or empty if the Plugin is valid. */
  public static Optional<Problem> check(Plugin plugin) {
    try {
      PluginSource.of(plugin.getSpec().source(), plugin.getSpec().version());
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(
          new Problem("spec.source", plugin.getSpec().source(), String.valueOf(e.getMessage())));
    }
  }
}
