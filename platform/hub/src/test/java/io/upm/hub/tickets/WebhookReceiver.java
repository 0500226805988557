package io.upm.hub.tickets;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A receiver of webhooks on a free port of the loopback interface. */
public final class WebhookReceiver implements AutoCloseable {
  /** A request, and the status that it was answered with. */
  public record Received(
      String path, String id, String timestamp, String signature, String body, int status) {
    public JsonNode json() {
      return StoredJson.read(body, JsonNode.class);
    }
  }

  private final HttpServer server;
  private final List<Received> received = new CopyOnWriteArrayList<>();
  private volatile int status = 204;
  private volatile Runnable beforeAnswer = () -> {};

  public WebhookReceiver() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    Function<String, String> header =
        name -> Objects.toString(exchange.getRequestHeaders().getFirst(name), "");
    int answer = status;
    received.add(
        new Received(
            exchange.getRequestURI().getPath(),
            header.apply("UPM-Event-Id"),
            header.apply("UPM-Timestamp"),
            header.apply("UPM-Signature"),
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
            answer));
    beforeAnswer.run();
    exchange.getResponseHeaders().add("Location", "/redirected");
    exchange.sendResponseHeaders(answer, -1);
    exchange.close();
  }

  public String origin() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public void answerWith(int next) {
    status = next;
  }

  void beforeEachAnswer(Runnable action) {
    beforeAnswer = action;
  }

  public List<Received> received() {
    return List.copyOf(received);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
