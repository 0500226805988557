package io.upm.plugin.pgbouncer;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A session with PgBouncer's admin console on its Unix socket, where the process's own user needs
 * no password. No setting for passwords or TLS can therefore lock the agent out. The JDBC driver
 * can't use Unix sockets. For one thread at a time.
 */
final class ConsoleSession implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final int PROTOCOL_3 = 3 << 16;
  private static final int COLUMN_TYPE_BYTES = 18;

  private final SocketChannel channel;
  private final Selector selector;

  /** The console answered with an error. */
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
      super(message);
    }
  }

  ConsoleSession(Path socket) throws IOException {
    channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    selector = Selector.open();
    try {
      channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      if (!channel.connect(UnixDomainSocketAddress.of(socket))) {
        throw new IOException("PgBouncer accepts no connections");
      }
      byte[] login = "user\0pgbouncer\0database\0pgbouncer\0\0".getBytes(StandardCharsets.UTF_8);
      channel.write(
          ByteBuffer.allocate(8 + login.length)
              .putInt(8 + login.length)
              .putInt(PROTOCOL_3)
              .put(login)
              .flip());
      readResult();
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Runs a command, and returns its rows by column name. */
  List<Map<String, String>> run(String command) throws IOException {
    send(command);
    return readResult();
  }

  /** Starts a command without waiting for it. The session can only be closed afterwards. */
  void send(String command) throws IOException {
    byte[] text = (command + "\0").getBytes(StandardCharsets.UTF_8);
    channel.write(
        ByteBuffer.allocate(5 + text.length)
            .put((byte) 'Q')
            .putInt(4 + text.length)
            .put(text)
            .flip());
  }

  private List<Map<String, String>> readResult() throws IOException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    var columns = new ArrayList<String>();
    var rows = new ArrayList<Map<String, String>>();
    while (true) {
      ByteBuffer header = read(5, deadline);
      byte type = header.get();
      ByteBuffer body = read(header.getInt() - 4, deadline);
      switch (type) {
        case 'T' -> {
          for (int left = body.getShort(); left > 0; left--) {
            columns.add(readText(body));
            body.position(body.position() + COLUMN_TYPE_BYTES);
          }
        }
        case 'D' -> rows.add(readRow(columns, body));
        case 'E' -> throw new RefusedException(readError(body));
        // A notice is how SET reports TLS settings that it couldn't apply.
        case 'N' -> {
          String notice = readError(body);
          if (notice.startsWith("TLS")) {
            throw new RefusedException(notice);
          }
        }
        case 'Z' -> {
          return rows;
        }
        default -> {}
      }
    }
  }

  private static Map<String, String> readRow(List<String> columns, ByteBuffer body) {
    var row = new HashMap<String, String>();
    for (String column : columns.subList(0, body.getShort())) {
      var value = new byte[Math.max(0, body.getInt())];
      body.get(value);
      row.put(column, new String(value, StandardCharsets.UTF_8));
    }
    return row;
  }

  private static String readError(ByteBuffer body) {
    return Stream.generate(() -> readText(body))
        .takeWhile(field -> !field.isEmpty())
        .filter(field -> field.startsWith("M"))
        .findFirst()
        .orElse("M")
        .substring(1);
  }

  private static String readText(ByteBuffer body) {
    var text = new ByteArrayOutputStream();
    for (byte next = body.get(); next != 0; next = body.get()) {
      text.write(next);
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  private ByteBuffer read(int length, long deadline) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(length);
    while (buffer.hasRemaining()) {
      int count = channel.read(buffer);
      long millisLeft = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
      if (count < 0) {
        throw new EOFException("PgBouncer closed the connection");
      }
      if (count == 0) {
        if (millisLeft <= 0) {
          throw new SocketTimeoutException(
              "PgBouncer didn't answer within " + TIMEOUT.toSeconds() + " s");
        }
        selector.select(_ -> {}, millisLeft);
      }
    }
    return buffer.flip();
  }

  @Override
  public void close() {
    try (channel) {
      selector.close();
    } catch (IOException ignored) {
      // The session is over either way.
    }
  }
}
