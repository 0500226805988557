package io.upm.agent.state;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Thrown when the data volume is not writable. The message says why, and what to do. */
public final class UnusableVolumeException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Owned by the user that runs this process. */
  private static final Path SELF = Path.of("/proc/self");

  private final String volume;

  UnusableVolumeException(Path volume, IOException cause) {
    super(buildMessage(volume, cause, owner(volume), owner(SELF)), cause);
    this.volume = volume.toString();
  }

  /** Whether the permissions are the cause, rather than a full or broken volume. */
  public boolean isAccessDenied() {
    return getCause() instanceof AccessDeniedException;
  }

  /** Returns the agent's directory on the volume. */
  public StateDirectory volume() {
    return new StateDirectory(Path.of(volume));
  }

  /**
   * Builds the message.
   *
   * @param owner uid of the volume's owner
   * @param self uid of this process
   */
  static String buildMessage(
      Path volume, IOException cause, Optional<Integer> owner, Optional<Integer> self) {
    if (!(cause instanceof AccessDeniedException)) {
      return "the data volume %s is not writable: %s".formatted(volume, reason(cause));
    }
    String ownership =
        owner.isPresent() && self.isPresent() && !owner.equals(self)
            ? ": it belongs to user %d, but the engine runs as user %d"
                .formatted(owner.get(), self.get())
            : "";
    return ("the engine may not write to its data volume %s%s; make the engine's user"
                + " its owner, or use")
            .formatted(volume, ownership)
        + " a storage class that supports fsGroup";
  }

  private static String reason(IOException cause) {
    return cause.getClass().getSimpleName()
        + (cause.getMessage() == null ? "" : ", " + cause.getMessage());
  }

  private static Optional<Integer> owner(Path path) {
    try {
      return Optional.of((Integer) Files.getAttribute(path, "unix:uid"));
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }
}
