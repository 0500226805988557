package io.upm.hub;

import static io.upm.hub.HubFixture.PASSWORD;
import static io.upm.hub.InMemoryFeatures.PROJECTS;
import static io.upm.hub.InMemoryFeatures.UNIT_SET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiRoutes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HubHttpTest extends WithRunningHub {
  @Test
  void whoIsNotSignedInSeesNothing() {
    List<String> open =
        ContractCheck.operations().stream()
            .filter(ContractCheck.Operation::isPublic)
            .map(operation -> operation.method() + operation.path())
            .toList();
    assertThat(
            fixture.hub.routes().stream()
                .filter(ApiRoutes.Entry::anonymous)
                .map(route -> route.method() + route.path()))
        .containsExactlyInAnyOrderElementsOf(open);

    for (ApiRoutes.Entry route :
        fixture.hub.routes().stream().filter(entry -> !entry.anonymous()).toList()) {
      String path = route.path().replaceAll("\\{\\w+}", "admin");
      for (HubTestClient client :
          List.of(
              anonymous,
              anonymous.withToken("upm_wrong"),
              anonymous.withHeader("Cookie", "upm_session=wrong"))) {
        Answer answer =
            client.send(route.method(), path, route.method().equals("GET") ? null : "{}");
        answer.problem(Reason.UNAUTHENTICATED);
        assertThat(answer.header("WWW-Authenticate")).isEqualTo("Bearer");
      }
    }
    assertThat(anonymous.sendToOrigin("HEAD", "/api/v1/users", null).status()).isEqualTo(401);
    assertThat(anonymous.get("/session").text()).isEqualTo("{}");
  }

  @Test
  void everyRouteIsInTheContractWhichIsServed() {
    assertThat(fixture.hub.routes().stream().map(route -> route.method() + route.path()))
        .isSubsetOf(
            ContractCheck.operations().stream()
                .map(operation -> operation.method() + operation.path())
                .toList());
    assertThat(admin.get("/openapi.yaml").text()).contains("openapi: 3.1.0", "/audit/verify");
  }

  @Test
  void theContractCheckRefusesWhatIsNotDeclared() {
    assertThatThrownBy(() ->
            ContractCheck.validateResponse(
                "GET", "/session", 200, "application/json", "{\"extra\":1}"))
        .hasMessageContaining("'extra'");
    assertThatThrownBy(() ->
            ContractCheck.validateResponse(
                "GET", "/users", 200, "application/json", "{\"items\":[{}]}"))
        .hasMessageContaining("displayName");
    assertThatThrownBy(
            () -> ContractCheck.validateResponse("GET", "/session", 201, "application/json", "{}"))
        .hasMessageContaining("status");
    assertThatThrownBy(
            () -> ContractCheck.validateResponse("GET", "/session", 500, "text/html", ""))
        .hasMessageContaining("media type");
  }

  @Test
  void refusesWritesAndLoginsFromOtherSites() {
    for (HubTestClient forged :
        List.of(
            admin.withoutHeader("X-Requested-With"),
            admin.withoutHeader("X-Requested-With").withHeader("Authorization", "Basic eDp5"),
            admin.withHeader("Origin", "https://other.example"),
            admin.withHeader("Origin", "http://127.0.0.1:1"),
            admin.withHeader("Origin", "null"),
            admin.withHeader("Sec-Fetch-Site", "cross-site"),
            admin.withHeader("Sec-Fetch-Site", "same-site"))) {
      createProject(forged, "forged").problem(Reason.FORBIDDEN);
      login(forged.withoutHeader("Cookie"), "admin", PASSWORD).problem(Reason.FORBIDDEN);
    }
    createProject(
            admin
                .withToken("wrong")
                .withHeader("Cookie", login(anonymous, "admin", PASSWORD).cookie()),
            "forged")
        .problem(Reason.UNAUTHENTICATED);

    createProject(admin.withHeader("Origin", admin.origin().toString()), "a").ok();
    createProject(admin.withHeader("Sec-Fetch-Site", "same-origin"), "b").ok();
    createProject(HubFixture.token(admin, Map.of("name", "ci")), "c").ok();
    assertThat(fixture.features.projects).containsExactly("a", "b", "c");
  }

  @Test
  void neverAllowsCors() {
    Answer preflight =
        admin
            .withHeader("Origin", "https://other.example")
            .withHeader("Access-Control-Request-Method", "POST")
            .send("OPTIONS", "/users", null);

    preflight.problem(Reason.METHOD_NOT_ALLOWED);
    assertThat(preflight.headers().map().keySet())
        .noneMatch(name -> name.toLowerCase(Locale.ROOT).startsWith("access-control"));
  }

  @Test
  void everyResponseHasTheSecurityHeaders() {
    for (String path :
        List.of(
            "/",
            "/healthz",
            "/api/v1/me",
            "/api/v1/unknown",
            "/api/v1/openapi.yaml",
            "/?" + "x".repeat(20_000))) {
      Answer answer = admin.sendToOrigin("GET", path, null);
      assertThat(answer.header("Content-Security-Policy"))
          .contains(
              "default-src 'none';",
              "script-src 'self';",
              "style-src 'self';",
              "frame-ancestors 'none'")
          .doesNotContain("unsafe");
      assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
      assertThat(answer.header("Server")).isEmpty();
    }
    assertThat(admin.get("/me").header("Cache-Control")).isEqualTo("no-store");
  }

  @Test
  void unknownPathsAndMethodsAreProblems() {
    admin.get("/unknown").problem(Reason.NOT_FOUND);
    admin.post("/unknown", "{}").problem(Reason.NOT_FOUND);
    Answer wrongMethod = admin.put("/users", "{}");
    wrongMethod.problem(Reason.METHOD_NOT_ALLOWED);
    assertThat(wrongMethod.header("Allow")).contains("GET", "POST");
    admin.sendToOrigin("POST", "/databases", "{}").problem(Reason.METHOD_NOT_ALLOWED);
  }

  @Test
  void badJsonIsAProblemThatDoesNotQuoteIt() {
    for (String body :
        List.of(
            "{\"name\": hunter2}",
            "{\"name\":\"hunter2\"",
            "{} hunter2",
            "{\"name\":\"a\",\"name\":\"hunter2\"}",
            "[".repeat(5_000))) {
      assertThat(admin.post(PROJECTS, body).problem(Reason.MALFORMED)).doesNotContain("hunter2");
    }
    assertThat(admin.post(PROJECTS, "[]").invalidField()).isEqualTo("body");
    assertThat(admin.send("POST", PROJECTS, null).invalidField()).isEqualTo("name");
  }

  @Test
  void invalidHttpGetsAProblemToo() throws IOException {
    for (String head :
        List.of(
            "GET /%zz HTTP/1.1",
            "GET /api/v1/users/%00/sessions HTTP/1.1",
            "PUT /../x HTTP/1.1",
            "GET / HTTP/1.1\r\nno colon",
            "GET /api/v1/session?a=%zz HTTP/1.1",
            "NONSENSE")) {
      assertThat(exchangeRaw(head + "\r\nHost: hub\r\nConnection: close\r\n\r\n"))
          .as(head)
          .contains("application/problem+json", "urn:upm:problem:malformed")
          .doesNotContain("Exception", "jetty");
    }
    assertThat(exchangeRaw("GET / HTTP/1.1\r\nHost: hub\r\nX: " + "x".repeat(17_000) + "\r\n\r\n"))
        .startsWith("HTTP/1.1 431")
        .contains("urn:upm:problem:too-large");
  }

  @Test
  void aBugShowsAnIdInsteadOfItsMessage() {
    for (Runnable bug :
        List.<Runnable>of(
            () -> {
              throw new IllegalStateException("hunter2");
            },
            () -> {
              throw new StackOverflowError("hunter2");
            })) {
      fixture.features.duringChange = bug;
      assertThat(createProject(admin, "shop").problem(Reason.INTERNAL))
          .contains("under the id")
          .doesNotContain("hunter2");
    }
  }

  @Test
  void limitsTheBodyWithAndWithoutALength() throws IOException {
    String body = "{\"name\":\"a\"}";
    admin.post(PROJECTS, body + " ".repeat(256 * 1024 - body.length())).ok();

    String head =
        "POST /api/v1/session HTTP/1.1\r\nHost: hub\r\nConnection: close\r\nX-Requested-With: test\r\n";
    int size = 256 * 1024 + 1;
    assertThat(exchangeRaw(head + "Content-Length: " + size + "\r\n\r\n{"))
        .startsWith("HTTP/1.1 413")
        .contains("256 KiB");
    assertThat(
            exchangeRaw(
                head
                    + "Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n"
                        .formatted(size, " ".repeat(size))))
        .startsWith("HTTP/1.1 413");
  }

  @Test
  void aRefusalBeforeTheBodyAnnouncesThatTheConnectionCloses() throws IOException {
    assertThat(exchangeRaw("POST /api/v1/users HTTP/1.1\r\nHost: hub\r\nContent-Length: 2\r\n\r\n"))
        .startsWith("HTTP/1.1 401")
        .contains("Connection: close");
    assertThat(admin.post(PROJECTS, "{}").header("Connection")).isEmpty();
  }

  @Test
  void limitsTheRateOfEachUser() {
    HubTestClient bob = fixture.user(admin, "bob");
    IntStream.range(0, 1_000)
        .forEach(_ ->
            assertThat(bob.sendToOrigin("GET", "/api/v1/clusters", null).status()).isEqualTo(200));

    Answer refused = bob.get("/clusters");

    refused.problem(Reason.RATE_LIMITED);
    assertThat(refused.header("Retry-After")).isEqualTo("1");
    admin.get("/clusters").ok();
    fixture.advance(Duration.ofSeconds(1));
    bob.get("/clusters").ok();
  }

  @Test
  void limitsAnonymousRequestsByAnAddressThatAHeaderCannotChange() {
    fixture.advance(Duration.ofMinutes(1));
    IntStream.range(0, 200)
        .forEach(host ->
            anonymous.withHeader("X-Forwarded-For", "192.0.2." + host).get("/session").ok());

    anonymous.get("/session").problem(Reason.RATE_LIMITED);
    admin.get("/me").ok();
  }

  @Test
  void aDryRunNeverBecomesAChange() {
    var project = Map.of("name", "shop");
    assertThat(admin.post(PROJECTS + "?dryrun=true", project).invalidField()).isEqualTo("dryrun");
    assertThat(admin.post(PROJECTS + "?dryRun=ture", project).invalidField()).isEqualTo("dryRun");
    assertThat(admin.post(PROJECTS + "?dryRun=true&dryRun=false", project).invalidField())
        .isEqualTo("dryRun");
    assertThat(admin.post(PROJECTS + "?dryRun", project).ok().path("state").asText())
        .isEqualTo("planned");
    assertThat(admin.post("/me/tokens?dryRun=true", Map.of("name", "ci")).invalidField())
        .isEqualTo("dryRun");
    assertThat(admin.post(UNIT_SET + "/connection/reveal?dryRun", "{}").invalidField())
        .isEqualTo("dryRun");
    assertThat(admin.delete("/session?dryRun=true").invalidField()).isEqualTo("dryRun");

    assertThat(fixture.features.projects).isEmpty();
    assertThat(admin.get("/me/tokens").items()).isEmpty();
  }

  @Test
  void compressesLargeRepliesForClientsThatAcceptIt() {
    IntStream.range(0, 8).forEach(number -> createProject(admin, "project-" + number).ok());
    Answer plain = admin.withHeader("Accept-Encoding", "gzip;q=0").get("/audit");
    Answer compressed = admin.withHeader("Accept-Encoding", "br, gzip").get("/audit");

    assertThat(plain.header("Content-Encoding")).isEmpty();
    assertThat(compressed.header("Content-Encoding")).isEqualTo("gzip");
    assertThat(compressed.text()).isEqualTo(plain.text());
  }

  @Test
  void servesTheConsoleAndNothingOutsideOfIt(@TempDir Path other) throws IOException {
    Path console = other.resolve("console");
    Files.createDirectories(console.resolve("assets"));
    String script = "console.log(1);".repeat(200);
    Files.writeString(console.resolve("index.html"), "<title>UPM</title>");
    Files.writeString(console.resolve("assets/index-B_x1.js"), script);
    Files.writeString(other.resolve("outside.txt"), "private");
    try (var hub = new HubFixture(other, Map.of("UPM_HUB_CONSOLE_DIRECTORY", console.toString()))) {
      HubTestClient browser = hub.anonymous.withHeader("Accept-Encoding", "gzip");
      for (String path :
          List.of(
              "/",
              "/login",
              "/databases/local/shop/orders?tab=logs",
              "/users/ada@example.com",
              "/apis")) {
        Answer page = browser.sendToOrigin("GET", path, null);
        assertThat(
                List.of(
                    page.status(),
                    page.text(),
                    page.header("Content-Type"),
                    page.header("Cache-Control")))
            .isEqualTo(List.of(200, "<title>UPM</title>", "text/html;charset=utf-8", "no-cache"));
      }
      Answer asset = browser.sendToOrigin("GET", "/assets/index-B_x1.js", null);
      assertThat(asset.text()).isEqualTo(script);
      assertThat(asset.header("Content-Encoding")).isEqualTo("gzip");
      assertThat(asset.header("Content-Type")).startsWith("text/javascript");
      assertThat(asset.header("Cache-Control")).contains("immutable");
      browser.sendToOrigin("GET", "/assets/index-old.js", null).problem(Reason.NOT_FOUND);
      browser.sendToOrigin("GET", "/api/v2/users", null).problem(Reason.NOT_FOUND);
      for (String path :
          List.of(
              "/../outside.txt",
              "/assets/../../outside.txt",
              "/%2e%2e/outside.txt",
              "/" + other + "/outside.txt")) {
        assertThat(browser.sendToOrigin("GET", path, null).text()).doesNotContain("private");
      }
    }
  }

  @Test
  void bothPortsHaveTheProbesAndOnlyTheAdminPortHasMetrics() {
    HubTestClient adminPort = admin.atPort(fixture.hub.adminPort());
    for (HubTestClient client : List.of(anonymous, adminPort)) {
      fixture.features.ready = false;
      assertThat(client.sendToOrigin("GET", "/healthz", null).status()).isEqualTo(200);
      assertThat(client.sendToOrigin("GET", "/readyz", null).status()).isEqualTo(503);
      fixture.features.ready = true;
      assertThat(client.sendToOrigin("GET", "/readyz", null).status()).isEqualTo(200);
    }
    assertThat(adminPort.sendToOrigin("GET", "/metrics", null).text())
        .contains(
            "upm_hub_requests_total{code=\"503\"} 2.0\n",
            "upm_hub_projects 0.0\n",
            "upm_hub_open_streams 0.0\n");
    admin.sendToOrigin("GET", "/metrics", null).problem(Reason.NOT_FOUND);
    adminPort.get("/me").problem(Reason.NOT_FOUND);
    adminPort.sendToOrigin("GET", "/", null).problem(Reason.NOT_FOUND);
  }

  private String exchangeRaw(String request) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), fixture.hub.port())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
