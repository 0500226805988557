package io.upm.hub;

import static io.upm.hub.OnRecordedHub.assertHas;
import static io.upm.hub.OnRecordedHub.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.recorded.CuttableProxy;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import io.upm.hub.tickets.WebhookReceiver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests approval rules, decisions and webhooks through the API, on the recorded cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TicketsIT extends WithTickets {
  private static final String STORE = SHOP_PROJECT + "/backup-stores/unused?confirm=unused";
  private static final String PASSWORD = "a password for tickets";

  private static @Nullable CuttableProxy proxy;

  private final HubTestClient dana;
  private final HubTestClient dave;

  TicketsIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(startBehindProxy(folder));
    dana = addUser("dana", "viewer", "dba");
    dave = addUser("dave", "viewer", "dba");
  }

  private static RecordedHub startBehindProxy(Path folder)
      throws IOException, InterruptedException {
    RecordedCluster recorded = RecordedCluster.open();
    proxy = new CuttableProxy(recorded.url());
    return RecordedHub.start(recorded, folder, proxy.url(), Map.of());
  }

  @AfterEach
  void restoreOrders() {
    patch("shop/unitsets/orders", "{'spec':{'units':3}}");
  }

  @AfterAll
  void stop() throws IOException {
    try (cluster;
        var _ = proxy) {
      hub.close();
    }
  }

  private HubTestClient addUser(String name, String role, String... groups) {
    admin
        .post("/users", Map.of("name", name, "password", PASSWORD, "groups", List.of(groups)))
        .ok();
    grant(name, role).ok();
    HubTestClient client = hub.anonymous().signIn(name, PASSWORD);
    eventually(() -> assertThat(client.get("/projects").each("name")).contains("shop"));
    return client;
  }

  private HubTestClient.Answer grant(String user, String role) {
    return admin.post(
        "/role-bindings",
        Map.of(
            "cluster",
            "local",
            "project",
            "shop",
            "role",
            role,
            "subjectKind",
            "user",
            "subject",
            user));
  }

  private static HubTestClient tokenOf(HubTestClient user, String name) {
    return user.withToken(
        user.post("/me/tokens", Map.of("name", name)).ok().path("secret").asText());
  }

  private static String hoursFromNow(int from, int to) {
    Function<Integer, LocalTime> time =
        hours -> LocalTime.now(ZoneOffset.UTC).plusHours(hours).truncatedTo(ChronoUnit.MINUTES);
    return "{'from':'%s','to':'%s'}".formatted(time.apply(from), time.apply(to));
  }

  private static HubTestClient.Answer restart(HubTestClient user, String fields) {
    return user.post(
        "/tickets?confirm=orders",
        json(
            "{'workflow':'restart','parameters':{'cluster':'local','project':'shop','name':'orders'}%s}"
                .formatted(fields)));
  }

  @Test
  void theRequesterCannotApproveByAnyPath() {
    HubTestClient mallory = addUser("mallory", "owner", "dba");
    saveRule("two", "{'approvals':2,'group':'dba','actions':['unitset.*']}");
    long number = ticketOf(scale(mallory, ""));
    HubTestClient token = tokenOf(mallory, "first");

    for (HubTestClient self :
        List.of(
            mallory,
            token,
            tokenOf(token, "second"),
            hub.anonymous().signIn(" MALLORY", PASSWORD))) {
      assertProblem(decide(self, number, "approve"), Reason.FORBIDDEN, "You have requested");
      assertHas(self.get("/tickets/" + number).ok(), "{'canDecide':false,'canReject':false}");
    }
    assertThat(admin.put("/groups/approved:shop", Map.of("members", List.of("mallory"))).status())
        .isEqualTo(422);
    decide(tokenOf(dana, "itsm"), number, "approve").ok();
    assertProblem(decide(dana, number, "approve"), Reason.CONFLICT, "already approved");
    assertHas(ticket(number).at("/history/1"), "{'user':'dana','via':'token:itsm'}");

    assertThat(admin.delete("/users/mallory").status()).isEqualTo(204);
    HubTestClient recreated = addUser("mallory", "owner", "dba");
    assertProblem(decide(recreated, number, "approve"), Reason.FORBIDDEN, "An earlier account");
    assertThat(recreated.get("/tickets?view=mine").items()).isEmpty();
    assertProblem(decide(dave, number, "approve"), Reason.CONFLICT, "disabled or deleted");
    assertThat(ticket(number).path("message").asText()).contains("mallory", "disabled or deleted");
    assertHas(dave.get("/tickets/" + number).ok(), "{'canDecide':false,'canReject':true}");
    decide(dave, number, "reject").ok();
    awaitState(number, "rejected");
    assertThat(units()).isEqualTo(3);
  }

  @Test
  void aTicketCountsItsApprovalsAsTheyAreNow() {
    HubTestClient gone = addUser("gone", "viewer", "dba");
    saveRule("two", "{'approvals':2,'group':'dba','actions':['unitset.*']}");
    long number = ticketOf(scale(owner, ""));
    decide(gone, number, "approve").ok();
    eventually(
        () -> assertThat(ticket(number).path("message").asText()).contains("needs 1 approval"));

    assertThat(admin.delete("/users/gone").status()).isEqualTo(204);

    for (String path : List.of("/tickets?view=open", "/tickets/" + number, "/runs/" + number)) {
      assertThat(admin.get(path).text())
          .contains("needs 2 approvals")
          .doesNotContain("needs 1 approval");
    }
  }

  @Test
  void anAdministratorCannotProvideAnApproverAfterTheRequest() {
    HubTestClient outsider = addUser("outsider", "viewer");
    addUser("victim", "viewer", "auditors");
    saveRule("audit", "{'approvals':2,'group':'auditors','actions':['unitset.*']}");
    assertThat(scale(admin, "?dryRun").ok().at("/approval/warnings/0").asText())
        .contains("only 1 other user", "add users to group auditors");
    long number = ticketOf(scale(admin, ""));

    HubTestClient created = addUser("created", "viewer", "auditors");
    admin.put("/groups/auditors", Map.of("members", List.of("victim", "created", "outsider"))).ok();
    admin.patch("/users/victim", Map.of("password", PASSWORD + "!")).ok();
    saveRule("audit", "{'approvals':1,'group':'users'}");
    admin.delete("/approval-rules/audit");

    assertProblem(decide(created, number, "approve"), Reason.FORBIDDEN, "created your account");
    assertProblem(decide(outsider, number, "approve"), Reason.FORBIDDEN, "added to group");
    assertProblem(
        decide(hub.anonymous().signIn("victim", PASSWORD + "!"), number, "approve"),
        Reason.FORBIDDEN,
        "set its password");
    assertThat(ticket(number).at("/approval/warnings/0").asText())
        .contains("no other user", "request the change again");
    assertThat(units()).isEqualTo(3);

    saveRule("audit", "{'approvals':2,'group':'auditors'}");
    long again = ticketOf(scale(admin, ""));
    decide(created, again, "approve").ok();
    decide(outsider, again, "approve").ok();
    eventually(() -> assertThat(units()).isEqualTo(5));
  }

  @Test
  void concurrentRequestsAndDecisionsOnTwoReplicasCountOnce() {
    saveRule("two", "{'approvals':2,'group':'dba'}");
    try (RecordedHub replica = hub.startReplica()) {
      eventually(() ->
          assertThat(owner.atPort(replica.port()).get("/projects").each("name")).contains("shop"));
      Function<HubTestClient, List<HubTestClient>> everywhere =
          user -> List.of(user, user.atPort(replica.port()), user, user.atPort(replica.port()));
      List<Long> numbers =
          ClusterFleet.inParallel(everywhere.apply(owner), user -> ticketOf(scale(user, "")))
              .stream()
              .sorted()
              .toList();
      long first = numbers.getFirst();
      assertThat(numbers).containsExactly(first, first + 1, first + 2, first + 3);

      assertThat(
              ClusterFleet.inParallel(
                  everywhere.apply(dana), user -> decide(user, first, "approve").status()))
          .containsExactlyInAnyOrder(200, 409, 409, 409);
      assertThat(ticket(first).at("/approval/requirements/0/approvedBy"))
          .isEqualTo(tree("['dana']"));
      assertThat(units()).isEqualTo(3);

      JsonNode page = owner.get("/tickets?view=mine&limit=3").ok();
      assertThat(
              owner
                  .get("/tickets?view=mine&limit=1&cursor=" + page.path("nextCursor").asText())
                  .each("number"))
          .containsExactly("" + first);
    }
  }

  @Test
  void anApprovalLapsesWithItsApproversRights() {
    HubTestClient leaver = addUser("leaver", "viewer", "dba");
    saveRule("two", "{'approvals':2,'group':'dba'}");
    long number = ticketOf(scale(owner, ""));
    decide(leaver, number, "approve").ok();
    admin.patch("/users/leaver", Map.of("groups", List.of())).ok();

    assertThat(decide(dana, number, "approve").ok().at("/approval/requirements/0/approvedBy"))
        .isEqualTo(tree("['dana']"));
    eventually(
        () -> assertThat(ticket(number).path("message").asText()).contains("needs 1 approval"));
    assertThat(units()).isEqualTo(3);
  }

  @Test
  void aPlanThatChangedAfterItsApprovalGoesBack() {
    saveRule("two", "{'approvals':2,'group':'dba'}");
    long number =
        ticketOf(
            owner.post(
                ORDERS_SET + "/operations",
                json("{'operation':'scale','parameters':{'units':5}}")));
    String digest = decide(dana, number, "approve").ok().at("/plan/digest").asText();
    patch("shop/unitsets/orders", "{'spec':{'units':4}}");
    decide(dave, number, "approve").ok();

    eventually(
        () -> assertThat(ticket(number).path("planDiff").asText()).contains("- ", "+ ", "4"));
    awaitState(number, "awaitingApproval");
    assertThat(ticket(number).path("title").asText()).contains("from 4 to 5 units");
    assertThat(units()).isEqualTo(4);
    assertProblem(
        dana.post(
            "/tickets/%d/decisions".formatted(number),
            Map.of("decision", "approve", "digest", digest)),
        Reason.CONFLICT,
        "Read the plan again");

    decide(dana, number, "approve").ok();
    decide(dave, number, "approve").ok();
    eventually(() -> assertThat(units()).isEqualTo(5));
  }

  @Test
  void anEmergencyRunsAtOnceAndStaysOpenUntilItIsReviewed() {
    addUnusedStore(server);
    protectShop();
    saveRule("strict", "{'approvals':1,'actions':['unitset.change'],'allowEmergency':false}");
    assertProblem(
        scale(owner, "?emergency=true&reason=Now"),
        Reason.FORBIDDEN,
        "Rule strict allows no emergency");
    assertThat(owner.delete(STORE + "&emergency=true").invalidField()).isEqualTo("reason");

    long number =
        ticketOf(owner.delete(STORE + "&emergency=true&reason=password%3Dhunter22+has+leaked"));
    awaitState(number, "done");
    assertThat(exists("shop/backupstores/unused")).isFalse();
    assertThat(ticket(number).toString() + admin.get("/audit").text())
        .contains("has leaked")
        .doesNotContain("hunter22");
    assertThat(owner.get("/tickets?view=open").each("number")).contains("" + number);
    assertProblem(decide(owner, number, "review"), Reason.FORBIDDEN, "You have requested");

    assertThat(each(decide(admin, number, "review").ok().path("history"), "type"))
        .containsExactly("requested", "emergency", "running", "done", "reviewed");
    assertThat(owner.get("/tickets?view=open").each("number")).doesNotContain("" + number);
  }

  @Test
  void aRunWaitsForItsWindowsAndItsTime() {
    saveRule("night", "{'approvals':0,'window':%s}".formatted(hoursFromNow(2, 4)));
    long waiting = ticketOf(scale(owner, ""));
    awaitState(waiting, "awaitingWindow");
    assertThat(Instant.parse(ticket(waiting).at("/approval/nextWindow").asText()))
        .isAfter(Instant.now().plus(Duration.ofHours(1)));

    saveRule("day", "{'approvals':0,'window':%s}".formatted(hoursFromNow(-1, 1)));
    assertProblem(scale(owner, ""), Reason.CONFLICT, "not open together");
    admin.delete("/approval-rules/night");
    Instant start = Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.SECONDS);
    long timed = restart(owner, ",'notBefore':'%s'".formatted(start)).ok().path("number").asLong();

    awaitState(timed, "running");
    assertThat(
            Instant.parse(
                one(ticket(timed).path("history"), "type", "running").path("time").asText()))
        .isAfterOrEqualTo(start);
    assertHas(ticket(waiting), "{'state':'awaitingWindow'}");
    assertThat(units()).isEqualTo(3);
  }

  @Test
  void aRuleForAnActionCoversAnEditWithItsEffect() {
    saveRule("sizes", "{'approvals':1,'actions':['operation.scale']}");

    assertThat(
            owner
                .patch(ORDERS_SET + "?dryRun=true", json("{'spec':{'minReadySeconds':7}}"))
                .ok()
                .has("approval"))
        .isFalse();
    awaitState(ticketOf(scale(owner, "")), "awaitingApproval");
  }

  @Test
  void aTicketThatOnlyWaitsForItsWindowOverwritesNoLaterChange() {
    LocalTime start = LocalTime.now(ZoneOffset.UTC).plusSeconds(75).truncatedTo(ChronoUnit.MINUTES);
    saveRule(
        "night",
        "{'approvals':0,'window':{'from':'%s','to':'%s'}}".formatted(start, start.plusHours(1)));
    long number = ticketOf(scale(owner, ""));
    patch("shop/unitsets/orders", "{'spec':{'units':4}}");

    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() -> assertHas(ticket(number), "{'state':'awaitingApproval'}"));
    assertThat(ticket(number).path("history").toString()).contains("a later change of spec.units");
    assertThat(units()).isEqualTo(4);

    decide(admin, number, "approve").ok();
    eventually(() -> assertThat(units()).isEqualTo(5));
  }

  @Test
  void onlyChangesThatMatchBecomeTickets() {
    saveRule("pods", "{'approvals':1,'replacesPods':true}");

    assertHas(scale(owner, "").ok(), "{'state':'started'}");
    ticketOf(owner.post(ORDERS_SET + "/operations?confirm=orders", Map.of("operation", "restart")));
    owner.put("/approval-rules/pods", json("{'approvals':1}")).problem(Reason.FORBIDDEN);
    assertThat(admin.get("/audit?filter=action:approval-rule.save+object:pods").each("outcome"))
        .containsExactly("denied", "succeeded");
  }

  @Test
  void labelsThatARuleSelectsByNeedItsApproval() {
    admin.patch(SHOP_PROJECT, json("{'labels':{'env':'prod'}}")).ok();
    eventually(() -> assertHas(shop(), "{'labels':{'env':'prod'}}"));
    saveRule("prod", "{'approvals':1,'mayLoseData':true,'projectLabels':{'env':'prod'}}");

    long deletion = ticketOf(admin.delete(SHOP_PROJECT));
    long relabel = ticketOf(admin.patch(SHOP_PROJECT, json("{'labels':{}}")));
    assertThat(
            owner
                .post("/tickets/%d/decisions".formatted(deletion), Map.of("decision", "reject"))
                .invalidField())
        .isEqualTo("comment");
    decide(owner, deletion, "reject").ok();
    decide(owner, deletion, "approve").problem(Reason.CONFLICT);
    viewer.post("/tickets/%d/comments".formatted(relabel), Map.of("text", "Why?")).ok();
    viewer.post("/runs/%d/cancel".formatted(relabel), "{}").problem(Reason.FORBIDDEN);
    owner.post("/runs/%d/cancel".formatted(relabel), "{}").ok();

    awaitState(deletion, "rejected");
    awaitState(relabel, "cancelled");
    assertThat(each(ticket(relabel).path("history"), "user"))
        .containsExactly("admin", "vera", "olivia");
    assertHas(shop(), "{'declared':true,'labels':{'env':'prod'}}");
  }

  @Test
  void aViewerSeesNoValueInTheErrorOfARun() {
    saveRule("one", "{'approvals':1}");
    long number = ticketOf(owner.post(ORDERS_SET + "/backups", "{}"));
    decide(admin, number, "approve").ok();
    eventually(() -> assertThat(ticket(number).path("message").asText()).contains("is pending"));
    String backup =
        ticket(number).path("message").asText().replaceFirst(".*Backup (\\S+) is pending.*", "$1");

    patch(
        "shop/backups/%s/status".formatted(backup),
        "{'status':{'phase':'Failed','message':'card-4711'}}");

    awaitState(number, "failed");
    assertThat(ticket(number).at("/run/remains/0").asText()).doesNotContain("was made");
    for (String path : List.of("/tickets", "/tickets/" + number, "/runs/" + number)) {
      assertThat(developer.get(path).text()).contains("card-4711");
      assertThat(viewer.get(path).text()).contains("<redacted>").doesNotContain("card-4711");
    }
  }

  @Test
  void aRetryByAnotherUserKeepsTheRequester() {
    addUnusedStore(server);
    saveRule("one", "{'approvals':1}");
    long number = ticketOf(owner.delete(STORE));
    server.delete(pathOf("shop/backupstores/unused"));
    eventually(
        () -> assertThat(server.get(pathOf("shop/backupstores/unused")).status()).isEqualTo(404));
    decide(admin, number, "approve").ok();
    awaitState(number, "failed");
    assertHas(
        one(admin.get("/audit?limit=5").ok().path("items"), "action", "ticket.run"),
        "{'object':'ticket-%1$d','user':'olivia','via':'ticket:%1$d','outcome':'failed'}"
            .formatted(number));

    addUnusedStore(server);
    saveRule("one", "{'approvals':2}");
    viewer.post("/runs/%d/retry".formatted(number), "{}").problem(Reason.FORBIDDEN);
    admin.post("/runs/%d/retry".formatted(number), "{}").ok();

    awaitState(number, "awaitingApproval");
    assertProblem(decide(owner, number, "approve"), Reason.FORBIDDEN, "You have requested");
    assertProblem(decide(admin, number, "approve"), Reason.FORBIDDEN, "You have retried");
    assertThat(exists("shop/backupstores/unused")).isTrue();
  }

  @Test
  void rolesInAProtectedProjectNeedTickets() {
    addUser("temp", "viewer");
    protectShop();
    assertProblem(admin.delete("/users/temp"), Reason.CONFLICT, "needs a ticket");
    ticketOf(grant("nobody", "owner"));

    String id =
        one(admin.get("/role-bindings").ok().path("items"), "subject", "temp").path("id").asText();
    long number = ticketOf(admin.delete("/role-bindings/" + id));
    decide(owner, number, "approve").ok();
    awaitState(number, "done");

    assertThat(admin.delete("/users/temp").status()).isEqualTo(204);
  }

  @Test
  void passwordsCanBeRevealedButStayOutOfTicketsAndWebhooks() throws IOException {
    protectShop();
    try (var receiver = new WebhookReceiver()) {
      String url = receiver.origin() + "/secret-path";
      assertHas(
          admin.put("/webhooks/Chat", Map.of("url", url, "secret", "the signing key of chat")).ok(),
          "{'name':'chat','signed':true,'origin':'%s'}".formatted(receiver.origin()));
      receiver.answerWith(503);
      long number =
          ticketOf(
              owner.post(
                  SHOP_PROJECT + "/backup-stores",
                  Map.of(
                      "name",
                      "offsite",
                      "bucket",
                      "abc",
                      "encryption",
                      "none",
                      "accessKey",
                      "key",
                      "secretKey",
                      "very-secret-99")));
      decide(admin, number, "approve").ok();
      eventually(() ->
          assertHas(
              named(admin.get("/webhooks"), "chat"),
              "{'pending':4,'lastDelivery':{'succeeded':false}}"));
      assertHas(admin.post("/webhooks/chat/test", "{}").ok(), "{'succeeded':false}");
      receiver.answerWith(200);
      assertHas(admin.post("/webhooks/chat/test", "{}").ok(), "{'succeeded':true}");
      assertThat(admin.get("/audit?filter=action:webhook.test").each("outcome"))
          .startsWith("succeeded", "failed");

      eventually(() ->
          assertThat(
                  receiver.received().stream()
                      .filter(one -> one.status() == 200)
                      .map(one -> one.json().path("type").asText()))
              .containsSubsequence("requested", "approved", "running", "done"));
      assertThat(receiver.received().toString() + ticket(number)).doesNotContain("very-secret-99");
      assertThat(admin.get("/audit").text() + admin.get("/webhooks").text())
          .doesNotContain("very-secret-99", "secret-path", "signing key");
      assertThat(
              owner
                  .post(
                      ORDERS_SET + "/connection/reveal",
                      Map.of("secret", "orders-admin-connection"))
                  .ok()
                  .toString())
          .contains(RecordedCluster.SECRET);
    } finally {
      admin.delete("/webhooks/chat");
    }
  }

  @Test
  void aRestoreInAProtectedProjectArchivesTheNewestLogs() {
    protectShop();
    Instant until =
        Instant.parse(viewer.get(ORDERS_SET + "/backups").ok().path("restorableFrom").asText())
            .plusSeconds(30);
    Supplier<List<String>> flushes =
        () ->
            stored("shop/grpccalls")
                .path("items")
                .valueStream()
                .map(call -> call.at("/metadata/name").asText())
                .filter(name -> name.startsWith("orders-1-flush-"))
                .toList();
    long number =
        ticketOf(
            owner.post(
                SHOP_PROJECT + "/restores",
                Map.of("name", "then", "from", "orders", "until", until.toString())));
    awaitState(number, "awaitingApproval");
    assertThat(flushes.get()).isEmpty();

    decide(admin, number, "approve").ok();
    eventually(() -> assertThat(flushes.get()).hasSize(1));
    patch(
        "shop/grpccalls/" + flushes.get().getFirst() + "/status",
        "{'status':{'phase':'Succeeded','result':'Success'}}");

    eventually(() -> assertThat(exists("shop/unitsets/then")).as("%s", ticket(number)).isTrue());
  }

  @Test
  void protectsANamespaceThatHasNoProjectObject() {
    server.delete(pathOf("projects/analytics")).orThrow();
    admin
        .patch("/clusters/local/projects/absent", json("{'protected':true}"))
        .problem(Reason.NOT_FOUND);

    admin
        .patch(
            "/clusters/local/projects/analytics",
            json("{'protected':'yes','labels':{' team ':'bi'}}"))
        .ok();

    eventually(() ->
        assertHas(
            named(admin.get("/projects"), "analytics"),
            "{'declared':true,'protected':true,'labels':{'team':'bi'}}"));
  }

  @Test
  void anApprovedTicketWaitsForItsClusterWithoutHoldingUpLists() throws IOException {
    CuttableProxy connection = Objects.requireNonNull(proxy);
    saveRule("one", "{'approvals':1}");
    long number = ticketOf(scale(owner, ""));
    awaitState(number, "awaitingApproval");
    assertHas(ticket(number), "{'canDecide':true}");
    assertProblem(decide(viewer, number, "approve"), Reason.FORBIDDEN, "owner");
    try {
      connection.cut();
      eventually(() -> assertHas(named(admin.get("/clusters"), "local"), "{'reachable':false}"));
      assertThat(owner.get("/tickets").each("number")).contains("" + number);
      assertProblem(
          decide(viewer, number, "approve"), Reason.CLUSTER_UNAVAILABLE, "can't be checked");
      decide(admin, number, "approve").ok();
      eventually(() -> assertThat(ticket(number).path("message").asText()).contains("unreachable"));
    } finally {
      connection.heal();
    }
    eventually(() -> assertThat(units()).isEqualTo(5));
  }

  @Test
  void aChangeThatWasReviewedAsARequestDoesNotRunWithoutItsTicket() {
    saveRule("edits", "{'approvals':1,'actions':['unitset.change']}");
    String review = scale(owner, "?dryRun=true").ok().path("review").asText();
    ticketOf(scale(owner, "?reviewed=" + review));
    admin.delete("/approval-rules/edits").ok();

    assertProblem(scale(owner, "?reviewed=" + review), Reason.STALE, "needs no ticket");

    assertThat(units()).isEqualTo(3);
  }

  @Test
  void aTicketIsTiedToItsPreview() {
    saveRule("all", "{'approvals':1}");
    var request =
        Map.of(
            "workflow",
            "restart",
            "parameters",
            Map.of("cluster", "local", "project", "shop", "name", "orders"));
    String digest = owner.post("/tickets?dryRun=true", request).ok().at("/plan/digest").asText();
    owner.post("/tickets?reviewed=" + digest, request).ok();

    assertProblem(
        owner.post("/tickets?reviewed=other", request), Reason.STALE, "since the preview");
  }
}
