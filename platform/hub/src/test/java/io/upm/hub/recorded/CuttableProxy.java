package io.upm.hub.recorded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy to the API server that a test can cut. It listens on the API server's own address,
 * which is one of this machine, because the server's certificate is valid for no other.
 */
public final class CuttableProxy implements AutoCloseable {
  private final URI target;
  private final ServerSocket listener;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean cut;

  public CuttableProxy(URI target) throws IOException {
    this.target = target;
    listener = new ServerSocket(0, 128, InetAddress.getByName(target.getHost()));
    Thread.startVirtualThread(this::acceptAll);
  }

  public URI url() {
    return URI.create("https://%s:%d".formatted(target.getHost(), listener.getLocalPort()));
  }

  /** Closes all connections, and each new one until {@link #heal}. */
  public void cut() throws IOException {
    cut = true;
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  public void heal() {
    cut = false;
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException closed) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client) {
    sockets.add(client);
    try (client;
        var server = new Socket(target.getHost(), target.getPort())) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      if (!cut) {
        Thread.startVirtualThread(() -> copy(server, client));
        copy(client, server);
      }
    } catch (IOException unreachable) {
      // The client sees a closed connection.
    } finally {
      sockets.remove(client);
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The other side sees a closed connection.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut();
  }
}
