package io.upm.cli.connect;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.PortForward;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.ViewException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/**
 * Forwards the connections to a port on the loopback interface. The Pod is chosen again for each
 * connection, so the port follows a switchover or failover.
 */
public final class LocalPort implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";

  private final ServerSocketChannel listener;

  /**
   * @param port 0 for any free port
   */
  public LocalPort(int port) throws IOException {
    listener = ServerSocketChannel.open();
    try {
      listener.bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), port));
    } catch (IOException e) {
      listener.close();
      throw new CliException(
          ExitCodes.FAILURE,
          "--port: %d can't be used (%s). Choose another one, or 0 for any free port"
              .formatted(port, e.getMessage()));
    }
  }

  public String address() {
    return LOOPBACK + ":" + listener.socket().getLocalPort();
  }

  /** Serves until the process is interrupted. */
  public void serve(Supplier<PodResource> pod, int remotePort, PrintWriter errors)
      throws IOException {
    while (listener.isOpen()) {
      SocketChannel connection = listener.accept();
      Thread.startVirtualThread(() -> forward(connection, pod, remotePort, errors));
    }
  }

  private static void forward(
      SocketChannel connection, Supplier<PodResource> pod, int remotePort, PrintWriter errors) {
    var input = new WatchedInput(connection, new CountDownLatch(1));
    try (connection;
        PortForward _ = pod.get().portForward(remotePort, input, connection)) {
      input.ended().await();
    } catch (IOException | CliException | ViewException | KubernetesClientException e) {
      errors.println("upm: a connection can't be forwarded: " + e.getMessage());
      errors.flush();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  /** Reports the end of a connection, after which fabric8 would keep the Pod's side open. */
  private record WatchedInput(SocketChannel connection, CountDownLatch ended)
      implements ReadableByteChannel {
    @Override
    public int read(ByteBuffer buffer) throws IOException {
      int count = -1;
      try {
        count = connection.read(buffer);
        return count;
      } finally {
        if (count < 0) {
          ended.countDown();
        }
      }
    }

    @Override
    public boolean isOpen() {
      return connection.isOpen();
    }

    @Override
    public void close() {
      ended.countDown();
    }
  }
}
