package io.upm.runtime.leak;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The leaks of a plugin that bundles the real gRPC and Netty libraries in its {@code lib}. */
public final class LeakyNetty {
  private static final FastThreadLocal<LeakyNetty> LOCAL = new FastThreadLocal<>();

  /** The length of the client connection preface, {@code PRI * HTTP/2.0...} (RFC 9113, 3.4). */
  private static final int PREFACE = 24;

  private static final int PATIENCE = 10_000;
  private static @Nullable Connection connection;

  private LeakyNetty() {}

  /**
   * Leaks a channel. It first opens and closes another one in the same state, which loads all the
   * classes that closing the leaked channel will need.
   */
  static void channel() throws IOException, InterruptedException {
    Connection.open().end();
    connection = Connection.open();
  }

  /** A channel, and a peer that accepts data and never responds. */
  private record Connection(ManagedChannel channel, ServerSocket server, Socket peer) {
    static Connection open() throws IOException {
      var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
      server.setSoTimeout(PATIENCE);
      ManagedChannel channel =
          NettyChannelBuilder.forAddress(
                  server.getInetAddress().getHostAddress(), server.getLocalPort())
              .usePlaintext()
              .build();
      channel.getState(true);
      Socket peer = server.accept();
      peer.getInputStream().readNBytes(PREFACE);
      return new Connection(channel, server, peer);
    }

    void end() throws IOException, InterruptedException {
      channel.shutdownNow().awaitTermination(PATIENCE, TimeUnit.MILLISECONDS);
      peer.close();
      server.close();
    }
  }

  static void threadLocal() {
    LOCAL.set(new LeakyNetty());
  }

  /** Each method cleans up the leak of the outer method with the same name. */
  static final class Undo {
    private Undo() {}

    /** Shuts the channel down cleanly. Its threads still exit only some time later. */
    static void channel() throws IOException, InterruptedException {
      Connection made = connection;
      if (made != null) {
        made.end();
      }
      FastThreadLocal.removeAll();
    }

    static void threadLocal() {
      FastThreadLocal.removeAll();
    }
  }
}
