package io.upm.agent.log;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the engine's output to the container's log, without passwords and values.
 *
 * <p>The engine appends to a private file. Unlike a pipe, that never blocks or breaks when the
 * agent is slow or dead, and the next agent resumes at a checkpoint. The engine can't reopen its
 * output, so the file isn't rotated. Its old part is deallocated instead.
 */
public final class EngineOutput implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EngineOutput.class);

  /** How much of the file is kept. The copy skips whatever is older. */
  public static final long KEPT_BYTES = 32L << 20;

  private static final Duration INTERVAL = Duration.ofMillis(200);
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final Path path;
  private final Path launcher;
  private final long keptBytes;
  private final PrintStream out;
  private final Checkpoints checkpoints;
  private final FollowedFile file;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = Thread.ofVirtual().name("engine-output").unstarted(this::run);
  private long discardedBytes;
  private boolean isFailing;

  /**
   * @param directory where the file is, as long as the container lives
   */
  public EngineOutput(Path directory, Path launcher, long keptBytes, PrintStream out) {
    this.path = directory.resolve("engine.log");
    this.launcher = launcher;
    this.keptBytes = keptBytes;
    this.out = out;
    this.checkpoints = new Checkpoints(directory.resolve("checkpoints"));
    this.file = new FollowedFile(path, checkpoints.read(path), keptBytes);
  }

  /** Creates the file, unless a previous agent has. Call this before the engine is started. */
  public void create() throws IOException {
    Files.createDirectories(
        path.resolveSibling(""),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    if (!Files.exists(path)) {
      Files.createFile(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
  }

  public ProcessBuilder.Redirect redirect() {
    return ProcessBuilder.Redirect.appendTo(path.toFile());
  }

  public void start() {
    thread.start();
  }

  /** Copies the remaining lines, which include those of the engine's shutdown. */
  @Override
  public void close() {
    closed.countDown();
    try {
      if (thread.isAlive()) {
        thread.join(CLOSE_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      Duration pause = Duration.ZERO;
      while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
        pause = copy() ? INTERVAL : IDLE_INTERVAL;
      }
      copy();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Copies the new lines, and returns whether there were any. */
  boolean copy() throws InterruptedException {
    try {
      long skipped = file.skipBacklog();
      if (skipped > 0) {
        LOG.warn("{} bytes of the engine's output are skipped, because it logs too fast", skipped);
      }
      var source = new LogFile(path, "");
      file.copyMaskedTo(
          (line, cut) -> out.write(LogFormat.RAW.of(source, line, cut, Instant.EPOCH)));
      out.flush();
      discardOldPart();
      boolean hasAdvanced = checkpoints.save(path, file.checkpoint());
      isFailing = false;
      return hasAdvanced;
    } catch (IOException e) {
      if (!isFailing) {
        LOG.warn("cannot follow the engine's output: {}", e.toString());
      }
      isFailing = true;
      return false;
    }
  }

  private void discardOldPart() throws IOException, InterruptedException {
    long oldBytes = Math.max(0, Files.size(path) - keptBytes);
    // The file is shorter than before if it was truncated.
    discardedBytes = Math.min(discardedBytes, oldBytes);
    if (oldBytes - discardedBytes > keptBytes / 4) {
      discardedBytes = oldBytes;
      new ProcessBuilder(
              launcher.toString(), "discard", "--", path.toString(), Long.toString(oldBytes))
          .inheritIO()
          .start()
          .waitFor();
    }
  }
}
