package io.upm.operations.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.upm.api.BackupStoreSpec;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BucketAccess.Certain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both SDKs against a mock object store on this machine. */
@Timeout(120)
class BucketClientsTest {
  private static final Map<String, String> KEYS = Map.of("accessKey", "ann", "secretKey", "c2Vj");

  private record Request(URI uri, String authorization) {}

  private record Reply(int status, Map<String, String> headers, String body) {
    static Reply ok(String body) {
      return new Reply(200, Map.of("Content-Type", "application/xml", "ETag", "\"1\""), body);
    }

    static Reply error(int status, String code) {
      return new Reply(
          status,
          Map.of("Content-Type", "application/xml", "x-ms-error-code", code),
          "<Error><Code>%s</Code><Message>server's text</Message></Error>".formatted(code));
    }
  }

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private volatile Function<Request, Reply> store = _ -> Reply.ok("content");

  BucketClientsTest() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "azure"})
  void readsAnObjectWithTheKeyOfTheSecret(String provider) {
    try (BucketReader reader = open(provider, KEYS)) {
      assertThat(reader.read("a/b c+d%20").orElseThrow()).asString().isEqualTo("content");
      store = _ -> Reply.error(404, "BlobNotFound");
      assertThat(reader.read("other")).isEmpty();
    }

    assertThat(requests.getFirst().uri().getPath()).isEqualTo("/backups/a/b c+d%20");
    assertThat(requests.getFirst().authorization())
        .matches("(AWS4-HMAC-SHA256 Credential=ann/|SharedKey ann:).*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "azure"})
  void sendsAnAccessTokenInsteadOfASignature(String provider) {
    try (BucketReader reader = open(provider, Map.of("accessToken", "token\n"))) {
      assertThat(reader.read("key")).isPresent();
    }

    assertThat(requests).map(Request::authorization).containsExactly("Bearer token");
  }

  @Test
  void neverUsesTheIdentityOfItsProcess() {
    System.setProperty("aws.accessKeyId", "server");
    System.setProperty("aws.secretAccessKey", "server");
    try {
      assertThatThrownBy(() -> open("s3", Map.of()).read("key"))
          .hasMessageContaining("needs both accessKey and secretKey");
      assertThat(requests).isEmpty();
    } finally {
      System.clearProperty("aws.accessKeyId");
      System.clearProperty("aws.secretAccessKey");
    }
  }

  @Test
  void listsAllPagesOfAnAzureContainer() {
    String page =
        "<EnumerationResults><Blobs><Blob><Name>a/file</Name><Properties/></Blob><BlobPrefix><Name>a/%s/</Name></BlobPrefix></Blobs><NextMarker>%s</NextMarker></EnumerationResults>";
    store =
        request ->
            Reply.ok(
                request.uri().getQuery().contains("marker=next")
                    ? page.formatted("two", "")
                    : page.formatted("one", "next"));

    try (BucketReader reader = open("azure", KEYS)) {
      assertThat(reader.folders("a/")).containsExactly("one", "two");
      assertThat(BucketAccess.findObstacle(reader)).isEmpty();
    }
    assertThat(requests).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "azure"})
  void takesNothingButAListingForOne(String provider) {
    String root = provider.equals("s3") ? "ListBucketResult" : "EnumerationResults";
    try (BucketReader reader = open(provider, KEYS)) {
      for (String body :
          List.of(
              "",
              "<html><body>Welcome</body></html>",
              "<%s><Blobs".formatted(root),
              "<!DOCTYPE a [<!ENTITY b \"c/\">]><%1$s><Prefix>&b;</Prefix></%1$s>".formatted(root),
              "<%s>%s".formatted(root, "<a>".repeat(50_000)))) {
        store = _ -> Reply.ok(body);

        assertThatThrownBy(() -> reader.folders(""))
            .isInstanceOf(ViewException.class)
            .hasMessageContainingAll("(HTTP 200)", "Check that the endpoint");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "azure"})
  void triesThreeTimesAndWaitsNoLongerThanItWants(String provider) {
    store = _ -> new Reply(503, Map.of("Retry-After", "3600"), "");

    try (BucketReader reader = open(provider, KEYS)) {
      assertThatThrownBy(() -> reader.read("key")).hasMessageContaining("(HTTP 503)");
      assertThatThrownBy(() -> reader.folders("")).hasMessageContaining("(HTTP 503)");
    }
    assertThat(requests).hasSize(6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "azure"})
  void followsNoRedirect(String provider) {
    store = _ -> new Reply(307, Map.of("Location", endpoint() + "/elsewhere"), "");

    try (BucketReader reader = open(provider, KEYS)) {
      assertThatThrownBy(() -> reader.read("key")).hasMessageContaining("(HTTP 307)");
    }
    assertThat(requests).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "azure"})
  void reportsOnlyTheCodeOfAnError(String provider) {
    store = _ -> Reply.error(403, "AuthenticationFailed");

    try (BucketReader reader = open(provider, KEYS)) {
      BucketAccess.Obstacle obstacle = BucketAccess.findObstacle(reader).orElseThrow();

      assertThat(obstacle.certain()).contains(Certain.SECRET_KEY);
      assertThat(obstacle.message())
          .startsWith("the object store refused to read s3://backups/ (AuthenticationFailed).")
          .doesNotContain("server's text");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "azure"})
  void reportsAnAnswerThatIsTooLargeAndAServerThatIsGone(String provider) {
    store = _ -> Reply.ok(" ".repeat(BucketLimits.DEFAULT.maxBodyBytes() + 1));

    try (BucketReader reader = open(provider, KEYS)) {
      assertThatThrownBy(() -> reader.read("key")).hasMessageContaining("larger than 8 MiB");
      assertThat(reader.readManifest("key").orElseThrow()).isEmpty();
      assertThat(requests).hasSize(2);

      server.stop(0);
      assertThatThrownBy(() -> reader.read("key")).hasMessageContaining("can't be reached");
      assertThatThrownBy(() -> reader.folders("")).hasMessageContaining("can't be reached");
    }
  }

  @Test
  void signsForTheRegionThatTheStoreNames() {
    store =
        request ->
            request.authorization().contains("/eu-west-1/")
                ? Reply.ok("content")
                : new Reply(301, Map.of("x-amz-bucket-region", "eu-west-1"), "");

    try (BucketReader reader = open("s3", KEYS)) {
      assertThat(reader.read("one")).isPresent();
      assertThat(reader.read("two")).isPresent();
    }
    assertThat(requests).hasSize(3);
  }

  @Test
  void refusesMalformedKeysWithoutQuotingThem() {
    assertThatThrownBy(() -> open("azure", Map.of("accessKey", "ann", "secretKey", "no base64")))
        .hasMessageEndingWith("in base64 as Azure shows it");
    assertThatThrownBy(() -> open("s3", Map.of("accessKey", "a\nb", "secretKey", "s")))
        .hasMessageEndingWith("a line break or a character that isn't ASCII");
  }

  private String endpoint() {
    return "http://localhost:" + server.getAddress().getPort();
  }

  private BucketReader open(String provider, Map<String, String> secret) {
    var spec =
        new JsonMapper()
            .convertValue(Map.of("bucket", "backups", "provider", provider), BackupStoreSpec.class);
    return new BucketReader(spec, endpoint(), secret, Map.of(), BucketLimits.DEFAULT);
  }

  private void answer(HttpExchange exchange) throws IOException {
    var request =
        new Request(
            exchange.getRequestURI(),
            String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
    requests.add(request);
    Reply reply = store.apply(request);
    try (exchange) {
      byte[] body = reply.body().getBytes(UTF_8);
      reply.headers().forEach(exchange.getResponseHeaders()::set);
      exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
