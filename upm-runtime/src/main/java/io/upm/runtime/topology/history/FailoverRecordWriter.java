package io.upm.runtime.topology.history;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.upm.api.FailoverRecord;
import io.upm.api.FailoverRecordSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.records.time.ExponentialBackoff;
import io.upm.runtime.kube.Indexes;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.ReducedItemStore;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the FailoverRecords of all topology objects in the background, one at a time. Only the
 * latest state of each record is written. Thread-safe.
 */
public final class FailoverRecordWriter implements AutoCloseable {
  /** How many records are kept for each topology object. */
  public static final int HISTORY_LIMIT = 20;

  /** Marks an unfinished record, so that the cache needs only names and labels. */
  static final String LABEL_UNDER_WAY = "upm.syntropycloud.io/under-way";

  private static final Logger LOG = LoggerFactory.getLogger(FailoverRecordWriter.class);
  private static final String FIELD_MANAGER = "upm-topology-records";
  private static final int UID_DIGITS = 8;
  private static final int MAX_ATTEMPTS = 8;
  private static final ExponentialBackoff RETRIES =
      new ExponentialBackoff(Duration.ofMillis(500), Duration.ofSeconds(64));

  private final KubernetesClient client;
  private final SharedIndexInformer<FailoverRecord> informer;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, FailoverRecord> pending = new LinkedHashMap<>();
  private boolean writing;
  private volatile boolean closed;

  public FailoverRecordWriter(KubernetesClient client) {
    this.client = client;
    informer = Informers.create(client.resources(FailoverRecord.class).inAnyNamespace());
    informer.itemStore(new ReducedItemStore<>(FailoverRecordWriter::trimmed));
  }

  /** Starts the informer without waiting for it, so topologies work even if this CRD is missing. */
  public void start() {
    Informers.startInBackground(informer);
  }

  boolean hasSynced() {
    return informer.hasSynced();
  }

  /** Returns the latest unfinished record of a topology object. */
  Optional<FailoverRecord> findUnfinished(HasMetadata owner) {
    return recordsOf(owner).stream()
        .filter(one -> Owners.controls(owner, one))
        .filter(one -> one.getMetadata().getLabels().containsKey(LABEL_UNDER_WAY))
        .max(Comparator.comparingLong(FailoverRecordWriter::epoch))
        .map(one -> client.resource(one).get());
  }

  /** Deletes an object's oldest records, so that one more stays within the limit. */
  void pruneOldest(HasMetadata owner) {
    List<FailoverRecord> all = recordsOf(owner);
    int surplus = all.size() - HISTORY_LIMIT + 1;
    if (surplus > 0) {
      Thread.ofVirtual()
          .name("records-surplus")
          .start(() -> all.subList(0, surplus).forEach(this::delete));
    }
  }

  private void delete(FailoverRecord record) {
    try {
      client.resource(record).delete();
    } catch (KubernetesClientException e) {
      LOG.warn(
          "can't delete FailoverRecord {}: {}", record.getMetadata().getName(), e.getMessage());
    }
  }

