package io.upm.hub.links;

import io.upm.hub.api.ChangeFeed;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.store.HubReplicas;
import io.upm.link.ClusterGateway;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.link.protocol.FrameChannel;
import io.upm.link.protocol.RequestSender;
import io.upm.operations.ReleaseFloor;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A registered cluster, and the connection of its link to this replica. It has at most one
 * connection, and only one that was authenticated with its current key.
 */
final class LinkedCluster implements ClusterGateway, AutoCloseable {
  private static final Duration SNAPSHOT_INTERVAL = Duration.ofMinutes(1);

  /**
   * @param process the id of the link's process
   */
  record Connection(FrameChannel channel, RequestSender sender, String process, String keyDigest) {}

  private final FleetCluster cluster;
  private final HubReplicas replicas;
  private volatile ClusterRow row;
  private volatile @Nullable Connection connection;
  private volatile String disconnectReason = "";
  private boolean closed;

  /** The time of the rows that were last saved; null while there were never any to save. */
  private @Nullable Instant savedAt;

  LinkedCluster(ClusterRow row, ChangeFeed feed, HubReplicas replicas) {
    this.row = row;
    this.replicas = replicas;
    this.cluster = new FleetCluster(row.name(), this, feed);
    cluster.setRegistration(row.registration());
  }

  FleetCluster cluster() {
    return cluster;
  }

  ClusterRow row() {
    return row;
  }

  @Override
  public GatewayResponse send(GatewayRequest request) throws IOException {
    Connection current = connection;
    if (current != null && current.channel().isOpen()) {
      return current.sender().send(request);
    }
    if (row.keyDigest().isEmpty()) {
      throw new IOException("its link has not joined yet");
    }
    throw new IOException(
        (replicas.running().size() > 1
                ? "its link is not connected to this replica of the hub"
                : "its link is not connected")
            + disconnectReason);
  }

  /** A link whose key was replaced is disconnected. It learns why when it connects again. */
  synchronized void update(ClusterRow stored) {
    row = stored;
    cluster.setRegistration(stored.registration());
    Connection current = connection;
    if (current != null && !current.keyDigest().equals(stored.keyDigest())) {
      current.channel().close("another link has joined in its place");
    }
  }

  /** A cluster below the floor would drop the fields that it doesn't know from the hub's writes. */
  void requireSupported(String linkVersion) throws LinkRefusal {
    if (ReleaseFloor.excludes(linkVersion)) {
      String reason =
          "UPM in cluster %s has version %s, and this hub needs %s or later. Upgrade UPM there."
              .formatted(row.name(), linkVersion, ReleaseFloor.VERSION);
      disconnectReason = " (%s)".formatted(reason);
      throw LinkRefusal.temporary(reason);
    }
  }

  /**
   * Makes a connection the cluster's. One from the same process replaces the previous one, which
   * the link has given up.
   *
   * @param welcome runs before any request is sent
   */
  synchronized void attach(Connection next, Runnable welcome) throws LinkRefusal {
    if (closed || !next.keyDigest().equals(row.keyDigest())) {
      throw LinkRefusal.temporary("Cluster %s has just been changed.".formatted(row.name()));
    }
    Connection current = connection;
    if (current != null && current.channel().isOpen()) {
      if (!current.process().equals(next.process())) {
        throw LinkRefusal.temporary(
            ("Another link is connected as cluster %s with the same key. If this lasts, the Secret"
                    + " upm-link was copied: register this cluster under a name of its own.")
                .formatted(row.name()));
      }
      current.channel().close("its link has connected again");
    }
    welcome.run();
    connection = next;
    next.channel().onClose(reason -> disconnectReason = " (%s)".formatted(reason));
  }

  /** Saves the rows each minute, and once more when the cluster has become unreachable. */
  void saveSnapshotIfDue(ClusterSnapshots snapshots) {
    saveSnapshotOlderThan(SNAPSHOT_INTERVAL, snapshots);
  }

  /** Only one thread at a time calls this. */
  void saveSnapshotOlderThan(Duration age, ClusterSnapshots snapshots) {
    FleetCluster.Reachability state = cluster.reachability();
    boolean reachable = state.outage() == null;
    Instant time = reachable ? Instant.now() : state.since();
    boolean due =
        savedAt == null
            ? cluster.wasEverReachable()
            : savedAt.plus(reachable ? age : Duration.ZERO).isBefore(time);
    if (due) {
      snapshots.save(row.id(), cluster.snapshot(), time);
      savedAt = time;
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    cluster.close();
    Connection current = connection;
    if (current != null) {
      current.channel().close("the hub has closed the connection");
    }
  }
}
