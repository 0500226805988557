package io.upm.agent.state;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The data volume can't be written to; the message says why, and what has to be done. */
public final class UnusableVolume extends IOException {
  private static final long serialVersionUID = 1L;

  /** Belongs to who runs this process. */
  private static final Path SELF = Path.of("/proc/self");

  private final String volume;

  UnusableVolume(Path volume, IOException cause) {
    super(sentence(volume, cause, owner(volume), owner(SELF)), cause);
    this.volume = volume.toString();
  }

  /** Whether the permissions are the cause, rather than a full or broken volume. */
  public boolean isAccessDenied() {
    return getCause() instanceof AccessDeniedException;
  }

  /** The agent's directory on it. */
  public StateDirectory volume() {
    return new StateDirectory(Path.of(volume));
  }

  /**
   * Why, in one sentence.
   *
   * @param owner number of the user that the volume belongs to
   * @param self number of the user that runs this process
   */
  static String sentence(
      Path volume, IOException cause, Optional<Integer> owner, Optional<Integer> self) {
    if (!(cause instanceof AccessDeniedException)) {
      return "the data volume %s can't be written to: %s".formatted(volume, reason(cause));
    }
    String who =
        owner.isPresent() && self.isPresent() && !owner.equals(self)
            ? ": it belongs to user %d, the engine runs as user %d"
                .formatted(owner.get(), self.get())
            : "";
    return "the engine may not write to its data volume %s%s; give the volume to that user, or take"
            .formatted(volume, who)
        + " a storage class whose volumes follow fsGroup";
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
