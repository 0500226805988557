package io.upm.hub;

import static io.upm.hub.ApiProbe.ANALYTICS;
import static io.upm.hub.ApiProbe.ORDERS;
import static io.upm.hub.ApiProbe.RUNNING_CALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.ApiProbe.Right;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What each role may do and see. */
abstract class AccessApiCases extends OnRecordedHub {
  AccessApiCases(RecordedHub hub) {
    super(hub);
  }

  @Test
  void hasAProbeForEveryRouteThatWorksWithClusters() {
    List<ApiProbe> probes = ApiProbe.all(hub);

    assertThat(ContractCheck.operations())
        .filteredOn(operation ->
            operation
                .path()
                .matches("/(clusters|projects|unitsets|problems|role-bindings|me/permissions).*"))
        // These have no dry run, and LinkApiCases tests who may call them.
        .filteredOn(operation ->
            operation.method().equals("GET")
                || !operation.path().matches("/clusters(/\\{cluster}(/join-token)?)?"))
        // This needs a bucket, which SameWritesIT has.
        .filteredOn(operation -> !operation.path().endsWith("/content"))
        // These need a move in progress, which MoveApiIT has.
        .filteredOn(operation -> !operation.path().contains("/move"))
        // These need a standby, which StandbyApiIT has.
        .filteredOn(operation -> !operation.path().contains("/switchover"))
        .allMatch(operation ->
            probes.stream()
                .anyMatch(
                    probe -> operation.matches(probe.method(), probe.path().split("\\?", 2)[0])));
  }

  @Test
  void letsEachRoleDoWhatItIsForAndNoMoreAndDryRunsChangeNothing() {
    addUnusedStore(server);
    hub.addAccount("ada", List.of());
    grant(admin, "admin", "user", "ada").ok();
    Map<String, Set<Right>> rights =
        Map.of(
            "nobody", EnumSet.of(Right.NONE),
            "vera", EnumSet.of(Right.NONE, Right.VIEW),
            "oscar", EnumSet.of(Right.NONE, Right.VIEW, Right.OPERATE),
            "dev", EnumSet.of(Right.NONE, Right.VIEW, Right.DEVELOP),
            "olivia", EnumSet.range(Right.NONE, Right.OWN),
            "ada", EnumSet.range(Right.NONE, Right.GRANT),
            "admin", EnumSet.allOf(Right.class));
    List<ApiProbe> probes = ApiProbe.all(hub);
    eventually(() -> hub.as("ada").get(ORDERS + "/databases").ok());

    assertUnchanged(() ->
        assertSoftly(softly ->
            rights.forEach((user, allowed) ->
                probes.parallelStream()
                    .forEach(probe -> {
                      Answer answer = probe.tryAs(hub.as(user));
                      softly
                          .assertThat(answer.status())
                          .as("%s: %s: %s", user, probe, answer.text())
                          .isEqualTo(allowed.contains(probe.right()) ? 200 : 403);
                      if (!probe.path().endsWith("/reveal")) {
                        softly
                            .assertThat(answer.text())
                            .as("%s", probe)
                            .doesNotContain(RecordedCluster.SECRET, "cmVjb3JkZWQtc2VjcmV0");
                      }
                    }))));
  }

  @Test
  void revealsAUsersSecretThatIsAnAdministratorsTooOnlyToOwners() {
    String secret = "/api/v1/namespaces/shop/secrets/orders-reader-connection";
    String owners = "{'metadata':{'ownerReferences':%s}}";
    String uid = server.get(pathOf("shop/unitsets/orders")).orThrow().at("/metadata/uid").asText();
    String set =
        "[{'apiVersion':'upm.syntropycloud.io/v1alpha2','kind':'UnitSet','name':'orders','uid':'%s'}]"
            .formatted(uid);
    String request = json("{'secret':'orders-reader-connection'}");
    server.patch(secret, json(owners.formatted(set))).orThrow();
    try {
      hub.as("dev").send("POST", ORDERS + "/connection/reveal", request).problem(Reason.FORBIDDEN);
      hub.as("olivia").send("POST", ORDERS + "/connection/reveal", request).ok();
    } finally {
      server.patch(secret, json(owners.formatted("null"))).orThrow();
    }
  }

