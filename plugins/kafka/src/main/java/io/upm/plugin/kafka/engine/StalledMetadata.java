package io.upm.plugin.kafka.engine;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Reads a node's metadata log once it has stopped growing. A leader appends twice a second, so a
 * stalled log indicates a lost quorum. The leader id doesn't, because Kafka 4 keeps reporting a
 * dead leader. The log may be large, so it is read in the background.
 */
final class StalledMetadata {
  private static final Duration STALLED_AFTER = Duration.ofSeconds(5);

  private String endOffset = "";
  private Instant since = Instant.EPOCH;
  private @Nullable FutureTask<MetadataLog> reading;

  /**
   * The log, if it has stalled and has been read.
   *
   * @param reported the end offset as the server reports it; empty while it starts
   */
  synchronized Optional<MetadataLog> observe(Path directory, String reported, Instant now) {
    if (reported.isEmpty() || !reported.equals(endOffset)) {
      endOffset = reported;
      since = now;
      reading = null;
    }
    if (now.isBefore(since.plus(STALLED_AFTER))) {
      return Optional.empty();
    }
    FutureTask<MetadataLog> task = reading;
    if (task == null) {
      task = new FutureTask<>(() -> MetadataLog.read(directory));
      reading = task;
      Thread.ofVirtual().name("metadata-log").start(task);
    }
    Future.State state = task.state();
    if (state == Future.State.FAILED) {
      // Kafka may have deleted a file meanwhile.
      since = now;
      reading = null;
    }
    return state == Future.State.SUCCESS ? Optional.of(task.resultNow()) : Optional.empty();
  }
}
