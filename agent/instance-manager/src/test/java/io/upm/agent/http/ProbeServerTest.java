package io.upm.agent.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.http.ProbeServer.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProbeServerTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @Test
  void answersWhileAnotherClientIsSilent() throws IOException {
    try (ProbeServer server = start(0, LONG);
        Socket _ = connect(server)) {
      assertThat(send(server, "GET /a?x=1 HTTP/1.1\r\nHost: a\r\n\r\n"))
          .startsWith("HTTP/1.1 200 OK\r\n")
          .endsWith("Content-Length: 2\r\n\r\né");
      assertThat(send(server, "HEAD /a HTTP/1.0\n\n")).endsWith("Content-Length: 2\r\n\r\n");
      // The end of the headers is split between two reads.
      for (int padding = 485; padding < 495; padding++) {
        assertThat(send(server, "GET /a HTTP/1.1\r\nA: " + "a".repeat(padding) + "\r\n\r\n"))
            .endsWith("é");
      }
    }
  }

  @Test
  void refusesOtherRequests() throws IOException {
    try (ProbeServer server = start(0, LONG)) {
      assertThat(send(server, "GET /a/b HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 404");
      assertThat(send(server, "POST /a HTTP/1.1\r\n\r\n" + "a".repeat(5000)))
          .startsWith("HTTP/1.1 405");
      assertThat(send(server, "GET /% HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 400");
      assertThat(send(server, "a".repeat(40_000))).startsWith("HTTP/1.1 400");
    }
  }

  @Test
  void dropsASilentClientAndFreesItsPort() throws IOException {
    int port;
    try (ProbeServer server = start(0, Duration.ofMillis(300))) {
      port = server.port();
      assertThat(send(server, "")).isEmpty();
    }
    start(port, LONG).close();
  }

  private static ProbeServer start(int port, Duration timeout) throws IOException {
    return ProbeServer.start(port, timeout, Map.of("/a", () -> new Response(200, "é")));
  }

  private static Socket connect(ProbeServer server) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), server.port());
  }

  private static String send(ProbeServer server, String request) throws IOException {
    try (Socket socket = connect(server)) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
