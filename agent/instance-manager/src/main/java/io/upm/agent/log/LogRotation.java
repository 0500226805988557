package io.upm.agent.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps log files from filling their volume. A large file is renamed, replacing the previous
 * rotated file, and the engine opens a new one. Not thread-safe.
 */
public final class LogRotation {
  /** Size limit of one file. Each log also has one rotated file. */
  public static final long MAX_FILE_BYTES = 64L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(LogRotation.class);

  private final long maxBytes;
  private final Engine engine;
  private final Set<Path> known = new HashSet<>();
  private boolean reopenPending;

  /** The engine that writes the logs. */
  public interface Engine {
    /** Returns whether it can reopen its logs while it runs. */
    boolean rotates();

    /**
     * Makes it reopen its logs.
     *
     * @return whether it did; otherwise it keeps writing to the renamed files
     */
    boolean reopen();
  }

  /**
   * @param maxBytes the size at which a file is rotated
   */
  public LogRotation(long maxBytes, Engine engine) {
    this.maxBytes = maxBytes;
    this.engine = engine;
  }

  /** Rotates the files that have reached the limit. */
  void rotateIfNeeded(List<LogFile> files) {
    for (LogFile file : files) {
      try {
        if (isLarge(file.path()) && engine.rotates()) {
          Files.move(file.path(), file.rotated(), StandardCopyOption.ATOMIC_MOVE);
          reopenPending = true;
        } else if (known.add(file.path())) {
          // A previous agent may have renamed the file and died before it notified the engine.
          reopenPending |= !Files.exists(file.path()) && isLarge(file.rotated());
        }
      } catch (IOException e) {
        LOG.warn("cannot rotate {}: {}", file.path(), e.toString());
      }
    }
    if (reopenPending && engine.rotates()) {
      reopenPending = !engine.reopen();
    }
  }

  private boolean isLarge(Path file) throws IOException {
    return Files.exists(file) && Files.size(file) >= maxBytes;
  }
}
