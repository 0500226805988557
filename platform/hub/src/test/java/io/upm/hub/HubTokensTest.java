package io.upm.hub;

import static io.upm.hub.HubFixture.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiRoutes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HubTokensTest extends WithRunningHub {
  @Test
  void aTokenActsAsItsOwnerAndShowsItsSecretOnce() {
    HubTestClient ci = token(admin, Map.of("name", "Nightly CI"));

    createProject(ci, "shop").ok();

    assertThat(admin.get("/audit?filter=action:project.create").each("via"))
        .containsExactly("token:Nightly CI");
    await()
        .untilAsserted(() ->
            assertThat(admin.get("/me/tokens").each("lastUsed"))
                .containsExactly(fixture.now().toString()));
    assertThat(admin.get("/me/tokens").text()).doesNotContain("secret");
    assertThat(admin.get("/audit?filter=action:token.create").each("summary"))
        .containsExactly("Create the API token Nightly CI.");
    admin.post("/me/tokens", Map.of("name", "nightly ci")).problem(Reason.CONFLICT);
    ci.delete("/session").problem(Reason.CONFLICT);
  }

  @Test
  void aPasswordResetRevokesTheAccountsTokens() {
    HubTestClient ofAda = token(fixture.user(admin, "ada"), Map.of("name", "ci"));
    HubTestClient ofAdmin = token(admin, Map.of("name", "ci"));
    ofAda.get("/me").ok();

    admin.patch("/users/ada", Map.of("password", "another long password")).ok();
    ofAda.get("/me").problem(Reason.UNAUTHENTICATED);

    anonymous.post("/session/link", Map.of("token", fixture.newLink())).ok();
    ofAdmin.get("/me").ok();
    anonymous.signInWithLink(fixture.newLink(), "another long password");
    ofAdmin.get("/me").problem(Reason.UNAUTHENTICATED);
  }

  @Test
  void aTokenLosesTheRightsThatItsOwnerLoses() {
    HubTestClient ci = token(fixture.user(admin, "ada", "administrators"), Map.of("name", "ci"));
    ci.get("/users").ok();

    admin.patch("/users/ada", Map.of("groups", List.of())).ok();
    ci.get("/users").problem(Reason.FORBIDDEN);
    admin.patch("/users/ada", Map.of("disabled", true)).ok();
    ci.get("/me").problem(Reason.UNAUTHENTICATED);
  }

  @Test
  void aReadOnlyTokenMayOnlyGet() {
    HubTestClient reader = token(admin, Map.of("name", "reader", "readOnly", "yes"));

    reader.get("/users").ok();
    for (ApiRoutes.Entry route :
        fixture.hub.routes().stream()
            .filter(entry -> !entry.method().equals("GET") && !entry.anonymous())
            .toList()) {
      assertThat(
              reader
                  .send(route.method(), route.path().replaceAll("\\{\\w+}", "x"), "{}")
                  .problem(Reason.FORBIDDEN))
          .contains("read-only");
    }
  }

  @Test
  void aTokenDoesNotOutliveTheTokenThatCreatedIt() {
    HubTestClient parent = token(admin, Map.of("name", "parent", "expiresIn", "1h"));
    HubTestClient grandchild =
        token(
            token(parent, Map.of("name", "child", "expiresIn", "90d")),
            Map.of("name", "grandchild"));
    assertThat(admin.get("/me/tokens").each("expires"))
        .hasSize(3)
        .containsOnly(fixture.now().plusSeconds(3_600).toString());

    admin.delete("/me/tokens/parent").ok();

    grandchild.get("/me").problem(Reason.UNAUTHENTICATED);
  }

  @Test
  void aTokenExpiresAndFreesItsName() {
    HubTestClient ci = token(admin, Map.of("name", "ci", "expiresIn", "30m"));
    fixture.advance(Duration.ofMinutes(30));

    ci.get("/me").problem(Reason.UNAUTHENTICATED);
    token(admin, Map.of("name", "ci")).get("/me").ok();
  }

  @Test
  void onlyTheOwnerSeesAndRevokesAToken() {
    JsonNode created = admin.post("/me/tokens", Map.of("name", "ci")).ok();
    String path = "/me/tokens/" + created.path("id").asText();
    HubTestClient bob = fixture.user(admin, "bob");

    assertThat(bob.get("/me/tokens").items()).isEmpty();
    bob.delete(path).problem(Reason.NOT_FOUND);
    anonymous
        .withHeader("Cookie", "upm_session=" + created.path("secret").asText())
        .get("/me")
        .problem(Reason.UNAUTHENTICATED);
    admin.delete(path).ok();
    admin.withToken(created.path("secret").asText()).get("/me").problem(Reason.UNAUTHENTICATED);
  }

  @Test
  void readsLifetimesAsPeopleTypeThem() {
    Map.of(
            "",
            30 * 24,
            " 12H ",
            12,
            "2 days",
            48,
            "1d12h",
            36,
            "1w",
            168,
            "1 year",
            365 * 24,
            "336h0m0s",
            336,
            "366d",
            366 * 24)
        .forEach((text, hours) ->
            assertThat(
                    admin
                        .post("/me/tokens", Map.of("name", "t" + hours, "expiresIn", text))
                        .ok()
                        .path("expires")
                        .asText())
                .isEqualTo(fixture.now().plus(Duration.ofHours(hours)).toString()));
    for (String text : List.of("367d", "0h", "-1d", "30", "1 month", "never", "999999y")) {
      assertThat(admin.post("/me/tokens", Map.of("name", "bad", "expiresIn", text)).invalidField())
          .isEqualTo("expiresIn");
    }
    assertThat(admin.post("/me/tokens", Map.of("name", "two\nlines")).invalidField())
        .isEqualTo("name");
  }

  @Test
  void aUserHasAtMostAHundredTokens() {
    IntStream.range(0, 100)
        .forEach(number -> admin.post("/me/tokens", Map.of("name", "t" + number)).ok());

    assertThat(admin.post("/me/tokens", Map.of("name", "more")).problem(Reason.CONFLICT))
        .contains("limit");
  }
}
