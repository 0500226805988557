package io.upm.agent.log;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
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
  private final Checkpoints checkpoints;
  private final LogRotation rotation;
  private final Output output;
  private final Map<Path, FollowedFile> followed = new HashMap<>();
  private final Thread thread = Thread.ofVirtual().name("logs").unstarted(this::run);
  private boolean hasAdvanced;

  /**
   * The destination and format of the lines.
   *
   * @param stream receives each line in a single write
   * @param links the directory for symbolic links to the files
   */
  public record Output(
      PrintStream stream, LogFormat format, LogValues values, Path links, Clock clock) {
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
    this.checkpoints = new Checkpoints(checkpointDirectory);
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
        FollowedFile file = followed.get(path);
        if (file == null) {
          link(logFile);
          file = new FollowedFile(path, checkpoints.read(path), FollowedFile.DEFAULT_BACKLOG_BYTES);
          followed.put(path, file);
        }
        LineSplitter.LineConsumer out = (line, cut) -> output.write(logFile, line, cut);
        switch (output.values()) {
          case HIDE -> file.copyMaskedTo(out);
          case SHOW -> file.copyTo(out);
        }
        output.stream().flush();
        hasAdvanced |= checkpoints.save(path, file.checkpoint());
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

  /** Lets {@code upm logs --full} find a file by its log's name. */
  private void link(LogFile file) throws IOException {
    Path link = Files.createDirectories(output.links()).resolve(file.source() + ".log");
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, file.path());
  }
}
