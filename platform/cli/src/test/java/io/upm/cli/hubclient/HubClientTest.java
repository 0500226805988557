package io.upm.cli.hubclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.cli.ScriptedHub;
import io.upm.cli.ScriptedUser;
import io.upm.cli.support.CliException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the tool selects a hub, keeps its token, and behaves when the network doesn't work. */
@Timeout(60)
@SuppressWarnings("NullAway.Init") // set before each test
class HubClientTest {
  private static final String NO_ITEMS = "{\"items\": []}";

  @TempDir Path home;
  private ScriptedHub hub;
  private ScriptedUser user;

  @BeforeEach
  void start() throws IOException {
    hub = new ScriptedHub();
    user = hub.user(home);
  }

  @AfterEach
  void stop() {
    hub.close();
  }

  @Test
  void repeatsAWriteWhoseAnswerWasLostWithTheSameKey() {
    String route = "POST /tickets/7/comments";
    hub.on(route, ScriptedHub.CUT, "").on(route, 502, "<html>Bad Gateway").on(route, 200, "{}");

    user.run("ticket comment #7 looks good").ok();

    assertThat(hub.requests())
        .hasSize(3)
        .allMatch(one -> one.body().equals("{\"text\":\"looks good\"}"));
    assertThat(
            hub.requests().stream()
                .map(one -> one.headers().getFirst("Idempotency-Key"))
                .distinct())
        .singleElement()
        .isNotNull();
  }

  @Test
  void waitsForAWriteThatIsStillRunning() {
    String route = "POST /tickets/7/comments";
    hub.on(
            route,
            409,
            "{\"detail\": \"It is running.\", \"errors\": [{\"field\": \"Idempotency-Key\"}]}")
        .on(route, 200, "{}");

    user.run("ticket comment #7 looks good").ok();

    assertThat(hub.requests())
        .hasSize(2)
        .map(request -> request.headers().getFirst("Idempotency-Key"))
        .containsOnly(hub.requests().getFirst().headers().getFirst("Idempotency-Key"));
  }

  @Test
  void doesNotRepeatAWriteThatIsNotIdempotent() {
    hub.on("POST /clusters", ScriptedHub.CUT, "");

    assertThat(user.run("cluster add east").failure(4))
        .contains("check whether the change was made");
    assertThat(hub.requests()).hasSize(1);
  }

  @Test
  void showsAProblemAsOneMessageWithEachFieldOnce() {
    hub.on(
        "POST /clusters",
        422,
        """
        {"detail": "name: Too long.", "errors": [
          {"field": "name", "detail": "Too long."}, {"field": "labels", "detail": "No\\n\\u001b[2Jkey."}]}\
        """);

    assertThat(user.run("cluster add east").failure(2))
        .isEqualTo("upm: name: Too long. labels: No \\u001b[2Jkey.");
  }

  @Test
  void followsNoRedirect() throws IOException {
    try (var other = new ScriptedHub()) {
      hub.on("GET /clusters", 307, other.url() + "/login?state=secret");

      assertThat(user.run("cluster list").failure(4))
          .endsWith("a redirect to %s/login. Check the URL.".formatted(other.url()));
      assertThat(other.requests()).isEmpty();
    }
  }

  @Test
  void recognizesAServerThatIsNoHub() {
    hub.on("GET /clusters", 200, "<html>Welcome</html>");

    assertThat(user.run("cluster list").failure(4)).contains("is not a hub");
  }

