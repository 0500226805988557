package io.upm.agent.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers one HTTP GET or HEAD request on each connection, and ignores its headers. The kubelet
 * connects every second, for which the JDK's server needs a fifth of an idle agent's CPU time, and
 * three threads.
 */
final class ProbeServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProbeServer.class);
  private static final int BUFFER_BYTES = 512;
  private static final int MAX_HEAD_BYTES = 32 << 10;
  private static final Duration ACCEPT_RETRY_DELAY = Duration.ofMillis(500);
  private static final Map<Integer, String> REASONS =
      Map.of(
          200,
          "OK",
          400,
          "Bad Request",
          404,
          "Not Found",
          405,
          "Method Not Allowed",
          503,
          "Service Unavailable");
  private static final Response BAD_REQUEST = new Response(400, "bad request\n");

  private final ServerSocket listener;
  private final Duration timeout;
  private final Map<String, Supplier<Response>> endpoints;
  private final Thread acceptor = Thread.ofVirtual().name("http").unstarted(this::acceptClients);

  record Response(int code, String text) {}

  private ProbeServer(
      ServerSocket listener, Duration timeout, Map<String, Supplier<Response>> endpoints) {
    this.listener = listener;
    this.timeout = timeout;
    this.endpoints = endpoints;
  }

  /**
   * @param timeout how long a client may take for its whole request
   * @param endpoints by path
   */
  static ProbeServer start(int port, Duration timeout, Map<String, Supplier<Response>> endpoints)
      throws IOException {
    var server = new ProbeServer(new ServerSocket(port), timeout, endpoints);
    server.acceptor.start();
    return server;
  }

  int port() {
    return listener.getLocalPort();
  }

  /** The port is free only once the pending accept has ended. */
  @Override
  public void close() {
    try {
      listener.close();
      acceptor.join(timeout);
    } catch (IOException e) {
      LOG.warn("cannot close the HTTP port: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void acceptClients() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> serve(client));
      } catch (IOException e) {
        if (!listener.isClosed()) {
          LOG.warn("cannot accept an HTTP connection: {}", e.toString());
          LockSupport.parkNanos(ACCEPT_RETRY_DELAY.toNanos());
        }
      }
    }
  }

  private void serve(Socket client) {
    long deadline = System.nanoTime() + timeout.toNanos();
    try (client) {
      String[] request = readRequestLine(client, deadline).split(" ", -1);
      Response response = request.length == 3 ? respond(request[0], request[1]) : BAD_REQUEST;
      client.getOutputStream().write(encode(response, request[0]));
      if (response.code() != 200) {
        // Closing with an unread body would reset the connection before the client has the answer.
        client.shutdownOutput();
        var discarded = new byte[BUFFER_BYTES];
        for (int total = 0, count = 0; count >= 0 && total < MAX_HEAD_BYTES; total += count) {
          count = read(client, discarded, deadline);
        }
      }
    } catch (IOException e) {
      LOG.debug("an HTTP client got no answer: {}", e.toString());
    }
  }

  private Response respond(String method, String target) {
    Supplier<Response> endpoint = endpoints.get(target);
    if (endpoint == null) {
      try {
        endpoint = endpoints.get(String.valueOf(URI.create(target).getPath()));
      } catch (IllegalArgumentException e) {
        return BAD_REQUEST;
      }
    }
    if (endpoint == null) {
      return new Response(404, "not found\n");
    }
    return method.equals("GET") || method.equals("HEAD")
        ? endpoint.get()
        : new Response(405, "GET only\n");
  }

  /** Reads up to the end of the headers, and returns an empty string if they are too long. */
  private static String readRequestLine(Socket client, long deadline) throws IOException {
    var head = new StringBuilder();
    var buffer = new byte[BUFFER_BYTES];
    while (head.length() < MAX_HEAD_BYTES) {
      int count = read(client, buffer, deadline);
      if (count < 0) {
        throw new EOFException();
      }
      int searchFrom = head.length() - 2;
      head.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
      if (head.indexOf("\n\r\n", searchFrom) >= 0 || head.indexOf("\n\n", searchFrom) >= 0) {
        return head.substring(0, head.indexOf("\n"));
      }
    }
    return "";
  }

  private static int read(Socket client, byte[] buffer, long deadline) throws IOException {
    int remainingMillis = (int) ((deadline - System.nanoTime()) / 1_000_000);
    if (remainingMillis <= 0) {
      throw new SocketTimeoutException();
    }
    client.setSoTimeout(remainingMillis);
    return client.getInputStream().read(buffer);
  }

  private static byte[] encode(Response response, String method) {
    byte[] body = response.text().getBytes(StandardCharsets.UTF_8);
    byte[] head =
        ("HTTP/1.1 "
                + response.code()
                + " "
                + REASONS.get(response.code())
                + "\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\nConnection: close\r\nContent-Length: "
                + body.length
                + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
    if (method.equals("HEAD")) {
      return head;
    }
    byte[] message = Arrays.copyOf(head, head.length + body.length);
    System.arraycopy(body, 0, message, head.length, body.length);
    return message;
  }
}
