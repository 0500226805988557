package io.upm.hub;

import static io.upm.hub.ApiProbe.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.upm.api.Names;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedHub;
import io.upm.operations.backup.EncryptionKeyIds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the names in rules, roles, groups and backup stores are checked against what exists.
 */
abstract class NameApiCases extends WithTickets {
  NameApiCases(RecordedHub hub) {
    super(hub);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'projects':['shpo'] | There is no project shpo.",
        "'clusters':['locl'] | There is no cluster locl.",
        "'projectLabels':{'evn':'prod'} | No project has the label evn=prod.",
        "'actions':['operation.hibernat'] | operation.hibernat is no operation",
        "'actions':['plugin.*'],'projects':['shop'] | plugin.* belongs to no project",
        "'group':'dbsa' | Group dbsa has no enabled member"
      })
  void aRuleWithATypoSaysSoInItsDryRunAndInTheList(String field, String warning) {
    String rule = "{'approvals':1,%s}".formatted(field);

    JsonNode preview = admin.put("/approval-rules/typo?dryRun=true", json(rule)).ok();

    assertThat(preview.at("/matches/warnings")).singleElement().asString().contains(warning);
    assertThat(admin.get("/approval-rules").items()).isEmpty();
    saveRule("typo", rule);
    assertThat(named(admin.get("/approval-rules"), "typo").path("matches"))
        .isEqualTo(preview.path("matches"));
  }

  @Test
  void aRuleMayNameEveryOperationThatIsOffered() {
    List<String> actions =
        List.of("orders", "sessions", "archive").stream()
            .flatMap(set ->
                admin
                    .get(SHOP + "/unitsets/" + set + "/operations")
                    .ok()
                    .path("offers")
                    .valueStream())
            .map(offer ->
                offer.path(offer.path("group").asText().equals("upgrade") ? "group" : "id"))
            .map(name -> "operation." + name.asText().replaceFirst("^action:", ""))
            .distinct()
            .toList();
    assertThat(actions).contains("operation.switchover", "operation.rebuild-indexes");

    JsonNode rule =
        admin
            .put(
                "/approval-rules/all?dryRun=true",
                Map.of("approvals", 1, "projects", List.of("shop"), "actions", actions))
            .ok();

    assertHas(rule.path("matches"), "{'projects':['local/shop'],'total':1,'warnings':[]}");
  }

  @Test
  void aRoleOfAMisspelledNameIsMarkedAndPassesToNoNewcomerUnasked() {
    assertThat(grant("user", "vera", "?dryRun=true").path("warnings").toString())
        .doesNotContain("spelling");
    assertThat(grant("user", "bbo", "").path("warnings").toString())
        .contains("No enabled account is named bbo");
    assertHas(
        one(admin.get("/role-bindings").ok().path("items"), "subject", "bbo"), "{'accounts':0}");

    HubTestClient.Answer newcomer =
        admin.post("/users", Map.of("name", "bbo", "password", HubFixture.PASSWORD));

    assertProblem(
        newcomer, Reason.CONFIRMATION_REQUIRED, "already has the role owner in local/shop");
    assertThat(admin.get("/users").each("name")).doesNotContain("bbo");
  }

  @Test
  void aGroupIsListedWhileItHasRightsAndItsDeletionRevokesThem() {
    admin.put("/groups/leavers", json("{'members':['nobody']}")).ok();
    grant("group", "leavers", "");
    admin.put("/groups/leavers", json("{'members':[]}")).ok();

    assertHas(
        named(admin.get("/groups"), "leavers"),
        "{'members':[],'rights':[{'role':'owner','cluster':'local','project':'shop'}]}");
    assertProblem(
        admin.withHeader("If-Match", "none").put("/groups/leavers", json("{'members':['vera']}")),
        Reason.STALE,
        "exists already");

    saveRule("by-leavers", "{'approvals':1,'projects':['sandbox'],'group':'leavers'}");
    assertProblem(admin.delete("/groups/leavers"), Reason.CONFLICT, "Rule by-leavers needs");
    admin.delete("/approval-rules/by-leavers").ok();
    admin.delete("/groups/leavers").ok();

    assertThat(admin.get("/groups").each("name")).doesNotContain("leavers");
    assertThat(admin.get("/role-bindings").each("subject")).doesNotContain("leavers");
  }

  @Test
  void aBackupStoreIsTriedBeforeItIsSavedOrEdited() throws IOException {
    var address = new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0);
    HttpServer bucket = HttpServer.create(address, 0, "/", NameApiCases::answerAsObjectStore);
    bucket.start();
    String endpoint = "http://127.0.0.1:" + bucket.getAddress().getPort();
    String store = SHOP + "/backup-stores/vault";
    try {
      assertUnchanged(() -> {
        assertThat(createStore(endpoint, "backups", "forged").invalidField())
            .isEqualTo("secretKey");
        assertThat(createStore(endpoint, "bakcups", "valid").invalidField()).isEqualTo("bucket");
      });
      assertThat(createStore(endpoint, "backups", "valid").text())
          .contains("has listed the bucket");
      assertHas(named(owner.get(SHOP + "/backup-stores"), "vault"), "{'tested':false}");

      assertUnchanged(() -> {
        assertThat(owner.patch(store, json("{'bucket':'bakcups'}")).invalidField())
            .isEqualTo("bucket");
        assertThat(owner.patch(store, json("{'region':'mars-1'}")).invalidField())
            .isEqualTo("region");
        assertThat(
                owner
                    .put(store + "/keys", json("{'accessKey':'forged','secretKey':'x'}"))
                    .invalidField())
            .isEqualTo("secretKey");
      });
      patch("shop/secrets/vault-store", "{'stringData':{'encryptionKey':'kept'}}");
      String keys = json("{'accessKey':'valid','secretKey':'new'}");
      assertThat(
              owner
                  .put(store + "/keys?dryRun=true", keys)
                  .ok()
                  .at("/plan/0/fields")
                  .findValuesAsText("path"))
          .containsExactlyInAnyOrder("data.accessKey", "data.secretKey");
      owner.patch(store, json("{'prefix':'shop','region':'eu-west-1'}")).ok();
      assertHas(
          stored("shop/backupstores/vault").path("spec"),
          "{'bucket':'backups','prefix':'shop','region':'eu-west-1'}");
    } finally {
      bucket.stop(0);
    }
    assertThat(owner.patch(store, json("{'prefix':''}")).ok().path("warnings").toString())
        .contains("The hub can't read the bucket");
    assertThat(stored("shop/backupstores/vault").path("spec").has("prefix")).isFalse();
  }

  @Test
  void aStoreWithoutASecretGetsKeysAndASavedKeyIsRecordedLater() {
    String store = SHOP + "/backup-stores/later";
    owner
        .post(
            SHOP + "/backup-stores",
            json(
                "{'name':'later','bucket':'backups','endpoint':'https://store.invalid','encryption':'none'}"))
        .ok();

    owner.patch(store, json("{'accessKey':'valid','secretKey':'new'}")).ok();

    assertHas(stored("shop/backupstores/later"), "{'spec':{'secretRef':{'name':'later-store'}}}");
    String key =
        Base64.getEncoder()
            .encodeToString("0123456789abcdefghijklmnopqrstuv".getBytes(StandardCharsets.UTF_8));
    patch("shop/secrets/later-store", "{'stringData':{'encryptionKey':'%s'}}".formatted(key));
    owner.patch(store, json("{'encryptionKeySaved':true}")).ok();
    assertThat(
            stored("shop/secrets/later-store")
                .at("/metadata/annotations")
                .path(Names.ANNOTATION_SAVED_KEYS)
                .asText())
        .isEqualTo(EncryptionKeyIds.idOf(key).orElseThrow());
  }

  @Test
  void movingAStoreThatIsInUseNeedsAConfirmation() {
    assertUnchanged(() ->
        owner
            .patch(SHOP + "/backup-stores/s3", json("{'endpoint':'https://other.invalid'}"))
            .problem(Reason.CONFIRMATION_REQUIRED));
    assertThat(
            owner.patch(SHOP + "/backup-stores/s3", json("{'region':'eu-west-1'}")).ok().toString())
        .doesNotContain("new place")
        .contains("interruptsClients", "The Pods of orders are replaced");
  }

  private JsonNode grant(String kind, String subject, String query) {
    return admin
        .post(
            "/role-bindings" + query,
            json(
                "{'cluster':'local','project':'shop','role':'owner','subjectKind':'%s','subject':'%s'}"
                    .formatted(kind, subject)))
        .ok();
  }

  private HubTestClient.Answer createStore(String endpoint, String bucket, String accessKey) {
    return owner.post(
        SHOP + "/backup-stores",
        json(
            "{'name':'vault','encryption':'none','endpoint':'%s','bucket':'%s','accessKey':'%s','secretKey':'recorded-secret'}"
                .formatted(endpoint, bucket, accessKey)));
  }

  private static void answerAsObjectStore(HttpExchange exchange) throws IOException {
    boolean isForged = exchange.getRequestHeaders().getFirst("Authorization").contains("forged");
    boolean exists = exchange.getRequestURI().getPath().startsWith("/backups");
    boolean isElsewhere =
        exchange.getRequestHeaders().getFirst("Authorization").contains("/mars-1/");
    String refusal = isElsewhere ? "AuthorizationHeaderMalformed" : "NoSuchBucket";
    String error = isForged ? "SignatureDoesNotMatch" : refusal;
    boolean isListed = exists && !isForged && !isElsewhere;
    String body =
        isListed ? "<ListBucketResult/>" : "<Error><Code>%s</Code></Error>".formatted(error);
    try (exchange) {
      exchange.sendResponseHeaders(isListed ? 200 : 403, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void aNewProjectsReviewNamesTheRolesThatItsNamespaceHasKept() {
    server.apply(
        "/api/v1/namespaces/former", "{apiVersion: v1, kind: Namespace, metadata: {name: former}}");
    String binding = "/apis/rbac.authorization.k8s.io/v1/namespaces/former/rolebindings/kept";
    server.apply(
        binding,
        "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: kept}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: upm-hub-owner}, subjects: [{kind: User, name: 'upm:bob'}]}");
    try {
      assertThat(
              admin
                  .post("/clusters/local/projects?dryRun=true", Map.of("name", "former"))
                  .ok()
                  .path("warnings")
                  .toString())
          .contains("keeps these roles: owner for user bob");
    } finally {
      server.delete(binding).orThrow();
    }
  }
}