  @Test
  void aDeveloperCannotTurnAForeignSecretIntoAPassword() {
    addSecret("shop", "orders-smtp-password", "password: foreign");
    addSecret("shop", "orders-mail-owner-password", "password: foreign");

    assertUnchanged(() -> {
      assertProblem(
          developer.post(ORDERS + "/database-users", Map.of("name", "SMTP")),
          Reason.CONFLICT,
          "orders-smtp-password");
      assertProblem(
          developer.post(ORDERS + "/databases", Map.of("name", "mail", "owner", "mail")),
          Reason.CONFLICT,
          "orders-mail-owner-password");
    });
    developer.post(ORDERS + "/database-users", Map.of("name", "smtp2")).ok();
    owner.post(ORDERS + "/database-users", Map.of("name", "smtp")).ok();
  }

  @Test
  void revealsAnAdoptedPasswordToADeveloperOnlyIfSecretRefNamesIt() {
    String reveal = ORDERS + "/connection/reveal";
    var request = Map.of("secret", "orders-reader-connection");
    patch("shop/secrets/orders-reader-password", "{'metadata':{'labels':null}}");

    assertProblem(developer.post(reveal, request), Reason.FORBIDDEN, "spec.secretRef");
    owner.post(reveal, request).ok();

    patch(
        "shop/databaseusers/orders-reader",
        "{'spec':{'secretRef':{'name':'orders-reader-password','key':'password'}}}");
    developer.post(reveal, request).ok();
  }

  @Test
  void showsAViewerNoLiteralsInLogs() {
    String log = ORDERS + "/units/orders-1/logs?tail=1";

    assertThat(viewer.get(log).text()).contains("ERROR:").doesNotContain("bold");
    assertThat(List.of(developer, operator))
        .allMatch(user -> user.get(log).text().contains("bold"));
    try (var followed = viewer.open(log + "&follow")) {
      eventually(() -> assertThat(followed.lines()).isNotEmpty());
      assertThat(followed.lines().getFirst()).contains("ERROR:").doesNotContain("bold");
    }
  }

  @Test
  void showsAViewerNoOutputOfActions() {
    String status = "shop/grpccalls/" + RUNNING_CALL + "/status";
    patch(
        status,
        "{'status':{'phase':'Failed','result':'Failed','message':'row of Ada','values':{'row':'row of Ada'},'log':['row of Ada']}}");

    for (String route : List.of("/operations", "/events")) {
      eventually(() -> assertThat(operator.get(ORDERS + route).text()).contains("row of Ada"));
    }
    for (String route : List.of("", "/operations", "/events", "/backups")) {
      assertThat(viewer.get(ORDERS + route).text()).as(route).doesNotContain("row of Ada");
    }
  }

  @Test
  void showsThePasswordsInParametersOnlyToThoseWhoMayChangeThem() {
    var parameters =
        Map.of(
            "init_sql", "CREATE DATABASE shop;\nCREATE USER app\nPASSWORD 'hunter2';",
            "pg_hba", "host all all all ldap ldapbasedn=dc=a ldapbindpasswd=\"a hunter2\"");
    var patch = Map.of("spec", Map.of("parameters", parameters));
    for (Answer change :
        List.of(
            owner.post(
                ApiProbe.SHOP + "/unitsets?dryRun",
                Map.of("name", "new", "engine", "postgresql", "parameters", parameters)),
            owner.post(ORDERS + "/plan", patch),
            owner.patch(ORDERS + "/parameters?dryRun", Map.of("parameters", parameters)),
            owner.patch(ORDERS, patch),
            admin.get("/audit"))) {
      assertThat(change.ok().toString()).contains("CREATE USER app").doesNotContain("hunter2");
    }

    for (HubTestClient user : List.of(viewer, developer, operator)) {
      ApiProbe.all(hub).stream()
          .filter(probe -> !probe.isChange())
          .forEach(probe ->
              assertThat(probe.sendAs(user).text()).as("%s", probe).doesNotContain("hunter2"));
      assertThat(user.withHeader("Accept", "application/yaml").get(ORDERS).text())
          .contains("CREATE USER app")
          .doesNotContain("hunter2");
    }
    assertThat(owner.get(ORDERS + "/parameters").text()).contains("hunter2");
  }

