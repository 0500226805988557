package io.upm.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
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
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Signs in with a real Dex, over TLS with a private CA. {@code UPM_DEX_SERVER} names the program,
 * and Dex's folder {@code web} is next to it.
 */
@EnabledIfEnvironmentVariable(named = "UPM_DEX_SERVER", matches = ".+")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OidcIT {
  private static final String HUB_URL = "https://hub.test";
  private static final String CLIENT_SECRET = "the-client-secret";
  private static final String KEY_PASSWORD = "only-for-this-test";

  private Path directory;
  private Process dex;
  private String issuer;
  private URI consoleUrl;
  private HttpClient browser;

  @BeforeAll
  void startDex(@TempDir Path temporary) throws Exception {
    directory = temporary;
    browser =
        HttpClient.newBuilder()
            .sslContext(createCertificate())
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var forHub = new ServerSocket(0)) {
      consoleUrl = URI.create("http://127.0.0.1:" + forHub.getLocalPort());
      issuer = "https://127.0.0.1:%d/dex".formatted(free.getLocalPort());
    }
    Path program = Path.of(Objects.requireNonNull(System.getenv("UPM_DEX_SERVER")));
    Files.writeString(
        directory.resolve("dex.yaml"),
        """
        issuer: %s
        storage: {type: memory}
        web: {https: "%s", tlsCert: certificate.pem, tlsKey: key.pem}
        frontend: {dir: "%s"}
        oauth2: {skipApprovalScreen: true}
        staticClients:
          - {id: upm, name: UPM, secret: %s, redirectURIs: ["%s/api/v1/session/oidc/callback", "%s/api/v1/session/oidc/callback"]}
        connectors:
          - {type: mockCallback, id: directory, name: Directory}
        """
            .formatted(
                issuer,
                URI.create(issuer).getAuthority(),
                program.resolveSibling("web"),
                CLIENT_SECRET,
                HUB_URL,
                consoleUrl));
    dex =
        new ProcessBuilder(program.toString(), "serve", "dex.yaml")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("dex.log").toFile())
            .start();
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> !dex.isAlive() || fetch(URI.create(issuer + "/keys")).statusCode() == 200);
    assertThat(dex.isAlive()).as(Files.readString(directory.resolve("dex.log"))).isTrue();
  }

  @AfterAll
  void stopDex() throws InterruptedException {
    dex.destroyForcibly().waitFor();
  }

  @Test
  void signsInWithNameAndGroupsFromDex(@TempDir Path data) throws Exception {
    try (var hub = new HubFixture(data, settings(CLIENT_SECRET + "\n"))) {
      Answer callback = signIn(hub);

      assertThat(callback.header("Location")).isEqualTo("/databases");
      JsonNode me = hub.anonymous.withHeader("Cookie", callback.cookie()).get("/me").ok();
      assertThat(Stream.of("name", "displayName", "source").map(field -> me.path(field).asText()))
          .containsExactly("kilgore@kilgore.trout", "Kilgore Trout", "oidc");
      assertThat(me.path("groups"))
          .extracting(JsonNode::asText)
          .containsExactly("oidc:authors", "users");

      assertThat(signIn(hub).header("Location")).isEqualTo("/databases");
      assertThat(hub.admin().get("/users?filter=source:oidc").items()).hasSize(1);
    }
  }

  @Test
  void signsInWithABrowser(@TempDir Path data) throws Exception {
    var settings = new HashMap<>(settings(CLIENT_SECRET));
    settings.put("UPM_HUB_URL", consoleUrl.toString());
    settings.put("UPM_HUB_PORT", String.valueOf(consoleUrl.getPort()));

    assertThat(
            ConsoleIT.runBrowserTests(
                data, settings, Map.of("UPM_HUB_TEST_OIDC", "true"), "tests/oidc"))
        .containsPattern("Tests +1 passed");
  }

  @Test
  void aWrongClientSecretIsExplainedInTheAuditLog(@TempDir Path data) throws Exception {
    try (var hub = new HubFixture(data, settings("a-wrong-secret"))) {
      assertThat(signIn(hub).header("Location")).isEqualTo("/login?error=provider");
      assertThat(hub.admin().get("/audit?filter=outcome:denied").text())
          .contains("invalid_client")
          .doesNotContain("a-wrong-secret");
    }
  }

  @Test
  void doesNotTrustDexWithoutItsCa(@TempDir Path data) throws Exception {
    Map<String, String> settings = new HashMap<>(settings(CLIENT_SECRET));
    settings.remove("UPM_HUB_OIDC_CA_FILE");
    try (var hub = new HubFixture(data, settings)) {
      assertThat(hub.anonymous.get("/session/oidc").header("Location"))
          .isEqualTo("/login?error=provider");
    }
  }

  private Map<String, String> settings(String clientSecret) throws IOException {
    return Map.of(
        "UPM_HUB_URL",
        HUB_URL,
        "UPM_HUB_OIDC_ISSUER",
        issuer,
        "UPM_HUB_OIDC_CLIENT_ID",
        "upm",
        "UPM_HUB_OIDC_CLIENT_SECRET_FILE",
        writePrivate("client-secret", clientSecret).toString(),
        "UPM_HUB_OIDC_CA_FILE",
        directory.resolve("certificate.pem").toString());
  }

  /** Follows Dex's redirects as a browser does, until one leads back to the hub. */
  private Answer signIn(HubFixture hub) throws IOException, InterruptedException {
    Answer start = hub.anonymous.get("/session/oidc?next=/databases");
    URI location = URI.create(start.header("Location"));
    while (location.toString().startsWith(issuer)) {
      HttpResponse<String> page = fetch(location);
      location =
          location.resolve(
              page.headers()
                  .firstValue("Location")
                  .orElseThrow(() -> new AssertionError(page.body())));
    }
    assertThat(location.toString()).startsWith(HUB_URL + "/api/v1/session/oidc/callback?");
    return hub.anonymous
        .withHeader("Cookie", start.cookie())
        .get("/session/oidc/callback?" + location.getRawQuery());
  }

  private HttpResponse<String> fetch(URI url) throws IOException, InterruptedException {
    return browser.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Writes Dex's key and its self-signed certificate, and returns a context that trusts it. */
  private SSLContext createCertificate() throws Exception {
    Path file = directory.resolve("dex.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "dex",
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-dname",
                "CN=dex",
                "-ext",
                "san=ip:127.0.0.1",
                "-keystore",
                file.toString(),
                "-storepass",
                KEY_PASSWORD)
            .redirectErrorStream(true)
            .start();
    String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
    assertThat(keytool.waitFor()).as(output).isZero();
    var store = KeyStore.getInstance(file.toFile(), KEY_PASSWORD.toCharArray());
    writePrivate(
        "key.pem",
        pem("PRIVATE KEY", store.getKey("dex", KEY_PASSWORD.toCharArray()).getEncoded()));
    writePrivate("certificate.pem", pem("CERTIFICATE", store.getCertificate("dex").getEncoded()));
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private Path writePrivate(String name, String content) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(directory.resolve(name), content),
        PosixFilePermissions.fromString("rw-------"));
  }

  private static String pem(String type, byte[] content) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(type, Base64.getMimeEncoder().encodeToString(content));
  }
}
