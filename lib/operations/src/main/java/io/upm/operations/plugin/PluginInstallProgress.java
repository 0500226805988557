package io.upm.operations.plugin;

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
public record PluginInstallProgress(boolean done, boolean rejected, String message) {
  /** The runtime retries this failure automatically. */
  private static final String RETRIED_REASON = "FetchFailed";

  /** Whether the download has failed, which may be transient. */
  public static boolean isRetrying(Plugin plugin) {
    return Optional.ofNullable(plugin.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.READY))
        .filter(ready -> RETRIED_REASON.equals(ready.getReason()))
        .isPresent();
  }

  public static PluginInstallProgress of(Plugin plugin) {
    Optional<Condition> ready =
        Optional.ofNullable(plugin.getStatus())
            .filter(
                status -> plugin.getMetadata().getGeneration().equals(status.observedGeneration()))
            .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.READY));
    if (ready.isEmpty()) {
      return new PluginInstallProgress(
          false, false, "the runtime has not processed the change yet");
    }
    boolean rejected =
        Conditions.FALSE.equals(ready.get().getStatus())
            && !RETRIED_REASON.equals(ready.get().getReason());
    return new PluginInstallProgress(
        Conditions.TRUE.equals(ready.get().getStatus()), rejected, ready.get().getMessage());
  }
}
