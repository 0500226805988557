package io.upm.hub;

import static io.upm.hub.HubFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiRoutes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HubUsersTest extends WithRunningHub {
  @Test
  void createsAUserWithNamesInLowerCase() {
    JsonNode created =
        admin
            .post(
                "/users",
                Map.of(
                    "name",
                    " Ada.L ",
                    "displayName",
                    "艾达 <b>'",
                    "password",
                    PASSWORD,
                    "groups",
                    List.of("DBA", "dba", "users")))
            .ok();

    assertThat(created.path("groups")).extracting(JsonNode::asText).containsExactly("dba");
    assertThat(admin.get("/users?filter=group:dba").items()).containsExactly(created);
    assertThat(admin.get("/users?filter=ADA").each("name")).containsExactly("ada.l");
    assertThat(anonymous.signIn("ada.l", PASSWORD).get("/me").ok().path("displayName").asText())
        .isEqualTo("艾达 <b>'");
    admin.post("/users", Map.of("name", "ADA.L", "password", PASSWORD)).problem(Reason.CONFLICT);
    assertThat(admin.get("/audit").text())
        .contains("user.create", "groups: [dba]")
        .doesNotContain(PASSWORD);
  }

  @Test
  void refusesInvalidAccountsAndNamesTheField() {
    for (String name :
        List.of("system:admin", "ada@example.com", "a b", "..", "x".repeat(64), "")) {
      assertThat(admin.post("/users", Map.of("name", name, "password", PASSWORD)).invalidField())
          .isEqualTo("name");
    }
    Map.<String, Object>of(
            "groups",
            List.of("oidc:dba"),
            "displayName",
            "two\nlines",
            "password",
            "x".repeat(257),
            "role",
            "admin")
        .forEach((field, value) -> {
          var body = new HashMap<String, Object>(Map.of("name", "ada", "password", PASSWORD));
          body.put(field, value);
          assertThat(admin.post("/users", body).invalidField()).isEqualTo(field);
        });
    assertThat(admin.get("/users").each("name")).containsExactly("admin");
  }

  @Test
  void othersAreRefusedAndTheirWritesAreAudited() {
    HubTestClient bob = fixture.user(admin, "bob");
    List<ApiRoutes.Entry> routes =
        fixture.hub.routes().stream()
            .filter(route -> route.path().matches("/(users|groups|audit).*"))
            .toList();

    routes.forEach(route ->
        bob.send(route.method(), route.path().replaceAll("\\{\\w+}", "nobody"), null)
            .problem(Reason.FORBIDDEN));

    assertThat(routes).hasSize(11);
    assertThat(admin.get("/audit?filter=user:bob+outcome:denied").each("action"))
        .containsExactlyInAnyOrder(
            "user.create",
            "user.change",
            "user.delete",
            "user.revoke",
            "group.change",
            "group.delete");
  }

  @Test
  void eachRefusedChangeIsAuditedOnceAndWithoutItsInvalidValue() {
    admin.delete("/groups/administrators?dryRun=true").problem(Reason.CONFLICT);
    admin.delete("/groups/administrators").problem(Reason.CONFLICT);
    admin.put("/groups/dba", Map.of("members", List.of("hunter2"))).problem(Reason.INVALID);
    admin
        .withHeader("If-Match", "outdated")
        .put("/groups/dba", Map.of("members", List.of("admin")))
        .problem(Reason.STALE);

    HubTestClient.Answer failed = admin.get("/audit?filter=outcome:failed");

    assertThat(failed.each("summary"))
        .containsExactly(
            "Set the members of group dba.",
            "The request PUT /groups/dba was refused.",
            "The request DELETE /groups/administrators was refused.");
    assertThat(failed.each("diff").getFirst()).isEqualTo("members: [\"admin\"]");
    assertThat(failed.text()).contains("Check the field members.").doesNotContain("hunter2");
  }

  @Test
  void disablingAndANewPasswordEndTheSessions() {
    HubTestClient bob = fixture.user(admin, "bob");
    admin.patch("/users/Bob", Map.of("displayName", "Robert")).ok();
    bob.get("/me").ok();

    admin.patch("/users/bob", Map.of("disabled", true)).ok();
    login(anonymous, "bob", PASSWORD).problem(Reason.UNAUTHENTICATED);
    admin.patch("/users/bob", Map.of("disabled", false)).ok();
    bob.get("/me").problem(Reason.UNAUTHENTICATED);

    HubTestClient again = anonymous.signIn("bob", PASSWORD);
    admin.patch("/users/bob", Map.of("password", "another long password")).ok();
    again.get("/me").problem(Reason.UNAUTHENTICATED);
    login(anonymous, "bob", "another long password").ok();
    assertThat(admin.get("/audit?filter=action:user.change").each("diff"))
        .containsExactly(
            "password: changed",
            "disabled: true -> false",
            "disabled: false -> true",
            "displayName: bob -> Robert");
  }

  @Test
  void nobodyLocksThemselvesOut() {
    admin.patch("/users/admin", Map.of("disabled", true)).problem(Reason.CONFLICT);
    admin.patch("/users/admin", Map.of("groups", List.of("dba"))).problem(Reason.CONFLICT);
    admin.put("/groups/Administrators", Map.of("members", List.of())).problem(Reason.CONFLICT);
    admin.delete("/users/ADMIN").problem(Reason.CONFLICT);

    admin.get("/users").ok();
  }

  @Test
  void deletesAUserOnlyAfterTheRoles() {
    HubTestClient bob = fixture.user(admin, "bob", "dba");
    HubTestClient ci = HubFixture.token(bob, Map.of("name", "ci"));
    fixture.features.duringChange =
        () -> {
          throw new ApiProblem(Reason.CLUSTER_UNAVAILABLE, "It is down.");
        };
    admin.delete("/users/bob").problem(Reason.CLUSTER_UNAVAILABLE);
    bob.get("/me").ok();

    fixture.features.duringChange = () -> {};
    admin.delete("/users/bob").ok();

    assertThat(fixture.features.rolesRemoved).containsExactly("bob");
    admin.delete("/users/bob").problem(Reason.NOT_FOUND);
    assertThat(fixture.user(admin, "bob").get("/me").ok().path("groups"))
        .extracting(JsonNode::asText)
        .containsExactly("users");
    bob.get("/me").problem(Reason.UNAUTHENTICATED);
    ci.get("/me").problem(Reason.UNAUTHENTICATED);
  }

  @Test
  void aRevocationReachesAnotherReplicaAtOnce() {
    HubTestClient bob = fixture.user(admin, "bob");
    HubTestClient ci = HubFixture.token(bob, Map.of("name", "ci"));
    try (var replica = new HubFixture(data)) {
      List<HubTestClient> clients =
          List.of(bob.atPort(replica.hub.port()), ci.atPort(replica.hub.port()));
      clients.forEach(client -> client.get("/me").ok());

      admin.delete("/users/bob/sessions").ok();

      clients.forEach(client -> client.get("/me").problem(Reason.UNAUTHENTICATED));
    }
  }

  @Test
  void aGroupExistsWhileItHasMembers() {
    HubTestClient bob = fixture.user(admin, "bob");

    admin.put("/groups/DBA", Map.of("members", List.of("Bob", "admin"))).ok();
    assertThat(bob.get("/me").text()).contains("dba");
    OnRecordedHub.assertHas(
        admin.get("/groups").items().getLast(),
        "{'name':'dba','source':'local','members':['admin','bob'],'rights':[]}");
    assertThat(admin.put("/groups/dba", Map.of("members", List.of("nobody"))).invalidField())
        .isEqualTo("members");
    assertThat(admin.put("/groups/dba", "{}").invalidField()).isEqualTo("members");
    assertThat(admin.put("/groups/users", Map.of("members", List.of())).invalidField())
        .isEqualTo("group");
    assertThat(admin.put("/groups/oidc:dba", Map.of("members", List.of("bob"))).invalidField())
        .isEqualTo("group");

    admin.put("/groups/dba", Map.of("members", List.of())).ok();
    assertThat(admin.get("/groups").each("name")).containsExactly("administrators");
  }

  @Test
  void dryRunsChangeNothing() {
    HubTestClient bob = fixture.user(admin, "bob");
    List<String> before = List.of(admin.get("/users").text(), admin.get("/audit").text());

    admin.post("/users?dryRun=true", Map.of("name", "ada", "password", PASSWORD)).ok();
    admin
        .post("/users?dryRun=true", Map.of("name", "bob", "password", PASSWORD))
        .problem(Reason.CONFLICT);
    assertThat(
            admin
                .patch("/users/bob?dryRun=true", Map.of("disabled", true))
                .ok()
                .path("disabled")
                .asBoolean())
        .isTrue();
    admin.put("/groups/dba?dryRun=true", Map.of("members", List.of("bob"))).ok();
    admin.delete("/users/bob/sessions?dryRun=true").ok();
    admin.delete("/users/bob?dryRun=true").ok();

    assertThat(List.of(admin.get("/users").text(), admin.get("/audit").text())).isEqualTo(before);
    assertThat(fixture.features.rolesRemoved).isEmpty();
    bob.get("/me").ok();
  }
}
