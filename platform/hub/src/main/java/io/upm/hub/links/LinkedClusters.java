package io.upm.hub.links;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.fleet.FleetServices;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this replica's fleet equal to the table of clusters, and saves the clusters' rows. While
 * the store is down, the fleet stays as it is, and known links can still connect.
 */
final class LinkedClusters implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LinkedClusters.class);
  private static final String CHANGE_KEY = "clusters";

  /** A notice may be lost while the store is down, so the table is also read at this interval. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

  private final FleetServices services;
  private final ClusterSnapshots snapshots;
  private final Map<String, LinkedCluster> byId = new ConcurrentHashMap<>();
  private final Semaphore notices = new Semaphore(0);
  private final Consumer<ChangeFeed.Notice> subscriber = this::onNotice;
  private final Thread thread = Thread.ofVirtual().name("clusters").unstarted(this::followForever);

  /** The rows that the fleet reflects. */
  private Set<ClusterRow> applied = Set.of();

  private volatile boolean loaded;
  private volatile boolean closed;

  LinkedClusters(FleetServices services) {
    this.services = services;
    this.snapshots = new ClusterSnapshots(services.database());
  }

  void start() {
    services.feed().subscribe(subscriber);
    refreshIfPossible();
    thread.start();
  }

  /** Whether the table has been read. Until then, the clusters and their labels are missing. */
  boolean isLoaded() {
    return loaded;
  }

  Optional<LinkedCluster> byKey(String keyDigest) {
    return byId.values().stream().filter(one -> one.row().keyDigest().equals(keyDigest)).findAny();
  }

  /** Applies a change of the table here, and announces it to the other replicas. */
  void publishChange() {
    refreshIfPossible();
    services.feed().publishStoreChange(CHANGE_KEY);
  }

  /** Reads the table, and returns its rows. */
  synchronized List<ClusterRow> refresh() {
    List<ClusterRow> rows = services.database().read(ClusterTable::all);
    Set<ClusterRow> current = Set.copyOf(rows);
    if (!closed && !current.equals(applied)) {
      int clusters = services.fleet().all().size();
      Set<String> ids = rows.stream().map(ClusterRow::id).collect(Collectors.toSet());
      List.copyOf(byId.keySet()).stream().filter(id -> !ids.contains(id)).forEach(this::remove);
      rows.forEach(this::apply);
      applied = current;
      services
          .feed()
          .publish(clusters == services.fleet().all().size() ? CHANGE_KEY : "all", _ -> true);
    }
    loaded = true;
    return rows;
  }

  private void apply(ClusterRow row) {
    FleetCluster local = services.fleet().local();
    LinkedCluster known = byId.get(row.id());
    if (row.isLocal()) {
      local.setRegistration(row.registration());
    } else if (known != null) {
      known.update(row);
    } else if (row.name().equals(local.name())) {
      LOG.error(
          "The linked cluster {} is ignored, because the hub's own cluster has the same name."
              + " Change hub.clusterName.",
          row.name());
    } else {
      var linked = new LinkedCluster(row, services.feed(), services.database().replicas());
      snapshots.restore(row.id(), linked.cluster());
      byId.put(row.id(), linked);
      services.fleet().add(linked.cluster().start());
    }
  }

  private void remove(String id) {
    LinkedCluster linked = byId.remove(id);
    if (linked != null) {
      services.fleet().remove(linked.cluster());
      linked.close();
    }
  }

  private void onNotice(ChangeFeed.Notice notice) {
    if (notice.key().equals(CHANGE_KEY)) {
      notices.release();
    }
  }

  private void followForever() {
    try {
      while (true) {
        var _ = notices.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        notices.drainPermits();
        if (closed) {
          return;
        }
        refreshIfPossible();
        services.fleet().all().forEach(FleetCluster::confirmViewers);
        useStore(() -> byId.values().forEach(linked -> linked.saveSnapshotIfDue(snapshots)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void refreshIfPossible() {
    useStore(this::refresh);
  }

  /** What fails is repeated in the next round. The store logs its own failures. */
  private static void useStore(Runnable task) {
    try {
      task.run();
    } catch (ApiProblem e) {
      LOG.debug("The clusters can't be read or saved: {}", e.detail());
    } catch (RuntimeException e) {
      LOG.error("The clusters can't be read or saved.", e);
    }
  }

  @Override
  public void close() {
    closed = true;
    services.feed().unsubscribe(subscriber);
    notices.release();
    try {
      if (thread.isAlive() && thread.join(POLL_INTERVAL)) {
        useStore(() ->
            byId.values()
                .forEach(linked -> linked.saveSnapshotOlderThan(Duration.ZERO, snapshots)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    byId.values().forEach(LinkedCluster::close);
  }
}
