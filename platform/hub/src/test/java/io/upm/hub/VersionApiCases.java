package io.upm.hub;

import static io.upm.hub.ApiProbe.ORDERS;
import static io.upm.hub.ApiProbe.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.HubJson;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that no request overwrites what its sender has not seen. */
abstract class VersionApiCases extends WithTickets {
  /** The first requires the current password, and the second the time that the user inspected. */
  private static final Set<String> WITH_OWN_PRECONDITION =
      Set.of(
          "/me/password", "/clusters/{cluster}/projects/{project}/unitsets/{name}/recoveries/{id}");

  VersionApiCases(RecordedHub hub) {
    super(hub);
  }

  @Test
  void everyEditingRouteHasAVersion() {
    assertThat(ContractCheck.operations())
        .filteredOn(operation -> Set.of("PUT", "PATCH").contains(operation.method()))
        .filteredOn(operation -> !WITH_OWN_PRECONDITION.contains(operation.path()))
        .allMatch(VersionApiCases::hasVersion, "has the parameter ifMatch");
  }

  @Test
  void everyRouteWithAVersionRefusesAnotherOne() throws IOException {
    String workflow =
        Files.readString(Path.of("../../docs/hub/workflows.md")).split("```(yml)?", -1)[1];
    String file = HubJson.object().put("source", workflow).toString();
    String webhook = json("{'url':'https://chat.invalid/hook'}");
    admin.put("/workflows/backup-and-restart", file).ok();
    admin.put("/webhooks/versioned", webhook).ok();
    admin.put("/groups/versioned", json("{'members':['nobody']}")).ok();
    admin.post("/clusters", json("{'name':'versioned'}")).ok();
    saveRule("versioned", "{'projects':['sandbox'],'approvals':1}");
    List<String> removals =
        List.of(
            "/workflows/backup-and-restart",
            "/webhooks/versioned",
            "/groups/versioned",
            "/approval-rules/versioned",
            "/clusters/versioned?confirm=versioned");
    List<ApiProbe> probes =
        Stream.of(
                ApiProbe.all(hub).stream(),
                removals.stream().map(path -> probe("DELETE", path, null)),
                Stream.of(
                    probe("PUT", "/workflows/backup-and-restart", file),
                    probe("PUT", "/webhooks/versioned", webhook),
                    probe("PUT", "/groups/versioned", json("{'members':[]}")),
                    probe("PUT", "/approval-rules/versioned", json("{'approvals':2}")),
                    probe("PATCH", "/clusters/versioned", json("{'labels':{'env':'test'}}")),
                    probe("PATCH", "/users/nobody", json("{'disabled':true}")),
                    probe("DELETE", "/users/nobody/sessions", null),
                    probe("DELETE", "/users/nobody", null)))
            .flatMap(some -> some)
            .toList();
    addUnusedStore(server);
    HubTestClient outdated = admin.withHeader("If-Match", "\"outdated\"");

    try {
      assertUnchanged(() ->
          ContractCheck.operations().stream()
              .filter(VersionApiCases::hasVersion)
              .forEach(operation ->
                  assertThat(probes)
                      .filteredOn(probe ->
                          operation.matches(probe.method(), probe.path().split("\\?", 2)[0]))
                      .as("The probes of %s %s", operation.method(), operation.path())
                      .isNotEmpty()
                      .allSatisfy(probe -> assertRefusedAndAudited(() -> probe.sendAs(outdated)))));
      assertThat(outdated.post(ORDERS + "/backups", "{}").invalidField()).isEqualTo("If-Match");
    } finally {
      removals.forEach(path -> admin.delete(path).ok());
    }
  }

  @Test
  void anOldCopyOfAUserDoesNotUndoALockOut() {
    hub.addAccount("bob", List.of("night-shift"));
    HubTestClient first = withVersionOf(named(admin.get("/users"), "bob"));
    hub.as("bob").get("/me").ok();
    first.patch("/users/bob?dryRun=true", json("{'displayName':'Bob'}")).ok();
    admin.patch("/users/bob", json("{'disabled':true,'groups':[]}")).ok();

    HubTestClient.Answer conflict =
        first.patch("/users/bob", json("{'disabled':false,'groups':['night-shift']}"));

    assertProblem(conflict, Reason.STALE, "User bob has been changed since you read it");
    assertHas(conflict.json().path("current"), "{'disabled':true,'groups':[]}");
    assertHas(
        withVersionOf(conflict.json()).patch("/users/bob", json("{'displayName':'Bob'}")).ok(),
        "{'displayName':'Bob','disabled':true}");

    HubTestClient second = withVersionOf(named(admin.get("/users"), "bob"));
    admin.delete("/users/bob").ok();
    hub.addAccount("bob", List.of());
    assertProblem(second.delete("/users/bob"), Reason.STALE, "a new one with the same name");
    admin.delete("/users/bob").ok();
  }