  /**
   * Queues a record for writing. Its progress is written later, because clients wait for the steps.
   */
  void enqueue(HasMetadata owner, FailoverRecordSpec spec) {
    FailoverRecord record = record(owner, spec);
    lock.lock();
    try {
      pending.put(key(record), record);
    } finally {
      lock.unlock();
    }
    if (spec.finished() || informer.getStore().getByKey(key(record)) == null) {
      startWriting();
    } else {
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::startWriting);
    }
  }

  private void startWriting() {
    lock.lock();
    try {
      if (!writing && !closed) {
        writing = true;
        Thread.ofVirtual().name("records").start(this::writePending);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Stops writing. Pending records are left to the next leader. */
  @Override
  public void close() {
    closed = true;
    informer.stop();
  }

  private List<FailoverRecord> recordsOf(HasMetadata owner) {
    return historyOf(owner, Indexes.in(informer, owner.getMetadata().getNamespace()));
  }

  /** Returns an object's records, oldest first. Epochs may start again after a restore. */
  static List<FailoverRecord> historyOf(HasMetadata owner, Collection<FailoverRecord> all) {
    return all.stream()
        .filter(record -> Owners.controls(owner, record) || isRestoredFor(owner, record))
        .sorted(
            Comparator.comparing((FailoverRecord record) -> Owners.controls(owner, record))
                .thenComparingLong(FailoverRecordWriter::epoch))
        .toList();
  }

  /** A tool such as Velero restores objects without their owner references. */
  private static boolean isRestoredFor(HasMetadata owner, FailoverRecord record) {
    Map<String, String> labels = record.getMetadata().getLabels();
    return Owners.controllerOf(record).isEmpty()
        && owner.getKind().equals(labels.get(Names.LABEL_TOPOLOGY_KIND))
        && owner.getMetadata().getName().equals(labels.get(Names.LABEL_TOPOLOGY));
  }

  private void writePending() {
    int failures = 0;
    for (Optional<FailoverRecord> next = takeNext(); next.isPresent(); next = takeNext()) {
      try {
        client.resource(next.get()).patch(context());
        failures = 0;
      } catch (KubernetesClientException e) {
        failures++;
        LOG.warn("can't write FailoverRecord {}: {}", key(next.get()), e.getMessage());
        if (failures < MAX_ATTEMPTS) {
          requeue(next.get());
        }
        try {
          Thread.sleep(RETRIES.delayAfter(failures));
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  private Optional<FailoverRecord> takeNext() {
    lock.lock();
    try {
      if (closed || pending.isEmpty()) {
        writing = false;
        return Optional.empty();
      }
      return Optional.ofNullable(pending.remove(pending.keySet().iterator().next()));
    } finally {
      lock.unlock();
    }
  }

  private void requeue(FailoverRecord record) {
    lock.lock();
    try {
      pending.putIfAbsent(key(record), record);
    } finally {
      lock.unlock();
    }
  }

  private static PatchContext context() {
    return new PatchContext.Builder()
        .withPatchType(PatchType.SERVER_SIDE_APPLY)
        .withFieldManager(FIELD_MANAGER)
        .withForce(true)
        .build();
  }

  /**
   * The name depends only on object and epoch, so a restarted runtime continues the same record.
   */
  static FailoverRecord record(HasMetadata owner, FailoverRecordSpec spec) {
    var labels =
        new TreeMap<>(
            Map.of(
                "app.kubernetes.io/managed-by",
                "upm-runtime",
                Names.LABEL_TOPOLOGY_KIND,
                owner.getKind(),
                Names.LABEL_TOPOLOGY,
                owner.getMetadata().getName(),
                Names.LABEL_EPOCH,
                String.valueOf(spec.epoch())));
    if (!spec.finished()) {
      labels.put(LABEL_UNDER_WAY, "true");
    }
    var record = new FailoverRecord();
    record.setMetadata(
        new ObjectMetaBuilder()
            .withName(
                "%s-%d-%s"
                    .formatted(
                        owner.getMetadata().getName(),
                        spec.epoch(),
                        owner.getMetadata().getUid().substring(0, UID_DIGITS)))
            .withNamespace(owner.getMetadata().getNamespace())
            .withLabels(labels)
            .withOwnerReferences(Owners.controller(owner))
            .build());
    record.setSpec(spec);
    return record;
  }

  private static String key(FailoverRecord record) {
    return record.getMetadata().getNamespace() + "/" + record.getMetadata().getName();
  }

  private static long epoch(FailoverRecord record) {
    return Long.parseLong(record.getMetadata().getLabels().getOrDefault(Names.LABEL_EPOCH, "0"));
  }

  private static FailoverRecord trimmed(FailoverRecord record) {
    var copy = new FailoverRecord();
    copy.setMetadata(
        new ObjectMetaBuilder()
            .withName(record.getMetadata().getName())
            .withNamespace(record.getMetadata().getNamespace())
            .withUid(record.getMetadata().getUid())
            .withResourceVersion(record.getMetadata().getResourceVersion())
            .withLabels(record.getMetadata().getLabels())
            .withOwnerReferences(record.getMetadata().getOwnerReferences())
            .build());
    return copy;
  }
}
