package io.upm.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.HubJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A client of the hub for tests. It validates every response of the API against {@code
 * openapi.yaml}. It is immutable: signing in or adding a header returns another client.
 *
 * <p>Paths are below {@code /api/v1}. A body is JSON in a string, or a value such as a map.
 */
public final class HubTestClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /** A complete response. */
  public record Answer(int status, HttpHeaders headers, String text) {
    public JsonNode json() {
      return ContractCheck.parse(text);
    }

    /** Returns the body of a response that must have succeeded. */
    public JsonNode ok() {
      assertThat(status).as("The status of %s", text).isBetween(200, 299);
      return json();
    }

    public List<JsonNode> items() {
      return ok().path("items").valueStream().toList();
    }

    /** Returns one field of each item. */
    public List<String> each(String field) {
      return items().stream().map(item -> item.path(field).asText()).toList();
    }

    /** Returns the detail of a response that must be a problem with this reason. */
    public String problem(Reason reason) {
      assertThat(status).as("The status of %s", text).isEqualTo(reason.status());
      assertThat(json().path("type").asText()).as(text).isEqualTo(reason.type());
      return json().path("detail").asText();
    }

    /** Returns the field that a response, which must be about invalid input, names first. */
    public String invalidField() {
      problem(Reason.INVALID);
      return json().at("/errors/0/field").asText();
    }

    /** Returns an empty string for a header that is absent. */
    public String header(String name) {
      return headers.firstValue(name).orElse("");
    }

    /** Returns the cookie that was set, as a request sends it. */
    public String cookie() {
      return header("Set-Cookie").split(";", 2)[0];
    }
  }

  /** A streamed response, whose lines are collected in the background. */
  public static final class Lines implements AutoCloseable {
    private final HttpResponse<InputStream> response;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Thread reader;

    private Lines(HttpResponse<InputStream> response) {
      this.response = response;
      reader =
          Thread.ofVirtual()
              .start(() -> {
                try (var text = new BufferedReader(new InputStreamReader(response.body(), UTF_8))) {
                  text.lines().forEach(lines::add);
                } catch (IOException | UncheckedIOException e) {
                  // One side has closed the connection.
                }
              });
    }

    public int status() {
      return response.statusCode();
    }

    public String header(String name) {
      return response.headers().firstValue(name).orElse("");
    }

    /** Returns the lines so far. */
    public List<String> lines() {
      return List.copyOf(lines);
    }

    /** Returns the keys of the server-sent events so far. */
    public List<String> keys() {
      List<JsonNode> events =
          lines.stream()
              .filter(line -> line.startsWith("data: "))
              .map(line -> ContractCheck.parse(line.substring("data: ".length())))
              .toList();
      events.forEach(event -> ContractCheck.validate("StreamEvent", event));
      return events.stream().map(event -> event.path("key").asText()).toList();
    }

    public void awaitKey(String key) {
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(keys()).contains(key));
    }

    public void awaitEnd() {
      await().atMost(TIMEOUT).until(() -> !reader.isAlive());
    }

    @Override
    public void close() {
      try {
        response.body().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private final URI origin;
  private final Map<String, String> headers;

  private HubTestClient(URI origin, Map<String, String> headers) {
    this.origin = origin;
    this.headers = headers;
  }

  /** Returns a client that is not signed in. Like the console, it sends X-Requested-With. */
  public static HubTestClient of(int port) {
    return new HubTestClient(
        URI.create("http://127.0.0.1:" + port), Map.of("X-Requested-With", "test"));
  }

  public URI origin() {
    return origin;
  }

  public HubTestClient withHeader(String name, String value) {
    var all = new HashMap<>(headers);
    all.put(name, value);
    return new HubTestClient(origin, all);
  }

  public HubTestClient withoutHeader(String name) {
    var all = new HashMap<>(headers);
    all.remove(name);
    return new HubTestClient(origin, all);
  }

  /** Returns a client with the same credentials for another replica. */
  public HubTestClient atPort(int port) {
    return new HubTestClient(of(port).origin, headers);
  }

  public HubTestClient withToken(String secret) {
    return new HubTestClient(origin, Map.of("Authorization", "Bearer " + secret));
  }

  public HubTestClient signIn(String name, String password) {
    return withSessionOf(post("/session", Map.of("name", name, "password", password)));
  }

  public HubTestClient signInWithLink(String token, String password) {
    return withSessionOf(post("/session/link", Map.of("token", token, "password", password)));
  }

  private HubTestClient withSessionOf(Answer login) {
    login.ok();
    return withoutHeader("Authorization").withHeader("Cookie", login.cookie());
  }

  public Answer get(String path) {
    return send("GET", path, null);
  }

  public Answer post(String path, Object body) {
    return send("POST", path, body);
  }

  public Answer put(String path, Object body) {
    return send("PUT", path, body);
  }

  public Answer patch(String path, Object body) {
    return send("PATCH", path, body);
  }

  public Answer delete(String path) {
    return send("DELETE", path, null);
  }

  public Answer send(String method, String path, @Nullable Object body) {
    Answer answer = sendToOrigin(method, "/api/v1" + path, body);
    ContractCheck.validateResponse(
        method,
        path.split("\\?", 2)[0],
        answer.status(),
        answer.header("Content-Type"),
        answer.text());
    return answer;
  }

  /** Sends a request outside of the API, which the contract doesn't describe. */
  public Answer sendToOrigin(String method, String path, @Nullable Object body) {
    HttpResponse<InputStream> response = exchange(method, path, body);
    boolean compressed = response.headers().allValues("Content-Encoding").contains("gzip");
    try (InputStream content =
        compressed ? new GZIPInputStream(response.body()) : response.body()) {
      return new Answer(
          response.statusCode(), response.headers(), new String(content.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Opens a streamed response, such as {@code /stream} or a followed log. */
  public Lines open(String path) {
    return new Lines(exchange("GET", "/api/v1" + path, null));
  }

  private HttpResponse<InputStream> exchange(String method, String path, @Nullable Object body) {
    var request = HttpRequest.newBuilder(URI.create(origin + path)).timeout(TIMEOUT);
    if (body == null) {
      request.method(method, HttpRequest.BodyPublishers.noBody());
    } else {
      String json =
          body instanceof String text ? text : HubJson.MAPPER.valueToTree(body).toString();
      request
          .method(method, HttpRequest.BodyPublishers.ofString(json))
          .header("Content-Type", "application/json");
    }
    headers.forEach(request::setHeader);
    try {
      return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