  @Test
  void givesUpOnAServerThatNeverAnswers() throws IOException {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var client =
            new HubClient(
                URI.create("http://localhost:" + silent.getLocalPort()),
                null,
                Duration.ofMillis(50),
                user)) {
      assertThatThrownBy(() -> client.send(HubRequest.post("/clusters").atMostOnce()))
          .hasMessageContaining("didn't answer within");
    }
  }

  @Test
  void sendsATokenOnlyToItsOwnHub() throws IOException {
    var stored = new ScriptedUser(home);
    new StoredLogins(stored)
        .save(new StoredLogins.Login(hub.url(), "ann", "upm_stored", "1", null));
    hub.on("GET /clusters", 200, NO_ITEMS);

    try (var other = new ScriptedHub()) {
      for (ScriptedUser one : List.of(user, stored)) {
        one.run("cluster list").ok();
        assertThat(one.run("cluster list --hub", other.url()).failure(4))
            .endsWith("Run: upm hub login " + other.url());
      }
      assertThat(other.requests()).isEmpty();
    }
    assertThat(hub.requests())
        .extracting(one -> one.headers().getFirst("Authorization"))
        .containsExactly("Bearer upm_secret", "Bearer upm_stored");
    assertThat(
            stored.set("UPM_HUB_TOKEN_FILE", home.resolve("token")).run("cluster list").failure(2))
        .contains("Set UPM_HUB_URL");
  }

  @Test
  void keepsOneLoginForEachHubInAPrivateFile() throws IOException {
    var logins =
        new StoredLogins(new ScriptedUser(home).set("XDG_CONFIG_HOME", home.resolve("xdg")));
    var first = new StoredLogins.Login("https://a.example.com", "ann", "upm_a", "1", null);
    var second = new StoredLogins.Login("https://b.example.com", "bob", "upm_b", null, "PEM");

    logins.save(first);
    logins.save(second);

    assertThat(logins.file()).isEqualTo(home.resolve("xdg/upm/hubs.json"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(logins.file())))
        .isEqualTo("rw-------");
    assertThat(logins.mostRecent()).contains(second);
    logins.remove(second);
    assertThat(logins.mostRecent()).contains(first);
    assertThat(logins.file()).content().doesNotContain("upm_b");

    Files.setPosixFilePermissions(logins.file(), PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(logins::mostRecent).hasMessageContaining("chmod 600");
    Files.setPosixFilePermissions(logins.file(), PosixFilePermissions.fromString("rw-------"));
    assertThat(logins.mostRecent()).contains(first);

    for (String damaged : List.of("upm_a", "{}", "{\"hubs\": [{}]}")) {
      Files.writeString(logins.file(), damaged);
      assertThatThrownBy(logins::mostRecent)
          .hasMessageContaining("is damaged")
          .hasMessageNotContaining("upm_a");
    }
  }

  @Test
  void logoutKeepsALoginThatItCannotRevokeUnlessForced() {
    var logins = new StoredLogins(user);
    logins.save(new StoredLogins.Login(hub.url(), "ann", "upm_stored", "1", null));
    hub.on("DELETE /me/tokens/1", 503, "{\"detail\": \"The store is unavailable.\"}");

    assertThat(user.run("hub logout").failure(4)).contains("The login was kept", "--force");
    assertThat(logins.mostRecent()).isPresent();
    assertThat(user.run("hub logout --force").ok()).contains("The API token is still valid");
    assertThat(logins.mostRecent()).isEmpty();
  }

  @Test
  void loginAsksForATokenAndStoresOneOfItsOwn() {
    hub.on("GET /session", 200, "{\"oidcProvider\": \"Okta\"}")
        .on("GET /me", 200, "{\"name\": \"ann\"}")
        .on(
            "POST /me/tokens",
            200,
            "{\"id\": \"9\", \"secret\": \"upm_own\", \"expires\": \"2027-01-01T00:00:00.123Z\"}");

    ScriptedUser.Result login = user.types("", " \"upm_pasted\" ").run("hub login");

    assertThat(login.ok()).contains("as ann until 2027-01-01T00:00:00Z").doesNotContain("upm_own");
    assertThat(login.err()).contains("If you sign in with Okta").doesNotContain("upm_pasted");
    assertThat(hub.requests().getLast().headers().getFirst("Authorization"))
        .isEqualTo("Bearer upm_pasted");
    assertThat(new StoredLogins(user).file())
        .content()
        .contains("upm_own")
        .doesNotContain("upm_pasted");
  }

  @ParameterizedTest
  @CsvSource({
    "' HTTPS://UPM.example.com:443/ ', https://upm.example.com",
    "upm.example.com:8443, https://upm.example.com:8443",
    "localhost:80, http://localhost",
    "http://[::1]:8080, http://[::1]:8080"
  })
  void anOriginHasOneSpelling(String typed, String origin) {
    assertThat(HubAddress.forTokens("URL", typed)).hasToString(origin);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://upm.example.com",
        "http://127.0.0.1.example.com",
        "http://127.0.0.999",
        "https://a_b",
        "https://h:99999",
        "https://ann:hunter2@h",
        "https://h/login#token=hunter2"
      })
  void refusesAddressesThatMustNotGetAToken(String typed) {
    assertThatThrownBy(() -> HubAddress.forTokens("URL", typed))
        .isInstanceOf(CliException.class)
        .hasMessageStartingWith("URL: ")
        .hasMessageNotContaining("hunter2");
  }
}
