package io.upm.plugin.kit.standby;

import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps the {@link StandbyState} on the data volume, outside of what is cloned or backed up.
 * Thread-safe.
 */
final class StandbyStateFile {
  private Optional<StandbyState> current = Optional.empty();
  private boolean isUnsaved;

  /** Returns empty for a volume whose agent has never read the bucket. */
  synchronized Optional<StandbyState> read(Instance instance) {
    if (current.isEmpty() && Files.exists(file(instance))) {
      current = Optional.of(StandbyState.from(PropertyFiles.read(file(instance))));
    }
    return current;
  }

  /**
   * The state takes effect even if it can't be saved, because a full volume must not prevent
   * fencing.
   */
  synchronized StandbyState write(Instance instance, StandbyState next) {
    if (isUnsaved || !current.equals(Optional.of(next))) {
      current = Optional.of(next);
      isUnsaved = true;
      PropertyFiles.write(file(instance), next.values());
      isUnsaved = false;
    }
    return next;
  }

  private static Path file(Instance instance) {
    return instance.layout().data().resolve("standby.properties");
  }
}
