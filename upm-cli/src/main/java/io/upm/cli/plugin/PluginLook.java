package io.upm.cli.plugin;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Plugin;
import java.util.Optional;

/**
 * The runtime's progress in applying a Plugin's spec.
 *
 * @param done whether the desired version is active
 * @param rejected whether it can't become active until the user changes something
 * @param message the progress message
 */
record PluginLook(boolean done, boolean refused, String told) {
  /** The runtime retries this failure automatically. */
  private static final String RETRIED = "FetchFailed";

  static PluginLook at(Plugin plugin) {
    Optional<Condition> ready =
        Optional.ofNullable(plugin.getStatus())
            .filter(
                status -> plugin.getMetadata().getGeneration().equals(status.observedGeneration()))
            .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.READY));
    if (ready.isEmpty()) {
      return new PluginLook(false, false, "the runtime has not processed the change yet");
    }
    boolean refused =
        Conditions.FALSE.equals(ready.get().getStatus())
            && !RETRIED.equals(ready.get().getReason());
    return new PluginLook(
        Conditions.TRUE.equals(ready.get().getStatus()), refused, ready.get().getMessage());
  }
}
