package io.upm.plugin.redis.importing;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Acts as the master of the local server during an import. A replica executes whatever its master
 * sends, so the server never connects to the import's source itself.
 *
 * <p>The relay listens whenever the server is {@linkplain ImportHold held}, also without a source,
 * because a replica whose link is down refuses to serve the other units. It outlives the actions,
 * and ends with the plugin's lifecycle.
 */
public final class ImportRelay implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration LINK_TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_WORD_BYTES = 4096;

  private final InetSocketAddress address;

  /** Hands the server's next link to a thread that has a snapshot for it. */
  private final SynchronousQueue<TargetLink> linksForSnapshot = new SynchronousQueue<>();

  private @Nullable ServerSocket listener;
  private volatile @Nullable TargetLink link;
  private volatile boolean snapshotIsReady;

  /** A server that fails to load a snapshot has already dropped its data, including the marker. */
  private volatile @Nullable RedisImportMarker markerInTransit;

  private volatile @Nullable SourceFollower follower;

  public ImportRelay() {
    this(new InetSocketAddress(RedisEngine.NO_SOURCE_HOST, RedisEngine.IMPORT_RELAY_PORT));
  }

  /** Creates a relay for a server that reaches it through a port forwarding. */
  public ImportRelay(InetSocketAddress address) {
    this.address = address;
  }

  /** Starts or stops the relay as the server's state requires. It is called after each probe. */
  public Health maintain(Instance instance, Accounts accounts, Health health) {
    if (!health.facts().containsKey("readOnly")) {
      return health;
    }
    try {
      if (!RedisEngine.isImportRelay(
          health.facts().getOrDefault("sourceHost", ""),
          health.facts().getOrDefault("sourcePort", ""))) {
        stopIfUnused(instance);
        return health;
      }
      listen(instance, accounts);
      if (openLink().isEmpty()) {
        try (RedisSession session = administrator(instance, accounts)) {
          ImportHold.disableReplicationTls(session);
        }
      }
    } catch (IOException | RedisFailure e) {
      return health.withFact("import", "its relay can't be started: " + e.getMessage());
    }
    String usedMemory = health.gauges().getOrDefault("usedMemory", "");
    follower()
        .filter(_ -> usedMemory.matches("\\d{1,18}"))
        .ifPresent(running -> running.checkMemory(Long.parseLong(usedMemory)));
    String command =
        "upm import %s -n %s".formatted(instance.identity().set(), instance.identity().namespace());
    if (follower().filter(SourceFollower::isRunning).isPresent()) {
      return health.withFact(
          Health.ADVICE + "cutover",
          "It refuses writes until its import is cut over. To see the progress, run: " + command);
    }
    return snapshotIsReady || markerInTransit != null
        ? health
        : health.withFact(
            Health.ADVICE + "import",
            "It refuses writes, because an import is unfinished and isn't copying. To resume it, run: "
                + command);
  }

  /** The probe may be older than a link that an action has just set up. */
  private synchronized void stopIfUnused(Instance instance) throws IOException {
    if (openLink().isEmpty() && !snapshotIsReady) {
      closeListener();
      markerInTransit = null;
      Files.deleteIfExists(ImportHold.file(instance));
    }
  }

  private synchronized void listen(Instance instance, Accounts accounts) throws IOException {
    if (listener == null) {
      var socket = new ServerSocket();
      try {
        socket.setReuseAddress(true);
        socket.bind(address);
      } catch (IOException e) {
        socket.close();
        throw e;
      }
      listener = socket;
      Thread.ofVirtual().name("import-relay").start(() -> accept(socket, instance, accounts));
    }
  }

  private void accept(ServerSocket socket, Instance instance, Accounts accounts) {
    try (socket) {
      while (!socket.isClosed()) {
        Socket client = socket.accept();
        Thread.ofVirtual().name("import-link").start(() -> serve(client, instance, accounts));
      }
    } catch (IOException e) {
      synchronized (this) {
        if (socket.equals(listener)) {
          listener = null;
        }
      }
    }
    signalChange();
  }

  private void serve(Socket socket, Instance instance, Accounts accounts) {
    try (socket) {
      socket.setTcpNoDelay(true);
      var connection = new RespConnection(socket);
      connection.setTimeout(TIMEOUT);
      List<String> psync = shakeHands(connection, instance);
      var accepted = new TargetLink(connection, Math.max(0, Long.parseLong(psync.get(2)) - 1));
      if (snapshotIsReady) {
        link = accepted;
        if (linksForSnapshot.offer(accepted, TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
          accepted.serve(() -> {
            markerInTransit = null;
            signalChange();
          });
        }
        accepted.close();
      } else if (psync.get(1).equals("?")) {
        holdAgain(instance, accounts);
      } else {
        resume(accepted, psync.get(1));
      }
    } catch (IOException | RedisFailure | InterruptedException | NumberFormatException e) {
      // The server connects again as long as it is held.
    }
  }

  private void resume(TargetLink accepted, String replicationId) throws IOException {
    accepted.continueHistory(replicationId);
    RedisImportMarker lost = markerInTransit;
    if (lost != null) {
      accepted.send(lost.loadCommand());
      markerInTransit = null;
    }
    link = accepted;
    signalChange();
    accepted.serve(() -> {});
  }

  /** The server asks for a full sync, as after a restart, but there is no snapshot to send. */
  private static void holdAgain(Instance instance, Accounts accounts) throws RedisFailure {
    try (RedisSession session = administrator(instance, accounts)) {
      if (session.info().isImporting()) {
        ImportHold.apply(session);
      }
    }
  }

  /** Answers a replica's handshake, and returns its {@code PSYNC} command. */
  private static List<String> shakeHands(RespConnection connection, Instance instance)
      throws IOException, RedisFailure {
    boolean authenticated = false;
    while (true) {
      List<String> words =
          RespConnection.elements(connection.read(MAX_WORD_BYTES)).stream()
              .map(String::valueOf)
              .toList();
      String name = words.isEmpty() ? "" : words.getFirst().toUpperCase(Locale.ROOT);
      if (name.equals("PSYNC") && authenticated && words.size() == 3) {
        return words;
      }
      if (name.equals("AUTH") && words.size() == 3) {
        // Others in the Pod must not get the data, so the server itself verifies the login.
        RedisSession.open(
                RedisLogin.local(instance, text(words.get(1)), Password.of(text(words.get(2)))),
                TIMEOUT)
            .close();
        authenticated = true;
      } else if (!name.equals("PING") && !name.equals("REPLCONF")) {
        throw new IOException("this is not the handshake of a replica");
      }
      RespConnection.write(connection.output(), name.equals("PING") ? "+PONG\r\n" : "+OK\r\n");
      connection.output().flush();
    }
  }

  private static String text(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  private static RedisSession administrator(Instance instance, Accounts accounts)
      throws RedisFailure {
    return RedisSession.open(RedisLogin.administrator(instance, accounts), TIMEOUT);
  }

  private Optional<TargetLink> openLink() {
    return Optional.ofNullable(link).filter(TargetLink::isOpen);
  }

  /**
   * Returns the link of a held server as soon as it accepts commands. It listens again if a probe
   * from before the hold has stopped the listener.
   */
  synchronized TargetLink awaitLink(Instance instance, Accounts accounts)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + LINK_TIMEOUT.toNanos();
    for (long left = LINK_TIMEOUT.toNanos(); left > 0; left = deadline - System.nanoTime()) {
      listen(instance, accounts);
      Optional<TargetLink> found = openLink().filter(TargetLink::isStreaming);
      if (found.isPresent()) {
        return found.get();
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    throw noLink();
  }

  /** Wakes {@link #awaitLink} when a link streams, or the listener's port is free again. */
  private synchronized void signalChange() {
    notifyAll();
  }

  /** Makes the server ask for a full sync, and sends the snapshot, which contains the marker. */
  TargetLink replaceData(RedisImportMarker marker, TargetLink.Writer snapshot)
      throws IOException, InterruptedException {
    TargetLink next;
    snapshotIsReady = true;
    try {
      openLink().ifPresent(TargetLink::close);
      next = linksForSnapshot.poll(LINK_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } finally {
      snapshotIsReady = false;
    }
    if (next == null) {
      throw noLink();
    }
    markerInTransit = marker;
    next.sendSnapshot(snapshot);
    return next;
  }

  private static IOException noLink() {
    return new IOException(
        "the UnitSet's server did not connect to its agent within %d s"
            .formatted(LINK_TIMEOUT.toSeconds()));
  }

  /** Returns the follower, which may have stopped with a failure. */
  Optional<SourceFollower> follower() {
    return Optional.ofNullable(follower);
  }

  void follow(SourceFollower next) {
    stopFollowing();
    follower = next;
    next.start();
  }

  void stopFollowing() {
    follower().ifPresent(SourceFollower::stop);
    follower = null;
  }

  private synchronized void closeListener() {
    try {
      if (listener != null) {
        listener.close();
      }
    } catch (IOException e) {
      // It is closed either way.
    }
    listener = null;
  }

  @Override
  public void close() {
    closeListener();
    openLink().ifPresent(TargetLink::close);
    stopFollowing();
  }
}
