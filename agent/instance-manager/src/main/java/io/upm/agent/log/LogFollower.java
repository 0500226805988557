package io.upm.agent.log;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the engine's log files to the container's standard output, line by line. */
public final class LogFollower implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogFollower.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** The interval after a round without new lines. */
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

  /** The list of files rarely changes. */
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(10);

  private final Supplier<List<LogFile>> files;
  private final Path checkpointDirectory;
  private final LogRotation rotation;
  private final Output output;
  private final Map<Path, FollowedFile> followed = new HashMap<>();
  private final Map<Path, String> savedCheckpoints = new HashMap<>();
  private final Thread thread = Thread.ofVirtual().name("logs").unstarted(this::run);
  private boolean hasAdvanced;

  /**
   * The destination and format of the lines.
   *
   * @param stream receives each line in a single write
   */
  public record Output(PrintStream stream, LogFormat format, Clock clock) {
    void write(LogFile file, byte[] line, boolean cut) throws IOException {
      byte[] bytes = format.of(file, line, cut, clock.instant());
      stream.write(bytes, 0, bytes.length);
    }
  }

  /**
   * @param files supplies the files to follow; called periodically
   * @param checkpointDirectory where the read position of each file is saved
   */
  public LogFollower(
      Supplier<List<LogFile>> files,
      Path checkpointDirectory,
      LogRotation rotation,
      Output output) {
    this.files = files;
    this.checkpointDirectory = checkpointDirectory;
    this.rotation = rotation;
    this.output = output;
  }

  public void start() {
    thread.start();
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  private void run() {
    try {
      while (true) {
        List<LogFile> logFiles = files.get();
        rotation.rotateIfNeeded(logFiles);
        long refreshAt = System.nanoTime() + REFRESH_INTERVAL.toNanos();
        while (System.nanoTime() - refreshAt < 0) {
          hasAdvanced = false;
          copy(logFiles);
          Thread.sleep(
              logFiles.isEmpty() ? REFRESH_INTERVAL : hasAdvanced ? INTERVAL : IDLE_INTERVAL);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Copies the new lines of all files. */
  void copy(List<LogFile> logFiles) {
    followed.keySet().stream()
        .filter(path -> logFiles.stream().noneMatch(file -> file.path().equals(path)))
        .toList()
        .forEach(this::stopFollowing);
    for (LogFile logFile : logFiles) {
      Path path = logFile.path();
      try {
        FollowedFile file =
            followed.computeIfAbsent(path, fresh -> new FollowedFile(fresh, readCheckpoint(fresh)));
        file.copyTo((line, cut) -> output.write(logFile, line, cut));
        output.stream().flush();
        saveCheckpoint(path, file.checkpoint());
      } catch (IOException e) {
        LOG.warn("cannot follow {}: {}", path, e.toString());
        stopFollowing(path);
      }
    }
  }

  private void stopFollowing(Path path) {
    FollowedFile file = followed.remove(path);
    if (file != null) {
      try {
        file.close();
      } catch (IOException e) {
        LOG.debug("{}: {}", path, e.toString());
      }
    }
  }

  private String readCheckpoint(Path path) {
    try {
      return Files.exists(checkpointFile(path)) ? Files.readString(checkpointFile(path)) : "";
    } catch (IOException e) {
      return "";
    }
  }

  private void saveCheckpoint(Path path, String checkpoint) throws IOException {
    if (!checkpoint.equals(savedCheckpoints.put(path, checkpoint))) {
      hasAdvanced = true;
      Files.createDirectories(checkpointDirectory);
      Path whole = checkpointFile(path);
      Path fresh =
          Files.writeString(whole.resolveSibling(whole.getFileName() + ".new"), checkpoint);
      Files.move(fresh, whole, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private Path checkpointFile(Path path) {
    return checkpointDirectory.resolve(path.toString().replace('/', '_'));
  }
}
