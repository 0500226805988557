package io.upm.runtime.topology;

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
final class Journal {
  private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

  private final RecordShelf shelf;
  private final InstantSource clock;
  private @Nullable Chronicle current;
  private boolean resumed;
  private Optional<Instant> lastSeen = Optional.empty();

  Journal(RecordShelf shelf, InstantSource clock) {
    this.shelf = shelf;
    this.clock = clock;
  }

  /** Called after each observation, before anything is done about it. */
  void looked(FailoverObservation observed, Decision decision) {
    resume(observed);
    Memory memory = observed.memory();
    Optional<String> writer =
        observed.report().nodes().stream()
            .filter(node -> node.route().equals(Optional.of(Route.READWRITE)))
            .map(NodeReport::name)
            .filter(name -> memory.source().equals(Optional.of(name)))
            .findFirst();
    if (writer.isPresent()) {
      lastSeen = Optional.of(clock.instant());
    }
    Chronicle chronicle = current;
    if (chronicle == null) {
      return;
    }
    if (writer.isPresent() && memory.intent().isEmpty()) {
      chronicle.over(writer.get(), clock.instant());
      write(observed, chronicle);
      current = null;
    } else if (decision instanceof Decision.WaitFor awaited
        && chronicle.awaits(awaited, clock.instant())) {
      write(observed, chronicle);
    }
  }

  /** Called after the object's memory was written. */
  void remembered(FailoverObservation before, Decision.Remember remembered) {
    Memory next = remembered.memory();
    Chronicle chronicle = current;
    if (Chronicle.begins(before.memory(), next)) {
      if (chronicle != null) {
        chronicle.replacedBy(next.intent().orElseThrow(), clock.instant());
        write(before, chronicle);
      }
      chronicle = Chronicle.begin(before, remembered, lastSeen, clock.instant());
      current = chronicle;
      shelf.makeRoom(before.owner());
    } else if (chronicle != null) {
      chronicle.remembered(next, remembered.reason(), clock.instant());
    }
    if (chronicle != null) {
      write(before, chronicle);
    }
  }

  /** Called after a step succeeded or failed. */
  void tried(FailoverObservation observed, Step step, Duration took, Optional<String> failure) {
    Chronicle chronicle = current;
    if (chronicle != null && chronicle.did(step, took, failure, clock.instant())) {
      write(observed, chronicle);
    }
  }

  /**
   * Continues a record that another process started, as soon as the cache of records has synced.
   */
  private void resume(FailoverObservation observed) {
    if (resumed || !shelf.isKnown()) {
      return;
    }
    try {
      Optional<Chronicle> begun =
          shelf
              .underWay(observed.owner())
              .map(FailoverRecord::getSpec)
              .filter(spec -> !spec.over())
              .map(Chronicle::resume);
      current = current == null ? begun.orElse(null) : current;
      resumed = true;
    } catch (KubernetesClientException e) {
      LOG.debug(
          "the unfinished FailoverRecord of {} can't be read yet",
          Cache.metaNamespaceKeyFunc(observed.owner()),
          e);
    }
  }

  private void write(FailoverObservation observed, Chronicle chronicle) {
    shelf.put(observed.owner(), chronicle.spec());
  }
}
