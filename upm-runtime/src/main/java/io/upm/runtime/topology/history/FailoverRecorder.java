package io.upm.runtime.topology.history;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.upm.api.FailoverRecord;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records each change of primary of one topology object, from the intent until a node is observed
 * to be writable. It only listens and writes asynchronously, so it never delays a failover. Not
 * thread-safe.
 */
public final class FailoverRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(FailoverRecorder.class);

  private final FailoverRecordWriter records;
  private final InstantSource clock;
  private @Nullable FailoverRecordBuilder current;
  private boolean resumed;
  private Optional<Instant> primaryLastSeen = Optional.empty();

  public FailoverRecorder(FailoverRecordWriter records, InstantSource clock) {
    this.records = records;
    this.clock = clock;
  }

  /** Called after each observation, before anything is done about it. */
  public void onObserved(FailoverObservation observed, Decision decision) {
    resumeUnfinishedRecord(observed);
    Memory memory = observed.memory();
    Optional<String> primary =
        observed.report().nodes().stream()
            .filter(node -> node.route().equals(Optional.of(Route.READWRITE)))
            .map(NodeReport::name)
            .filter(name -> memory.source().equals(Optional.of(name)))
            .findFirst();
    if (primary.isPresent()) {
      primaryLastSeen = Optional.of(clock.instant());
    }
    FailoverRecordBuilder builder = current;
    if (builder == null) {
      return;
    }
    if (primary.isPresent() && memory.intent().isEmpty()) {
      builder.complete(primary.get(), clock.instant());
      write(observed, builder);
      current = null;
    } else if (decision instanceof Decision.WaitFor awaited
        && builder.recordWait(awaited, clock.instant())) {
      write(observed, builder);
    }
  }

  /** Called after the object's memory was written. */
  public void onRemembered(FailoverObservation before, Decision.Remember remembered) {
    Memory next = remembered.memory();
    FailoverRecordBuilder builder = current;
    if (FailoverRecordBuilder.startsPrimaryChange(before.memory(), next)) {
      if (builder != null) {
        builder.replacedBy(next, clock.instant());
        write(before, builder);
      }
      builder = FailoverRecordBuilder.begin(before, remembered, primaryLastSeen, clock.instant());
      current = builder;
      records.pruneOldest(before.owner());
    } else if (builder != null) {
      builder.recordMemory(next, remembered.reason(), clock.instant());
    }
    if (builder != null) {
      write(before, builder);
    }
  }

  /** Called after a step succeeded or failed. */
  public void onStepAttempted(
      FailoverObservation observed, Step step, Duration duration, Optional<String> failure) {
    FailoverRecordBuilder builder = current;
    if (builder != null && builder.recordStep(step, duration, failure, clock.instant())) {
      write(observed, builder);
    }
  }

  /**
   * Continues a record that another process started, as soon as the cache of records has synced.
   */
  private void resumeUnfinishedRecord(FailoverObservation observed) {
    if (resumed || !records.hasSynced()) {
      return;
    }
    try {
      Optional<FailoverRecordBuilder> unfinished =
          records
              .findUnfinished(observed.owner())
              .map(FailoverRecord::getSpec)
              .filter(spec -> !spec.finished())
              .map(FailoverRecordBuilder::resume);
      current = current == null ? unfinished.orElse(null) : current;
      resumed = true;
    } catch (KubernetesClientException e) {
      LOG.debug(
          "the unfinished FailoverRecord of {} can't be read yet",
          Cache.metaNamespaceKeyFunc(observed.owner()),
          e);
    }
  }

  private void write(FailoverObservation observed, FailoverRecordBuilder builder) {
    records.enqueue(observed.owner(), builder.spec());
  }
}
