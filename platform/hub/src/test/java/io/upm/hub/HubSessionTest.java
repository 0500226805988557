package io.upm.hub;

import static io.upm.hub.HubFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HubSessionTest extends WithRunningHub {
  private static final String NEW_PASSWORD = " a new pässword 密码 ";

  @Override
  Map<String, String> settings() {
    return Map.of("UPM_HUB_TRUSTED_PROXIES", "1");
  }

  @Test
  void theFirstLinkAsksForAPasswordAndWorksOnce(@TempDir Path empty) {
    try (var fresh = new HubFixture(empty)) {
      String token = fresh.newLink();
      assertThat(fresh.anonymous.post("/session/link", Map.of("token", token)).invalidField())
          .isEqualTo("password");
      assertThat(
              fresh
                  .anonymous
                  .post("/session/link", Map.of("token", token, "password", "short"))
                  .invalidField())
          .isEqualTo("password");

      JsonNode me = fresh.anonymous.signInWithLink(token, PASSWORD).get("/me").ok();

      assertThat(me.path("name").asText()).isEqualTo("admin");
      assertThat(me.path("groups"))
          .extracting(JsonNode::asText)
          .containsExactly("administrators", "users");
      assertThat(
              fresh
                  .anonymous
                  .post("/session/link", Map.of("token", token))
                  .problem(Reason.UNAUTHENTICATED))
          .contains("upm hub open");
    }
  }

  @Test
  void refusesALinkThatIsWrongExpiredOrAbsent() {
    String token = fixture.newLink();
    anonymous.post("/session/link", Map.of("token", token + "x")).problem(Reason.UNAUTHENTICATED);
    fixture.advance(Duration.ofMinutes(10));
    anonymous.post("/session/link", Map.of("token", token)).problem(Reason.UNAUTHENTICATED);
    fixture.features.loginSecret = Map.of();
    anonymous.post("/session/link", Map.of("token", token)).problem(Reason.UNAUTHENTICATED);
  }

  @Test
  void onlyOneOfParallelRequestsGetsALink() {
    String token = fixture.newLink();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var attempts =
          IntStream.range(0, 6)
              .mapToObj(_ ->
                  CompletableFuture.supplyAsync(
                      () -> anonymous.post("/session/link", Map.of("token", token)).status(),
                      threads))
              .toList();
      assertThat(attempts.stream().map(CompletableFuture::join))
          .containsOnlyOnce(200)
          .containsOnly(200, 401);
    }
  }

  @Test
  void aLinkRestoresADisabledAdminAndKeepsThePassword() {
    fixture
        .user(admin, "ada", "administrators")
        .patch("/users/admin", Map.of("disabled", true, "groups", List.of("dba")))
        .ok();

    JsonNode me = anonymous.post("/session/link", Map.of("token", fixture.newLink())).ok();

    assertThat(me.path("groups"))
        .extracting(JsonNode::asText)
        .containsExactly("administrators", "dba", "users");
    login(anonymous, " Admin ", PASSWORD).ok();
  }

  @Test
  void theCookieIsHiddenFromScriptsAndSecureWithHttps(@TempDir Path other) {
    assertThat(login(anonymous, "admin", PASSWORD).header("Set-Cookie"))
        .matches("upm_session=[\\w-]{43}; Path=/; Max-Age=43200; HttpOnly; SameSite=Lax");
    try (var https = new HubFixture(other, Map.of("UPM_HUB_URL", "https://upm.example.com"))) {
      Answer login =
          https.anonymous.post(
              "/session/link", Map.of("token", https.newLink(), "password", PASSWORD));
      assertThat(login.header("Set-Cookie")).endsWith("; Secure");
      assertThat(login.header("Strict-Transport-Security")).startsWith("max-age=");
    }
  }

  @Test
  void theStoreHasNoPasswordSessionOrToken() throws IOException {
    String session = login(anonymous, "admin", PASSWORD).cookie().split("=", 2)[1];
    String token = admin.post("/me/tokens", Map.of("name", "ci")).ok().path("secret").asText();
    login(anonymous, "password-in-the-name-field", PASSWORD).problem(Reason.UNAUTHENTICATED);

    assertThat(fixture.storedBytes())
        .contains("$argon2id$v=19$")
        .doesNotContain(PASSWORD, session, token, "password-in-the-name-field");
  }

  @Test
  void aWrongPasswordAndAnUnknownNameGetTheSameAnswerAndAreAudited() {
    assertThat(login(anonymous, "admin", "wrong").problem(Reason.UNAUTHENTICATED))
        .isEqualTo(login(anonymous, "nobody", "wrong").problem(Reason.UNAUTHENTICATED));

    assertThat(admin.get("/audit?filter=action:session.create+outcome:denied").each("user"))
        .containsExactly("(unknown)", "admin");
  }

  @Test
  void aSessionEndsAfterTwelveHours() {
    fixture.advance(Duration.ofHours(12).minusSeconds(1));
    assertThat(admin.get("/session").ok().at("/user/name").asText()).isEqualTo("admin");
    fixture.advance(Duration.ofSeconds(1));
    admin.get("/me").problem(Reason.UNAUTHENTICATED);
    assertThat(admin.get("/session").ok()).isEmpty();
  }

  @Test
  void signingOutEndsOnlyThatSession() {
    HubTestClient second = anonymous.signIn("admin", PASSWORD);

    assertThat(second.delete("/session").header("Set-Cookie"))
        .startsWith("upm_session=;")
        .contains("Max-Age=0");

    second.get("/me").problem(Reason.UNAUTHENTICATED);
    admin.get("/me").ok();
  }

  @Test
  void aUserRevokesOnlyOwnSessions() {
    HubTestClient second =
        anonymous.withHeader("X-Forwarded-For", "192.0.2.7").signIn("admin", PASSWORD);
    JsonNode other =
        admin.get("/me/sessions").items().stream()
            .filter(session -> !session.path("current").asBoolean())
            .findFirst()
            .orElseThrow();
    String path = "/me/sessions/" + other.path("id").asText();
    assertThat(other.path("address").asText()).isEqualTo("192.0.2.7");
    assertThat(UUID.fromString(other.path("id").asText()).version()).isEqualTo(7);

    fixture.user(admin, "bob").delete(path).problem(Reason.NOT_FOUND);
    admin.delete(path).ok();

    second.get("/me").problem(Reason.UNAUTHENTICATED);
  }

  @Test
  void aNewPasswordNeedsTheOldOneAndEndsOtherSessions() {
    HubTestClient second = anonymous.signIn("admin", PASSWORD);
    assertThat(
            admin
                .put("/me/password", Map.of("currentPassword", "wrong", "password", NEW_PASSWORD))
                .invalidField())
        .isEqualTo("currentPassword");

    admin.put("/me/password", Map.of("currentPassword", PASSWORD, "password", NEW_PASSWORD)).ok();

    admin.get("/me").ok();
    second.get("/me").problem(Reason.UNAUTHENTICATED);
    login(anonymous, "admin", PASSWORD).problem(Reason.UNAUTHENTICATED);
    login(anonymous, "admin", NEW_PASSWORD.strip()).problem(Reason.UNAUTHENTICATED);
    login(anonymous, "admin", Normalizer.normalize(NEW_PASSWORD, Normalizer.Form.NFD)).ok();
  }

  @Test
  void limitsFailedLoginsByNameOnAllReplicas() {
    for (int attempt = 0; attempt < 10; attempt++) {
      login(anonymous.withHeader("X-Forwarded-For", "192.0.2." + attempt), "admin", "wrong")
          .problem(Reason.UNAUTHENTICATED);
    }
    Answer refused = login(anonymous, "ADMIN", PASSWORD);

    refused.problem(Reason.RATE_LIMITED);
    assertThat(refused.header("Retry-After")).isEqualTo("300");
    try (var replica = new HubFixture(data)) {
      login(replica.anonymous, "admin", PASSWORD).problem(Reason.RATE_LIMITED);
    }
    anonymous.post("/session/link", Map.of("token", fixture.newLink())).ok();
    fixture.advance(Duration.ofMinutes(5));
    login(anonymous, "admin", PASSWORD).ok();
  }

  @Test
  void limitsFailedLoginsByTheAddressThatTheProxyReports() {
    for (int attempt = 0; attempt < 30; attempt++) {
      wrongLink("198.51.100.%d, 192.0.2.1".formatted(attempt)).problem(Reason.UNAUTHENTICATED);
    }

    login(anonymous.withHeader("X-Forwarded-For", "192.0.2.1"), "admin", PASSWORD)
        .problem(Reason.RATE_LIMITED);
    login(anonymous.withHeader("X-Forwarded-For", "192.0.2.2"), "admin", PASSWORD).ok();
  }

  @Test
  void failedLoginsFromManyAddressesDoNotFillTheAuditLog() {
    IntStream.range(0, 70)
        .forEach(host -> wrongLink("192.0.2." + host).problem(Reason.UNAUTHENTICATED));

    assertThat(admin.get("/audit?limit=500&filter=outcome:denied").items()).hasSize(60);
  }

  private Answer wrongLink(String forwardedFor) {
    return anonymous
        .withHeader("X-Forwarded-For", forwardedFor)
        .post("/session/link", Map.of("token", "wrong"));
  }
}
