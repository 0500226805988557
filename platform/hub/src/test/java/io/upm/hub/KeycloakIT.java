package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Signs in at a real Keycloak, whose realm and client "upm" have the default settings. {@code
 * UPM_KEYCLOAK} names the {@code kc.sh} of a distribution that was built with {@code --db=dev-mem}.
 */
@EnabledIfEnvironmentVariable(named = "UPM_KEYCLOAK", matches = ".+")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeycloakIT {
  private static final Pattern FORM_ACTION = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");

  private final HttpClient browser =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private Process keycloak;
  private String issuer;
  private Path clientSecret;

  @BeforeAll
  void startKeycloak(@TempDir Path directory) throws IOException, InterruptedException {
    int port;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    issuer = "http://127.0.0.1:%d/realms/example".formatted(port);
    clientSecret = Files.writeString(directory.resolve("client-secret"), "the-client-secret");
    Path log = directory.resolve("keycloak.log");
    var command =
        new ProcessBuilder(
                Objects.requireNonNull(System.getenv("UPM_KEYCLOAK")),
                "start",
                "--optimized",
                "--cache=local",
                "--hostname-strict=false",
                "--http-enabled=true",
                "--http-host=127.0.0.1",
                "--http-port=" + port)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command
        .environment()
        .put(
            "JAVA_OPTS",
            "-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dkeycloak.migration.action=import"
                + " -Dkeycloak.migration.provider=singleFile -Dkeycloak.migration.file=src/test/resources/keycloak-realm.json");
    keycloak = command.start();
    await()
        .atMost(Duration.ofMinutes(5))
        .ignoreExceptions()
        .until(() ->
            !keycloak.isAlive()
                || send(HttpRequest.newBuilder(URI.create(issuer))).statusCode() < 500);
    assertThat(keycloak.isAlive()).as(Files.readString(log)).isTrue();
    assertThat(send(HttpRequest.newBuilder(URI.create(issuer))).statusCode())
        .as(Files.readString(log))
        .isEqualTo(200);
  }

  @AfterAll
  void stopKeycloak() throws InterruptedException {
    browser.shutdownNow();
    keycloak.descendants().forEach(ProcessHandle::destroyForcibly);
    keycloak.destroyForcibly().waitFor();
  }

  @Test
  void theDefaultsAcceptOnlyAVerifiedAddress(@TempDir Path data) throws Exception {
    try (var hub = startHub(data, Map.of())) {
      assertThat(accountOf(hub, "ada").path("name").asText()).isEqualTo("ada@example.com");
      assertThat(signIn(hub, "bob").header("Location")).isEqualTo("/login?error=denied");
      assertThat(hub.admin().get("/audit?filter=outcome:denied").text())
          .contains("UPM_HUB_OIDC_USER_CLAIM");
    }
  }

  @Test
  void theSettingsOfTheManualGiveTheUserNameAndGroups(@TempDir Path data) throws Exception {
    try (var hub =
        startHub(
            data,
            Map.of(
                "UPM_HUB_OIDC_CLIENT_ID",
                "upm-with-groups",
                "UPM_HUB_OIDC_USER_CLAIM",
                "preferred_username"))) {
      JsonNode bob = accountOf(hub, "bob");

      assertThat(bob.path("name").asText()).isEqualTo("bob");
      assertThat(bob.path("groups"))
          .extracting(JsonNode::asText)
          .containsExactly("oidc:dba", "users");
    }
  }

  @Test
  void aRefusedScopeIsExplainedInTheAuditLog(@TempDir Path data) throws Exception {
    try (var hub = startHub(data, Map.of("UPM_HUB_OIDC_SCOPES", "email profile groups"))) {
      assertThat(signIn(hub, "ada").header("Location")).isEqualTo("/login?error=provider");
      assertThat(hub.admin().get("/audit?filter=outcome:denied").text())
          .contains("invalid_scope", "UPM_HUB_OIDC_SCOPES");
    }
  }

  private HubFixture startHub(Path data, Map<String, String> overrides) {
    var settings = new HashMap<>(overrides);
    settings.put("UPM_HUB_URL", "https://hub.test");
    settings.put("UPM_HUB_OIDC_ISSUER", issuer);
    settings.put("UPM_HUB_OIDC_CLIENT_SECRET_FILE", clientSecret.toString());
    settings.putIfAbsent("UPM_HUB_OIDC_CLIENT_ID", "upm");
    return new HubFixture(data, settings);
  }

  private JsonNode accountOf(HubFixture hub, String user) throws IOException, InterruptedException {
    Answer callback = signIn(hub, user);
    assertThat(callback.header("Location")).isEqualTo("/");
    return hub.anonymous.withHeader("Cookie", callback.cookie()).get("/me").ok();
  }

  /** Fills in Keycloak's form, unless it redirects at once, and returns the hub's answer. */
  private Answer signIn(HubFixture hub, String user) throws IOException, InterruptedException {
    Answer start = hub.anonymous.get("/session/oidc");
    assertThat(start.header("Location")).startsWith(issuer);
    HttpResponse<String> page = send(HttpRequest.newBuilder(URI.create(start.header("Location"))));
    Matcher form = FORM_ACTION.matcher(page.body());
    if (form.find()) {
      String cookies =
          page.headers().allValues("Set-Cookie").stream()
              .map(cookie -> cookie.split(";", 2)[0])
              .collect(Collectors.joining("; "));
      page =
          send(
              HttpRequest.newBuilder(URI.create(form.group(1).replace("&amp;", "&")))
                  .header("Cookie", cookies)
                  .header("Content-Type", "application/x-www-form-urlencoded")
                  .POST(
                      HttpRequest.BodyPublishers.ofString(
                          "password=only-for-this-test&username=" + user)));
    }
    String callback = page.headers().firstValue("Location").orElse(page.body());
    assertThat(callback).startsWith("https://hub.test/api/v1/session/oidc/callback?");
    return hub.anonymous
        .withHeader("Cookie", start.cookie())
        .get("/session/oidc/callback?" + URI.create(callback).getRawQuery());
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return browser.send(
        request.timeout(Duration.ofMinutes(1)).build(), HttpResponse.BodyHandlers.ofString());
  }
}
