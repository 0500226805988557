package io.upm.plugin.redis.it;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Supplier;

/**
 * Forwards a loopback port to the same port of a container. The plugin runs outside the container,
 * but connects to 127.0.0.1 as it does in a Pod.
 */
final class LoopbackPort implements AutoCloseable {
  private final ServerSocket listener;
  private final Supplier<InetSocketAddress> target;

  LoopbackPort(String container, int port) throws IOException {
    this(port, () -> new InetSocketAddress(container, port));
  }

  /**
   * Forwards each connection to the current target, like a Service. The port 0 chooses a free one.
   */
  LoopbackPort(int port, Supplier<InetSocketAddress> target) throws IOException {
    this.target = target;
    this.listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> forward(client));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void forward(Socket client) {
    try (client;
        var server = new Socket()) {
      server.connect(target.get());
      Thread.startVirtualThread(() -> copy(client, server));
      copy(server, client);
    } catch (IOException refused) {
      // The client sees a closed connection.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // One side has disconnected.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
