package io.upm.plugin.kafka.backup;

import io.upm.plugin.kafka.archive.ActionPause;
import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchiveIndex;
import io.upm.plugin.kafka.archive.PartitionEntry;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.client.Signals;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a backup that other brokers upload, because its own unit has no replica of them. A
 * request and its answer are indexes in the bucket, and a {@link Signal} announces the request.
 */
record RequestedUploads(ArchiveFolder folder, String backup, InstantSource clock) {
  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  Place requestOf(int broker) {
    return folder.dataOf(backup).below("request-" + broker);
  }

  Place answerOf(int broker) {
    return folder.dataOf(backup).below("answer-" + broker);
  }

  void request(int broker, ArchiveIndex partitions, WantedEncoding encoding, Path scratch) {
    folder.publishIndex(requestOf(broker), partitions, encoding, scratch);
    try (KafkaConnection wire = LocalNode.of(folder.context()).connect()) {
      new Signals(wire).raise(Signal.of(Signal.Kind.UPLOAD, backup, clock.instant(), broker));
    }
  }

  /** Waits as long as the broker is live, and says that it is uploading. */
  List<PartitionEntry> await(int broker, Path scratch) {
    ActionContext context = folder.context();
    context.progress(new Progress(0, 0, "waiting for the partitions of broker " + broker));
    Instant deadline = clock.instant().plus(ANSWER_TIMEOUT);
    while (true) {
      Optional<FoundBackup> answer = folder.find(answerOf(broker));
      if (answer.isPresent()) {
        return ArchiveFolder.indexOf(answer.get(), scratch).entries();
      }
      if (clock.instant().isAfter(deadline)) {
        requireUploading(broker);
        deadline = clock.instant().plus(ANSWER_TIMEOUT);
      }
      ActionPause.pause(POLL_INTERVAL, context);
    }
  }

  private void requireUploading(int broker) {
    try (KafkaConnection wire = LocalNode.of(folder.context()).connect()) {
      boolean isUploading =
          KafkaNodeState.liveBrokers(wire).contains(broker)
              && new Signals(wire)
                  .read().stream()
                      .anyMatch(one -> one.is(Signal.Kind.UPLOADING, backup) && one.names(broker));
      if (!isUploading && folder.find(answerOf(broker)).isEmpty()) {
        throw PluginException.retryable(
            "Broker %d has not uploaded its partitions. Check its warnings with: upm status %s"
                .formatted(broker, folder.context().instance().identity().set()),
            null);
      }
    }
  }

  /** Also withdraws what this unit's interrupted backups have requested. */
  void withdraw() {
    String unit = "Z-" + folder.context().instance().identity().unit();
    try (KafkaConnection wire = LocalNode.of(folder.context()).connect()) {
      new Signals(wire)
          .clear(one ->
              (one.kind() == Signal.Kind.UPLOAD || one.kind() == Signal.Kind.UPLOADING)
                  && one.subject().endsWith(unit));
    }
  }
}