  @Test
  void showsTheWarningOfAProjectWithoutPodSecurity() {
    String condition =
        "{'type':'%s','status':'%s','reason':'Any','message':'%s','lastTransitionTime':'2026-11-22T02:01:00Z'}";
    patch(
        "projects/shop/status",
        "{'status':{'conditions':[%s,%s]}}"
            .formatted(
                condition.formatted("Ready", "True", "ready"),
                condition.formatted("PodSecurityEnforced", "False", "no level")));

    eventually(() ->
        assertHas(named(admin.get("/projects"), "shop"), "{'ready':true,'message':'no level'}"));
  }

  @Test
  void refusesAndAuditsTheChangesOfAViewer() {
    addUnusedStore(server);

    assertUnchanged(() ->
        ApiProbe.all(hub).parallelStream()
            .filter(ApiProbe::isChange)
            .forEach(probe -> probe.sendAs(viewer).problem(Reason.FORBIDDEN)));

    Answer audit = admin.get("/audit?limit=500&filter=user:vera%20project:shop");
    assertThat(audit.each("action")).contains("unitset.delete", "operation.switchover");
    assertThat(audit.each("outcome")).containsOnly("denied");
  }

  @Test
  void answersNobodyWhoIsNotSignedIn() {
    ApiProbe.all(hub)
        .forEach(probe -> probe.sendAs(hub.anonymous()).problem(Reason.UNAUTHENTICATED));
  }

  @Test
  void givesARoleInOneProjectNothingInAnother() {
    ApiProbe.ofSet("analytics", "warehouse")
        .forEach(probe -> probe.tryAs(owner).problem(Reason.FORBIDDEN));
    // Whether a name exists there is not disclosed either.
    owner.get(ANALYTICS + "/unitsets/missing").problem(Reason.FORBIDDEN);
  }

  @Test
  void showsNothingOfOtherProjectsInListsAndCounts() {
    assertThat(owner.get("/unitsets").each("project")).hasSize(6).containsOnly("shop");
    assertHas(owner.get("/unitsets?filter=project:analytics").ok(), "{'total':0}");
    assertThat(owner.get("/projects").each("name")).containsExactly("shop");
    assertHas(named(owner.get("/clusters"), "local"), "{'unitSets':6}");
    assertHas(owner.get("/problems").ok(), "{'counts':{'healthy':3},'withoutBackup':4}");
    assertThat(owner.get("/coverage").each("project")).hasSize(6).containsOnly("shop");
    assertHas(owner.get("/coverage").ok(), "{'counts':{'Protected':1,'Unsupported':0}}");
    assertThat(owner.get("/role-bindings").items()).isEmpty();

    HubTestClient nobody = hub.as("nobody");
    assertHas(nobody.get("/unitsets").ok(), "{'items':[],'total':0}");
    assertHas(
        nobody.get("/problems").ok(),
        "{'items':[],'counts':{'down':0,'healthy':0},'withoutBackup':0}");
    assertThat(nobody.get("/projects").items()).isEmpty();
  }

