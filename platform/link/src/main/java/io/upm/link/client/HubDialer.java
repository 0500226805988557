package io.upm.link.client;

import io.upm.link.ClusterGateway;
import io.upm.link.protocol.FrameChannel;
import io.upm.link.protocol.LinkKey;
import io.upm.link.protocol.LinkMessages;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one connection to each replica of the hub, with one key.
 *
 * <p>All replicas are behind one address, and each heartbeat lists them. So the dialer connects
 * again and again until it has reached them all, and drops a connection to a replica that it
 * already has.
 */
final class HubDialer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HubDialer.class);

  /**
   * What stays the same while the link's process runs.
   *
   * @param id a random one, by which the hub tells a reconnect from a second link with the same key
   * @param onStatus is called when the status may have changed
   */
  record LinkProcess(
      String id,
      ClusterGateway gateway,
      LinkTimings timings,
      Map<String, String> environment,
      Runnable onStatus) {}

  private final LinkProcess process;
  private final LinkTimings timings;
  private final String clusterUid;
  private final LinkKey key;
  private final HubEndpoint hub;
  private final Map<String, FrameChannel> connections = new ConcurrentHashMap<>();
  private final Semaphore changes = new Semaphore(0);
  private final Thread thread = Thread.ofVirtual().name("link-dialer").unstarted(this::dialForever);
  private volatile Set<String> replicas = Set.of();
  private volatile LinkStatus status = LinkStatus.NONE;
  private volatile String cluster = "";
  private volatile boolean closed;

  /** Empty once the hub has registered the key. */
  private String token;

  /** The number of attempts since the last one that succeeded. */
  private int attempts;

  private HubDialer(LinkProcess process, LinkCredentials credentials, String clusterUid) {
    this.process = process;
    this.timings = process.timings();
    this.clusterUid = clusterUid;
    this.token = credentials.token();
    this.key = LinkKey.parse(credentials.isJoining() ? credentials.nextKey() : credentials.key());
    this.hub = new HubEndpoint(credentials, process.environment(), timings.connectTimeout());
  }

  /**
   * @throws IllegalArgumentException with a message for the user if the credentials are invalid
   */
  static HubDialer start(LinkProcess process, LinkCredentials credentials, String clusterUid) {
    var dialer = new HubDialer(process, credentials, clusterUid);
    dialer.thread.start();
    return dialer;
  }

  LinkStatus status() {
    return status;
  }

  /** Whether the hub has accepted the key at any time. */
  boolean wasWelcomed() {
    return !cluster.isEmpty();
  }

  int connections() {
    return connections.size();
  }

  private void dialForever() {
    try {
      while (!closed) {
        changes.drainPermits();
        if (!connections.isEmpty() && connections.keySet().containsAll(replicas)) {
          reportConnected();
          pause(ChronoUnit.DAYS.getDuration());
        } else {
          pause(attempt());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      closeConnections();
    }
  }

  /** A lost connection or a new replica ends the pause, and the search starts quickly again. */
  private void pause(Duration duration) throws InterruptedException {
    if (changes.tryAcquire(duration.toMillis(), TimeUnit.MILLISECONDS)) {
      attempts = 0;
      // Keeps a connection that always ends at once from becoming a busy loop.
      Thread.sleep(timings.afterFailures(1));
    }
  }

  /** Tries to reach a further replica, and returns the pause until the next attempt. */
  private Duration attempt() throws InterruptedException {
    String failure = "";
    attempts++;
    try {
      connect();
    } catch (HubConnection.RefusedException e) {
      failure = String.valueOf(e.getMessage());
      if (!e.temporary && connections.isEmpty()) {
        report(LinkStatus.refused(failure));
        changes.drainPermits();
        return timings.afterRefusal();
      }
    } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
      failure = hub.explain(e);
    }
    if (!connections.isEmpty()) {
      reportConnected();
      return timings.afterSearches(attempts);
    }
    if (!failure.isEmpty()) {
      report(new LinkStatus(LinkStatus.UNREACHABLE, failure, cluster));
    }
    return timings.afterFailures(attempts);
  }

  private void connect()
      throws IOException,
          ExecutionException,
          TimeoutException,
          InterruptedException,
          HubConnection.RefusedException {
    var connection = new HubConnection(process.gateway(), this::setReplicas);
    FrameChannel channel = connection.channel();
    boolean kept = false;
    try {
      LinkMessages.Challenge challenge = connection.open(hub, timings.connectTimeout());
      if (connections.containsKey(challenge.replica())) {
        return;
      }
      LinkMessages.Welcome welcome =
          connection.authenticate(hello(challenge), timings.connectTimeout());
      token = "";
      attempts = 0;
      cluster = welcome.cluster();
      replicas = welcome.replicas();
      keep(challenge.replica(), channel);
      kept = true;
    } finally {
      if (!kept) {
        channel.close("the link doesn't need this connection");
      }
    }
  }

  private LinkMessages.Hello hello(LinkMessages.Challenge challenge) {
    return new LinkMessages.Hello(
        key.publicKey(),
        key.sign(challenge.nonce()),
        token,
        clusterUid,
        process.id(),
        LinkClient.version(),
        timings.heartbeat().toMillis());
  }

  private void keep(String replica, FrameChannel channel) {
    connections.put(replica, channel);
    channel.startHeartbeats(timings.heartbeat(), connections::keySet);
    channel.onClose(reason -> {
      LOG.info("The connection to replica {} of the hub has ended: {}.", replica, reason);
      connections.remove(replica, channel);
      changes.release();
    });
  }

  /** Replicas may disagree for a moment, and the latest heartbeat counts. */
  private void setReplicas(Set<String> running) {
    if (!running.equals(replicas)) {
      replicas = running;
      changes.release();
    }
  }

  private void reportConnected() {
    Set<String> running = replicas;
    long reached = running.stream().filter(connections::containsKey).count();
    String message = "The link is connected to %s as cluster %s.".formatted(hub.origin(), cluster);
    if (reached < running.size()) {
      message += " It has reached %d of the hub's %d replicas.".formatted(reached, running.size());
      if (LinkTimings.hasSearchedLong(attempts)) {
        message +=
            " The others show this cluster as unreachable. Turn off session affinity in the hub's"
                + " load balancer, and check that all replicas are ready.";
      }
    }
    report(new LinkStatus(LinkStatus.CONNECTED, message, cluster));
  }

  private void report(LinkStatus next) {
    if (!next.equals(status)) {
      status = next;
      process.onStatus().run();
    }
  }

  private void closeConnections() {
    connections.values().forEach(channel -> channel.close("the link has closed it"));
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    closeConnections();
    hub.close();
  }
}
