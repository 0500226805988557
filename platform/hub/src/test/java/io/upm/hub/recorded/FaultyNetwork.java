package io.upm.hub.recorded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * A load balancer on the loopback address between links and hubs, which a test can cut. A cut is a
 * black hole: a connection that has lost bytes stays silent in that direction, and doesn't even
 * pass on its end. So only heartbeats can notice it.
 */
public final class FaultyNetwork implements AutoCloseable {
  /** The directions in which bytes are lost. */
  public enum Cut {
    NONE,
    TO_HUB,
    TO_LINK,
    BOTH_WAYS
  }

  private final ServerSocket listener;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicInteger accepted = new AtomicInteger();
  private final AtomicInteger endedAsIdle = new AtomicInteger();
  private volatile List<Integer> ports = List.of();
  private volatile Cut cut = Cut.NONE;
  private volatile Duration idleTimeout = Duration.ZERO;

  public FaultyNetwork(int port) throws IOException {
    this(new ServerSocket(0, 128, InetAddress.getLoopbackAddress()), port);
  }

  /**
   * @param listener may terminate TLS
   */
  public FaultyNetwork(ServerSocket listener, int port) {
    this.listener = listener;
    balanceOver(port);
    Thread.startVirtualThread(this::acceptAll);
  }

  public int port() {
    return listener.getLocalPort();
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + port());
  }

  /** New connections go to these ports in turn. */
  public void balanceOver(int... hubPorts) {
    ports = IntStream.of(hubPorts).boxed().toList();
  }

  public void cut(Cut directions) {
    cut = directions;
  }

  /** Ends each new connection on which either direction is silent for this long. */
  public void endIdleConnectionsAfter(Duration timeout) {
    idleTimeout = timeout;
  }

  public int connections() {
    return accepted.get();
  }

  public int endedAsIdle() {
    return endedAsIdle.get();
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket link = listener.accept();
        List<Integer> targets = ports;
        int port = targets.get(accepted.getAndIncrement() % targets.size());
        sockets.add(link);
        Thread.startVirtualThread(() -> forward(link, port));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void forward(Socket link, int port) {
    try {
      var hub = new Socket(InetAddress.getLoopbackAddress(), port);
      sockets.add(hub);
      Thread.startVirtualThread(() -> copy(hub, link, Cut.TO_LINK));
      copy(link, hub, Cut.TO_HUB);
    } catch (IOException hubDown) {
      closeQuietly(link);
    }
  }

  private void copy(Socket from, Socket to, Cut direction) {
    var lost = new AtomicBoolean();
    try {
      to.setTcpNoDelay(true);
      from.setSoTimeout((int) idleTimeout.toMillis());
      var buffer = new byte[16 << 10];
      for (int count = from.getInputStream().read(buffer);
          count >= 0;
          count = from.getInputStream().read(buffer)) {
        if (!loses(direction, lost)) {
          to.getOutputStream().write(buffer, 0, count);
        }
      }
    } catch (SocketTimeoutException idle) {
      endedAsIdle.incrementAndGet();
      closeQuietly(from);
    } catch (IOException ended) {
      // It is passed on like a normal end.
    }
    if (!loses(direction, lost)) {
      closeQuietly(to);
    }
  }

  private boolean loses(Cut direction, AtomicBoolean lost) {
    Cut current = cut;
    lost.compareAndSet(false, current == direction || current == Cut.BOTH_WAYS);
    return lost.get();
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException closed) {
      // It is of no further use.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    sockets.forEach(FaultyNetwork::closeQuietly);
  }
}