  @Test
  void streamsOnlyTheKeysOfVisibleObjects() {
    try (var ofAdmin = admin.open("/stream");
        var ofViewer = viewer.open("/stream")) {
      ofAdmin.awaitKey("all");
      ofViewer.awaitKey("all");

      patch("analytics/unitsets/warehouse", "{'spec':{'pause':true}}");
      patch("plugins/etcd", "{'spec':{'suspend':true}}");
      ofAdmin.awaitKey("unitsets/local/analytics/warehouse");
      ofAdmin.awaitKey("plugins/local");
      // A stream keeps the order, so these arrive after any key of the changes above.
      patch("shop/postgresreplications/reports/status", "{'status':{'message':'changed'}}");
      patch("shop/grpccalls/" + RUNNING_CALL + "/status", "{'status':{'progress':{'percent':43}}}");
      ofViewer.awaitKey("unitsets/local/shop/reports");
      ofViewer.awaitKey("unitsets/local/shop/orders");

      assertThat(ofViewer.keys())
          .noneMatch(key -> key.contains("analytics") || key.startsWith("plugins"));
    }
  }

  @Test
  void reportsThePermissions() {
    assertHas(
        operator.get("/me/permissions?project=shop").ok(), "{'permissions':['view','operate']}");
    assertHas(
        named(owner.get("/projects"), "shop"),
        "{'permissions':['view','operate','develop','own']}");
    assertHas(owner.get("/me/permissions").ok(), "{'permissions':[]}");
    assertThat(admin.get("/me/permissions").ok().path("permissions")).hasSize(13);
  }

  @Test
  void grantsAndRevokesARoleOfAGroupWithoutWaitingForTheCache() {
    hub.addAccount("gina", List.of("support"));
    HubTestClient gina = hub.as("gina");
    assertThat(gina.get("/unitsets").items()).isEmpty();

    JsonNode change = grant(admin, "Viewer", "Group", " Support ").ok();
    assertHas(
        stored("shop/rolebindings/" + change.at("/created/name").asText()),
        """
        {'roleRef':{'name':'upm-hub-viewer'},'subjects':[{'apiGroup':'rbac.authorization.k8s.io','kind':'Group','name':'upm:support'}]}\
        """);
    soonerThanTheCacheExpires(() -> assertThat(gina.get("/unitsets").items()).hasSize(6));
    grant(admin, "viewer", "group", "support").problem(Reason.CONFLICT);

    admin
        .delete(
            "/role-bindings/"
                + one(admin.get("/role-bindings").ok().path("items"), "subject", "support")
                    .path("id")
                    .asText())
        .ok();
    soonerThanTheCacheExpires(() -> assertThat(gina.get("/unitsets").items()).isEmpty());
  }

  @Test
  void revokingARoleEndsAFollowedLog() {
    hub.addAccount("lena", List.of());
    HubTestClient lena = hub.as("lena");
    grant(admin, "viewer", "user", "lena").ok();
    String log = ApiProbe.ORDERS + "/units/orders-0/logs";
    eventually(() -> lena.get(log).ok());

    try (var followed = lena.open(log + "?follow=true")) {
      admin
          .delete(
              "/role-bindings/"
                  + one(admin.get("/role-bindings").ok().path("items"), "subject", "lena")
                      .path("id")
                      .asText())
          .ok();
      followed.awaitEnd();
    }
  }

  @Test
  void leavesTheBindingsOfTheChartAlone() {
    JsonNode binding =
        one(admin.get("/role-bindings").ok().path("items"), "subject", "administrators");

    assertHas(binding, "{'role':'admin','project':null,'removable':false}");
    admin.delete("/role-bindings/" + binding.path("id").asText()).problem(Reason.CONFLICT);
    admin.delete("/role-bindings/local::cluster-admin").problem(Reason.NOT_FOUND);
  }

  @Test
  void revokesTheRolesOfADeletedAccount() {
    hub.addAccount("leaver", List.of());
    String binding = grant(admin, "owner", "user", "leaver").ok().at("/created/name").asText();

    admin.delete("/users/leaver");

    assertThat(exists("shop/rolebindings/" + binding)).isFalse();
  }

  private static Answer grant(HubTestClient by, String role, String kind, String subject) {
    return by.post(
        "/role-bindings",
        Map.of(
            "cluster",
            "local",
            "project",
            "shop",
            "role",
            role,
            "subjectKind",
            kind,
            "subject",
            subject));
  }
}
