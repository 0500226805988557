package io.upm.link.client;

import io.upm.link.ClusterGateway;
import io.upm.link.protocol.LinkKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link. It serves a gateway to the hub that its store names, and reports its status there.
 *
 * <p>With a join token, it first saves a new key, then registers that key, and only then replaces
 * its previous key and removes the token. After a crash at any point, the same steps complete the
 * join. If the hub refuses the token, the link goes on with its previous key.
 */
public final class LinkClient implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LinkClient.class);
  private static final String VERSION = readVersion();

  private final LinkStore store;
  private final HubDialer.LinkProcess process;
  private final Semaphore statusChanges = new Semaphore(0);
  private final Thread thread = Thread.ofVirtual().name("link").unstarted(this::reconcileForever);
  private volatile @Nullable HubDialer dialer;

  /** The stored credentials for which the dialer was started. */
  private @Nullable LinkCredentials applied;

  /** Why those credentials can't be used, or why the hub has refused their token. */
  private String refusal = "";

  private boolean reported;
  private String lastLogged = "";

  private LinkClient(
      ClusterGateway gateway, LinkStore store, LinkTimings timings, Map<String, String> variables) {
    this.store = store;
    this.process =
        new HubDialer.LinkProcess(
            UUID.randomUUID().toString(), gateway, timings, variables, statusChanges::release);
  }

  /** Starts a link that uses no proxy. It returns at once. */
  public static LinkClient start(ClusterGateway gateway, LinkStore store) {
    return start(gateway, store, LinkTimings.DEFAULT, Map.of());
  }

  /**
   * Starts a link, and returns at once.
   *
   * @param environment may have {@code HTTPS_PROXY} and {@code NO_PROXY}
   */
  public static LinkClient start(
      ClusterGateway gateway,
      LinkStore store,
      LinkTimings timings,
      Map<String, String> environment) {
    var client = new LinkClient(gateway, store, timings, environment);
    client.thread.start();
    return client;
  }

  /** Returns the version of the jar, or "development" for classes in a folder. */
  public static String version() {
    return VERSION;
  }

  /** Returns the number of the hub's replicas that the link is connected to. */
  public int connections() {
    HubDialer current = dialer;
    return current == null ? 0 : current.connections();
  }

  public boolean isRunning() {
    return thread.isAlive();
  }

  private void reconcileForever() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        statusChanges.drainPermits();
        try {
          reconcile();
        } catch (IOException e) {
          // The connections stay, so that the hub learns why the API server is unreachable.
          logOnce("The link can't use its Secret, and tries again: %s.".formatted(e.getMessage()));
        }
        var _ =
            statusChanges.tryAcquire(
                process.timings().storePoll().toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      stopDialer();
    }
  }

  private void reconcile() throws IOException {
    Optional<LinkStore.Entry> found = store.read();
    if (found.isEmpty()) {
      stopDialer();
      applied = null;
      logOnce("The link waits for its Secret. To join a hub, run \"upm cluster join\".");
      return;
    }
    LinkStore.Entry entry = found.get();
    LinkCredentials stored = entry.credentials();
    if (stored.isJoining() && stored.nextKey().isEmpty()) {
      var _ = write(entry, stored.withNextKey(LinkKey.generate()), LinkStatus.NONE);
      statusChanges.release();
      return;
    }
    // A user who repeats a refused join removes the status, and expects a new attempt.
    boolean repeated = reported && entry.status().equals(LinkStatus.NONE) && stored.isJoining();
    if (!stored.equals(applied) || repeated) {
      String clusterUid = store.clusterUid();
      applied = stored;
      refusal = "";
      reported = false;
      startDialer(stored, clusterUid);
    }
    fallBackIfTokenIsRefused(stored);
    saveProgress(entry);
  }

  private void fallBackIfTokenIsRefused(LinkCredentials stored) throws IOException {
    HubDialer current = dialer;
    if (current != null
        && refusal.isEmpty()
        && stored.isJoining()
        && !stored.key().isEmpty()
        && !current.wasWelcomed()
        && current.status().is(LinkStatus.REFUSED)) {
      String message = current.status().message();
      startDialer(stored.withoutToken(), store.clusterUid());
      refusal = message;
    }
  }

  private void saveProgress(LinkStore.Entry entry) throws IOException {
    HubDialer current = dialer;
    // The status is read first, so that Connected is never saved together with the token.
    LinkStatus status = statusOf(current);
    LinkCredentials stored = entry.credentials();
    boolean joined =
        stored.isJoining() && refusal.isEmpty() && current != null && current.wasWelcomed();
    if (status.equals(LinkStatus.NONE)) {
      return;
    }
    logOnce(status.message());
    LinkCredentials next = joined ? stored.afterJoin() : stored;
    if ((!joined && status.equals(entry.status())) || write(entry, next, status)) {
      applied = next;
      reported = true;
    }
  }

  private LinkStatus statusOf(@Nullable HubDialer current) {
    LinkStatus status = current == null ? LinkStatus.NONE : current.status();
    if (refusal.isEmpty()) {
      return status;
    }
    return status.is(LinkStatus.CONNECTED)
        ? new LinkStatus(
            LinkStatus.REFUSED,
            "%s The link stays connected as cluster %s.".formatted(refusal, status.cluster()),
            status.cluster())
        : LinkStatus.refused(refusal);
  }

  private boolean write(LinkStore.Entry read, LinkCredentials credentials, LinkStatus status)
      throws IOException {
    return store.replace(new LinkStore.Entry(credentials, status, read.revision()));
  }

  private void startDialer(LinkCredentials credentials, String clusterUid) {
    stopDialer();
    if (!credentials.isJoining() && credentials.key().isEmpty()) {
      refusal = "The link's Secret has neither a token nor a key. Run \"upm cluster join\".";
      return;
    }
    try {
      dialer = HubDialer.start(process, credentials, clusterUid);
    } catch (IllegalArgumentException e) {
      refusal = String.valueOf(e.getMessage());
    }
  }

  private void stopDialer() {
    Optional.ofNullable(dialer).ifPresent(HubDialer::close);
    dialer = null;
  }

  private void logOnce(String message) {
    if (!message.equals(lastLogged)) {
      lastLogged = message;
      LOG.info("{}", message);
    }
  }

  private static String readVersion() {
    var properties = new Properties();
    try (InputStream file =
        LinkClient.class.getResourceAsStream("/META-INF/maven/io.upm/upm-link/pom.properties")) {
      if (file != null) {
        properties.load(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties.getProperty("version", "development");
  }

  /** Returns when the connections are closed. The gateway stays open. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
