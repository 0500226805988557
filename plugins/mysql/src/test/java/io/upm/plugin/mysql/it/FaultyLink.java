package io.upm.plugin.mysql.it;

import io.upm.testkit.engine.EngineBox;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A TCP proxy that injects faults. It is a container's only route to a port of this machine. */
final class FaultyLink implements AutoCloseable {
  private static final int PIECE = 64 << 10;

  private final int port;
  private final ServerSocket listener;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private volatile boolean ended;
  private long left = Long.MAX_VALUE;
  private Runnable event = () -> {};

  FaultyLink(int port) {
    this(port, null, 0);
  }

  /**
   * @param port the target port
   * @param address the address to listen on, or null for any
   * @param at the port to listen on, or 0 for any
   */
  FaultyLink(int port, @Nullable String address, int at) {
    this.port = port;
    try {
      this.listener =
          new ServerSocket(at, 0, address == null ? null : InetAddress.getByName(address));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::serve);
  }

  String endpoint(EngineBox box) {
    return "http://%s:%d".formatted(box.gateway(), listener.getLocalPort());
  }

  /** Runs an action once this many more bytes have passed, in either direction. */
  synchronized void after(long bytes, Runnable what) {
    left = bytes;
    event = what;
  }

  /** Closes all connections, and forwards nothing from now on. */
  void end() {
    ended = true;
    open.forEach(FaultyLink::close);
  }

  void repair() {
    ended = false;
  }

  private void serve() {
    while (!listener.isClosed()) {
      try {
        Socket near = listener.accept();
        if (ended) {
          near.close();
          continue;
        }
        var far = new Socket(InetAddress.getLoopbackAddress(), port);
        open.add(near);
        open.add(far);
        Thread.ofVirtual().start(() -> carry(near, far));
        Thread.ofVirtual().start(() -> carry(far, near));
      } catch (IOException e) {
        // The client will reconnect.
      }
    }
  }

  private void carry(Socket from, Socket to) {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] piece = new byte[PIECE];
      // A connection that was being opened during end() has not been closed there.
      for (int n = in.read(piece); n >= 0 && !ended; n = in.read(piece)) {
        count(n);
        out.write(piece, 0, n);
      }
    } catch (IOException e) {
      // The connection ends for both sides.
    } finally {
      open.remove(from);
      open.remove(to);
    }
  }

  private synchronized void count(int bytes) {
    left -= bytes;
    if (left < 0) {
      left = Long.MAX_VALUE;
      event.run();
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    end();
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