  @Test
  void savingNeitherRecreatesADeletedRuleNorReplacesANamesake() {
    String rule = json("{'projects':['sandbox'],'approvals':1}");
    HubTestClient creating = admin.withHeader("If-Match", "none");
    HubTestClient editing = withVersionOf(creating.put("/approval-rules/two-eyes", rule).ok());

    assertProblem(creating.put("/approval-rules/two-eyes", rule), Reason.STALE, "exists already");
    admin.delete("/approval-rules/two-eyes").ok();
    assertProblem(editing.put("/approval-rules/two-eyes", rule), Reason.STALE, "has been deleted");
    assertThat(admin.get("/approval-rules").items()).isEmpty();
  }

  @Test
  void theEntryOfAStaleWriteHasOnlyWhatWasRequested() {
    HubTestClient outdated = admin.withHeader("If-Match", "\"outdated\"");
    String rule = "/approval-rules/two-eyes";
    admin.put(rule, json("{'projects':['sandbox'],'description':'theirs','approvals':1}")).ok();

    assertRefusedAndAudited(() -> outdated.put(rule, json("{'projects':['mine'],'approvals':1}")));
    assertThat(each(failedEntries(), "diff").getFirst()).contains("mine").doesNotContain("theirs");
    admin.delete(rule).ok();

    assertRefusedAndAudited(
        () -> outdated.put("/webhooks/chat", json("{'url':'https://mine.invalid/token'}")));
    assertThat(each(failedEntries(), "diff").getFirst())
        .contains("https://mine.invalid")
        .doesNotContain("token");
  }

  @Test
  void aNewStatusIsNoConflictButAnEditJustBeforeTheWriteIs() {
    HubTestClient editing = withVersionOf(admin.get(ORDERS).ok());
    patch("shop/unitsets/orders/status", "{'status':{'readyUnits':2}}");
    scale(editing, "?dryRun=true").ok();
    var isFirst = new AtomicBoolean(true);
    cluster.beforeEachRequest(request -> {
      if (request.method().equals("PATCH")
          && !request.path().contains("dryRun")
          && isFirst.getAndSet(false)) {
        patch("shop/unitsets/orders", "{'spec':{'units':4}}");
      }
    });

    assertProblem(scale(editing, ""), Reason.STALE, "was changed at the same time");

    assertThat(units()).isEqualTo(4);
  }

  @Test
  void aReviewedDeletionSparesARecreatedObject() {
    String store = SHOP + "/backup-stores/unused";
    addUnusedStore(server);
    String review = admin.delete(store + "?dryRun=true").ok().path("review").asText();
    server.delete(pathOf("shop/backupstores/unused"));
    addUnusedStore(server);

    String reviewed = store + "?reviewed=" + review;
    assertThat(assertRefusedAndAudited(() -> admin.delete(reviewed)))
        .contains("recreated since the review");

    assertThat(exists("shop/backupstores/unused")).isTrue();
    review = admin.delete(store + "?dryRun=true").ok().path("review").asText();
    admin.delete(store + "?reviewed=" + review).ok();
    assertThat(exists("shop/backupstores/unused")).isFalse();
  }

  @Test
  void aStaleDryRunIsNotAudited() {
    HubTestClient outdated = admin.withHeader("If-Match", "\"outdated\"");
    List<String> before = each(failedEntries(), "sequence");

    outdated.patch("/users/nobody?dryRun=true", json("{'disabled':true}")).problem(Reason.STALE);
    scale(outdated, "?dryRun=true").problem(Reason.STALE);

    assertThat(each(failedEntries(), "sequence")).isEqualTo(before);
  }

  /** Returns the refusal's message, which exactly one new audit entry has too. */
  private String assertRefusedAndAudited(Supplier<HubTestClient.Answer> request) {
    List<String> before = each(failedEntries(), "sequence");
    String detail = request.get().problem(Reason.STALE);
    assertThat(failedEntries())
        .filteredOn(entry -> !before.contains(entry.path("sequence").asText()))
        .as("The audit entries for: %s", detail)
        .singleElement()
        .satisfies(entry -> assertThat(entry.path("message").asText()).isEqualTo(detail));
    return detail;
  }

  private JsonNode failedEntries() {
    return admin.get("/audit?limit=5&filter=user:admin+outcome:failed").ok().path("items");
  }

  private HubTestClient withVersionOf(JsonNode item) {
    return admin.withHeader("If-Match", "\"%s\"".formatted(item.path("etag").asText()));
  }

  private static boolean hasVersion(ContractCheck.Operation operation) {
    return operation
        .definition()
        .findValuesAsText("$ref")
        .contains("#/components/parameters/ifMatch");
  }

  private static ApiProbe probe(String method, String path, @Nullable String body) {
    return new ApiProbe(ApiProbe.Right.ADMINISTER_CLUSTER, method, path, body, List.of());
  }
}
