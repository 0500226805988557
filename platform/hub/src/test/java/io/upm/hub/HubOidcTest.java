package io.upm.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.ScriptedOidcProvider.Signature;
import io.upm.hub.api.ApiProblem.Reason;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HubOidcTest extends WithRunningHub {
  private static final Map<String, Object> ADA =
      Map.of(
          "sub",
          "1",
          "email",
          "Ada@Example.com",
          "name",
          "Ada",
          "groups",
          List.of("Administrators", "Domain Users", "运维"));

  @AutoClose private final ScriptedOidcProvider provider = new ScriptedOidcProvider();

  @Override
  Map<String, String> settings() {
    return Map.of(
        "UPM_HUB_URL",
        "http://hub.test",
        "UPM_HUB_OIDC_ISSUER",
        provider.issuer(),
        "UPM_HUB_OIDC_CLIENT_ID",
        "upm",
        "UPM_HUB_OIDC_NAME",
        "Example ID");
  }

  @Test
  void theProvidersGroupsGetAPrefixAndAreRefreshed() {
    assertThat(anonymous.get("/session").ok().path("oidcProvider").asText())
        .isEqualTo("Example ID");
    HubTestClient ada = sessionOf(signIn(ADA));
    assertThat(ada.get("/me").ok().path("groups"))
        .extracting(JsonNode::asText)
        .containsExactly(
            "oidc:%e8%bf%90%e7%bb%b4", "oidc:administrators", "oidc:domain users", "users");
    ada.get("/users").problem(Reason.FORBIDDEN);
    admin
        .patch("/users/ada@example.com", Map.of("groups", List.of("dba", "oidc:administrators")))
        .ok();

    signIn(adaWith("groups", "ops"));

    assertThat(ada.get("/me").ok().path("groups"))
        .extracting(JsonNode::asText)
        .containsExactly("dba", "oidc:ops", "users");
  }

  @Test
  void anAccountFollowsItsSubjectAndIsNeverTakenOver() {
    signIn(ADA);
    fixture.user(admin, "bob");

    assertThat(sessionOf(signIn(adaWith("email", "bob"))).get("/me").ok().path("name").asText())
        .isEqualTo("ada@example.com");
    for (String name : List.of("ada@example.com", "Bob", "admin")) {
      assertFails(signIn(Map.of("sub", "2", "email", name)), "conflict");
    }
  }

  @Test
  void theNameAdminIsReservedBeforeItsFirstLogin() {
    fixture.sql("DELETE FROM users");

    assertFails(signIn(adaWith("email", "admin")), "conflict");
  }

  @Test
  void anOidcAccountHasNoPasswordAndCanBeDisabled() {
    HubTestClient ada = sessionOf(signIn(ADA));
    ada.put("/me/password", Map.of("currentPassword", "x", "password", HubFixture.PASSWORD))
        .problem(Reason.CONFLICT);
    assertThat(
            admin
                .patch("/users/ada@example.com", Map.of("password", HubFixture.PASSWORD))
                .invalidField())
        .isEqualTo("password");
    login(anonymous, "ada@example.com", HubFixture.PASSWORD).problem(Reason.UNAUTHENTICATED);

    admin.patch("/users/ada@example.com", Map.of("disabled", true)).ok();

    assertFails(signIn(ADA), "disabled");
  }

  @Test
  void refusesTokensThatAreNotValidForThisLogin() {
    Map.<String, Object>of(
            "nonce",
            "other",
            "aud",
            "other",
            "iss",
            "https://other.example",
            "exp",
            1L,
            "email",
            "system:admin")
        .forEach((claim, value) -> assertFails(signIn(adaWith(claim, value)), "provider"));
    assertFails(signIn(Map.of("sub", "1")), "provider");
    assertFails(signIn(adaWith("email_verified", false)), "denied");
    assertFails(signIn(adaWith("email_verified", "false")), "denied");
    assertFails(signIn("/", ADA, Signature.FOREIGN_KEY), "provider");
    assertFails(signIn("/", ADA, Signature.NONE), "provider");

    assertThat(admin.get("/users").each("name")).containsExactly("admin");
    assertThat(admin.get("/audit?filter=outcome:denied").items()).hasSize(10);
  }

  @Test
  void aCallbackWorksOnceInTheBrowserThatStartedIt() {
    Answer start = anonymous.get("/session/oidc");
    String query = provider.approve(start.header("Location"), ADA, Signature.VALID);

    assertFails(anonymous.get("/session/oidc/callback?" + query), "expired");
    assertFails(finish(anonymous.get("/session/oidc"), query), "expired");
    try (var replica = new HubFixture(data, settings())) {
      sessionOf(sessionOf(start).atPort(replica.hub.port()).get("/session/oidc/callback?" + query))
          .get("/me")
          .ok();
    }
    assertFails(finish(start, query), "expired");
  }

  @Test
  void aLoginExpiresOrIsCancelledAtTheProvider() {
    Answer late = anonymous.get("/session/oidc");
    fixture.advance(Duration.ofMinutes(10));
    assertFails(
        finish(late, provider.approve(late.header("Location"), ADA, Signature.VALID)), "expired");

    Answer cancelled = anonymous.get("/session/oidc");
    assertFails(
        finish(
            cancelled,
            provider
                .approve(cancelled.header("Location"), ADA, Signature.VALID)
                .replaceFirst("code=[^&]*", "error=access_denied")),
        "denied");
  }

  @Test
  void returnsOnlyToALocalPath() {
    assertThat(signIn("/databases?filter=a%20b", ADA, Signature.VALID).header("Location"))
        .isEqualTo("/databases?filter=a%20b");
    for (String next :
        List.of(
            "https://other.example",
            "//other.example",
            "/\\other.example",
            "/\t/other.example",
            "/a\r\nSet-Cookie: a=b",
            "javascript:1")) {
      assertThat(signIn(next, ADA, Signature.VALID).header("Location")).isEqualTo("/");
    }
  }

  @Test
  void aProviderThatIsDownStopsOnlyItsOwnLogins() {
    provider.available = false;
    assertFails(anonymous.get("/session/oidc"), "provider");
    login(anonymous, "admin", HubFixture.PASSWORD).ok();

    provider.available = true;
    sessionOf(signIn(ADA)).get("/me").ok();
  }

  @Test
  void requestsTheScopeGroupsIfItIsAdvertisedOrConfigured() {
    assertThat(anonymous.get("/session/oidc").header("Location"))
        .contains("profile")
        .doesNotContain("groups");
    try (var replica = replicaWith("UPM_HUB_OIDC_SCOPES", "groups")) {
      assertThat(replica.anonymous.get("/session/oidc").header("Location"))
          .contains("groups")
          .doesNotContain("profile");
    }
    provider.scopes = List.of("openid", "groups");
    fixture.advance(Duration.ofMinutes(6));
    assertThat(anonymous.get("/session/oidc").header("Location")).contains("groups");
  }

  @Test
  void groupsThatTheTokenOmitsAreRemovedAndReported() {
    signIn(ADA);
    Map<String, Object> overage = adaWith("_claim_names", Map.of("groups", "src1"));
    overage.remove("groups");

    assertThat(sessionOf(signIn(overage)).get("/me").ok().path("groups"))
        .extracting(JsonNode::asText)
        .containsExactly("users");
    assertThat(admin.get("/audit").text()).contains("_claim_names", "assigned to the application");
  }

  @Test
  void anUnverifiedAddressMattersOnlyIfItIsTheName() {
    try (var replica = replicaWith("UPM_HUB_OIDC_USER_CLAIM", "preferred_username")) {
      Map<String, Object> claims = adaWith("email_verified", false);
      claims.put("preferred_username", "ada@example.com");
      assertFails(signInAt(replica, claims), "denied");
      claims.put("preferred_username", "ada");
      assertThat(signInAt(replica, claims).header("Location")).isEqualTo("/");
    }
  }

  @Test
  void reachesTheProviderThroughAProxyWithALogin() {
    try (var replica = replicaWith("HTTP_PROXY", "ann:p%40ss@" + provider.moveBehindProxy())) {
      assertThat(signInAt(replica, ADA).header("Location")).isEqualTo("/");
      assertThat(provider.lastProxyLogin).isEqualTo("Basic YW5uOnBAc3M=");
    }
  }

  private HubFixture replicaWith(String variable, String value) {
    var changed = new HashMap<>(settings());
    changed.put(variable, value);
    return new HubFixture(data, changed);
  }

  private Answer signInAt(HubFixture replica, Map<String, ?> claims) {
    Answer start = replica.anonymous.get("/session/oidc");
    return replica
        .anonymous
        .withHeader("Cookie", start.cookie())
        .get(
            "/session/oidc/callback?"
                + provider.approve(start.header("Location"), claims, Signature.VALID));
  }

  private static Map<String, Object> adaWith(String claim, Object value) {
    var claims = new HashMap<>(ADA);
    claims.put(claim, value);
    return claims;
  }

  private Answer signIn(Map<String, ?> claims) {
    return signIn("/", claims, Signature.VALID);
  }

  private Answer signIn(String next, Map<String, ?> claims, Signature signature) {
    Answer start = anonymous.get("/session/oidc?next=" + URLEncoder.encode(next, UTF_8));
    return finish(start, provider.approve(start.header("Location"), claims, signature));
  }

  private Answer finish(Answer start, String query) {
    return sessionOf(start).get("/session/oidc/callback?" + query);
  }

  private HubTestClient sessionOf(Answer answer) {
    assertThat(answer.cookie())
        .as("The cookie of the redirect to %s", answer.header("Location"))
        .isNotEmpty();
    return anonymous.withHeader("Cookie", answer.cookie());
  }

  private static void assertFails(Answer answer, String reason) {
    assertThat(answer.header("Location")).isEqualTo("/login?error=" + reason);
    assertThat(answer.cookie()).isEmpty();
  }
}
