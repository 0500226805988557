package io.upm.hub;

import static io.upm.hub.ApiProbe.CLUSTER;
import static io.upm.hub.ApiProbe.ORDERS;
import static io.upm.hub.ApiProbe.RUNNING_CALL;
import static io.upm.hub.ApiProbe.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.CuttableProxy;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What protects a cluster from mistakes, and what the hub does while it is unreachable. */
abstract class GuardApiCases extends OnRecordedHub {
  private final CuttableProxy proxy;

  GuardApiCases(RecordedHub hub, CuttableProxy proxy) {
    super(hub);
    this.proxy = proxy;
  }

  @Test
  void asksForConfirmationBeforeAnOutageOrALossOfData() {
    patch(
        "shop/unitsets/reports",
        "{'spec':{'persistentVolumeClaimRetentionPolicy':{'whenScaled':'Delete'}}}");
    String operations = "POST " + ORDERS + "/operations ";
    Map<String, String> confirmations =
        Map.ofEntries(
            Map.entry("DELETE " + ORDERS, "orders"),
            Map.entry(
                "DELETE " + ORDERS + "/backups/orders-before-migration", "orders-before-migration"),
            Map.entry("DELETE " + ORDERS + "/databases/orders-shop?drop", "shop"),
            Map.entry("DELETE " + ORDERS + "/database-users/orders-reader?drop", "reader"),
            Map.entry("DELETE " + CLUSTER + "/plugins/etcd", "etcd"),
            Map.entry(operations + "{'operation':'stop'}", "orders"),
            Map.entry(operations + "{'operation':'hibernate'}", "orders"),
            Map.entry(
                operations + "{'operation':'rebuild','parameters':{'unit':'orders-0'}}",
                "orders-0"),
            Map.entry(operations + "{'operation':'action:discard-replaced'}", "orders-1"),
            Map.entry(
                "POST "
                    + SHOP
                    + "/unitsets/reports/operations {'operation':'scale','parameters':{'units':1}}",
                "reports"),
            Map.entry("PATCH " + SHOP + "/unitsets/reports {'spec':{'units':1}}", "reports"));

    assertUnchanged(() ->
        confirmations.forEach((request, name) -> {
          assertHas(
              send(request, "dryRun").ok(),
              "{'state':'planned','confirmation':'%s'}".formatted(name));
          assertProblem(send(request, ""), Reason.CONFIRMATION_REQUIRED, name);
          send(request, "confirm=yes").problem(Reason.CONFIRMATION_REQUIRED);
        }));
  }

  @Test
  void offersYamlInsteadOfChangingWhatArgoCdManages() {
    String catalog = SHOP + "/unitsets/catalog";
    assertHas(viewer.get(catalog).ok(), "{'managedBy':'Argo CD'}");

    assertUnchanged(() -> {
      for (String request :
          List.of(
              "PATCH " + catalog + " {'spec':{'units':2}}",
              "PATCH " + catalog + "/parameters {'parameters':{'maxclients':'50'}}",
              "PUT " + catalog + "/backup-schedules {'store':'s3'}",
              "POST " + catalog + "/operations {'operation':'scale','parameters':{'units':2}}",
              "DELETE " + catalog)) {
        assertHas(send(request, "dryRun").ok(), "{'managedBy':'Argo CD'}");
        assertProblem(send(request, "confirm=catalog"), Reason.MANAGED_EXTERNALLY, "Argo CD");
      }
    });
    assertThat(
            owner
                .patch(catalog + "?dryRun", json("{'spec':{'units':2}}"))
                .ok()
                .path("manifest")
                .asText())
        .contains("units: 2");
    // Argo CD doesn't revert an annotation that it doesn't manage.
    owner.post(catalog + "/operations", Map.of("operation", "restart")).ok();
  }

  @Test
  void namesTheFieldOfInvalidInputAndChangesNothing() {
    // Each line has the field, and then the request.
    String cases =
        """
        sort GET /unitsets?sort=colour
        filter GET /unitsets?filter=health:fine
        limit GET /problems?limit=0
        tail GET $orders/units/orders-1/logs?tail=5001
        since GET $orders/units/orders-1/logs?since=yesterday
        range GET $orders/units/orders-1/metrics?range=32d
        name POST $shop/unitsets {'name':'my db','engine':'redis'}
        engine POST $shop/unitsets {'name':'a','engine':'oracle'}
        engine POST $shop/unitsets {'name':'a','engine':'pgbouncer'}
        mode POST $shop/unitsets {'name':'a','engine':'redis','mode':'fast'}
        units POST $shop/unitsets {'name':'a','engine':'redis','units':0}
        storageSize POST $shop/unitsets {'name':'a','engine':'redis','storageSize':'big'}
        memory POST $shop/unitsets {'name':'a','engine':'redis','memory':'512'}
        database POST $shop/unitsets {'name':'a','engine':'redis','database':'d'}
        owner POST $shop/unitsets {'name':'a','engine':'mysql','owner':'o'}
        backup.store POST $shop/unitsets {'name':'a','engine':'redis','backup':{'store':'s4'}}
        replicas POST $shop/unitsets {'name':'a','engine':'redis','replicas':2}
        spec.replicas POST $shop/unitsets {'name':'a','engine':'redis','spec':{'replicas':2}}
        spec PATCH $orders {}
        spec.units PATCH $orders {'spec':{'units':'two'}}
        spec.type PATCH $orders {'spec':{'type':'mysql'}}
        spec.replicas PATCH $orders {'spec':{'replicas':2}}
        dryrun PATCH $orders?dryrun=true {'spec':{'units':4}}
        parameters PATCH $orders/parameters {'parameters':{}}
        parameters.work_mem PATCH $orders/parameters {'parameters':{'work_mem':null}}
        operation POST $orders/operations {'operation':'explode'}
        parameters.to POST $orders/operations {'operation':'switchover','parameters':{'to':'orders-1'}}
        parameters.unit POST $orders/operations {'operation':'restart','parameters':{'unit':'sessions-0'}}
        parameters.units POST $orders/operations {'operation':'scale'}
        parameters.cpu POST $orders/operations {'operation':'resize','parameters':{'cpu':'fast'}}
        store POST $orders/backups {'store':'s4'}
        action POST $orders/backups {'action':'restore'}
        store PUT $orders/backup-schedules {'store':'s4'}
        verify PUT $orders/backup-schedules {'store':'s3','verify':'maybe'}
        name POST $shop/restores {'name':'sessions','from':'orders'}
        from POST $shop/restores {'name':'a','from':'sessions'}
        backup POST $shop/restores {'name':'a','from':'orders','backup':'none'}
        until POST $shop/restores {'name':'a','from':'orders','until':' '}
        until POST $shop/restores {'name':'a','from':'orders','until':'2020-01-01 10:00'}
        until POST $shop/restores {'name':'a','from':'orders','until':'2020-01-01T10:00:00Z'}
        until POST $shop/restores {'name':'a','from':'orders','until':'2999-01-01T10:00:00Z'}
        bucket POST $shop/backup-stores {'name':'a','bucket':'A_B','encryption':'none','accessKey':'k','secretKey':'s'}
        encryption POST $shop/backup-stores {'name':'a','bucket':'abc'}
        encryptionKey POST $shop/backup-stores {'name':'a','bucket':'abc','encryption':'AES256'}
        secretKey POST $shop/backup-stores {'name':'a','bucket':'abc','encryption':'none','accessKey':'k'}
        name POST $orders/databases {'name':' '}
        grants[0].privileges POST $orders/database-users {'name':'a','grants':[{'database':'shop','privileges':[]}]}
        grants PATCH $orders/database-users/orders-reader {'options':{}}
        source POST /clusters/local/plugins {'id':'a','version':'1.0.0','source':'registry.example.com/a'}
        version POST /clusters/local/plugins/etcd/rollback {'version':'0.1.0'}
        name POST /clusters/local/projects {'name':'a.b'}
        role POST /role-bindings {'cluster':'local','role':'king','subjectKind':'user','subject':'a'}
        subject POST /role-bindings {'cluster':'local','role':'viewer','subjectKind':'group','subject':'system:masters'}
        cluster POST /role-bindings {'cluster':'remote','role':'viewer','subjectKind':'user','subject':'a'}
        project POST /role-bindings {'cluster':'local','project':'','role':'admin','subjectKind':'user','subject':'a'}
        """;

    assertUnchanged(() ->
        assertSoftly(softly ->
            cases
                .replace("$orders", ORDERS)
                .replace("$shop", SHOP)
                .lines()
                .forEach(line -> {
                  String[] parts = line.split(" ", 2);
                  Answer answer = send(parts[1], "");
                  softly
                      .assertThat(
                          answer.status() + " " + answer.json().at("/errors/0/field").asText())
                      .as("%s: %s", line, answer.text())
                      .isEqualTo("422 " + parts[0]);
                })));
  }

  @Test
  void refusesANameThatIsTaken() {
    assertUnchanged(() -> {
      Answer answer =
          owner.post(
              SHOP + "/unitsets", json("{'name':'orders','engine':'mysql','database':'new'}"));
      assertProblem(answer, Reason.CONFLICT, "orders exists already");
      assertThat(answer.json().at("/errors/0/field").asText()).isEqualTo("name");
    });
  }

  @Test
  void passesOnTheWarningsOfAdmission() {
    String admission = "/apis/admissionregistration.k8s.io/v1/validatingadmission";
    server.apply(
        admission + "policies/upm-recorded",
        """
        {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: upm-recorded}, spec: {
          matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]},
          validations: [{expression: "object.metadata.name != 'warned-store'", message: 'Rotate "keys" ≤ yearly.'}]}}\
        """);
    server.apply(
        admission + "policybindings/upm-recorded",
        """
        {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: upm-recorded},
          spec: {policyName: upm-recorded, validationActions: [Warn]}}\
        """);
    Predicate<JsonNode> isOfAdmission =
        warning -> warning.asText().endsWith("Rotate \"keys\" ≤ yearly.");
    try {
      String request =
          "POST "
              + SHOP
              + "/backup-stores {'name':'warned','bucket':'abc','encryption':'none','accessKey':'k','secretKey':'s'}";
      eventually(
          () -> assertThat(send(request, "dryRun").ok().path("warnings")).anyMatch(isOfAdmission));
      assertThat(send(request, "").ok().path("warnings")).filteredOn(isOfAdmission).hasSize(1);
    } finally {
      server.delete(admission + "policybindings/upm-recorded");
      server.delete(admission + "policies/upm-recorded");
    }
  }

  @Test
  void reachesNoOtherObjectThroughAPathParameter() {
    List<String> names =
        List.of(
            "..",
            "%2E%2E",
            "..%2Fsessions",
            "orders%2F..%2Fsessions",
            "orders%2Fstatus",
            "orders%3Fwatch=true",
            "orders%23",
            "orders%252Fstatus",
            "orders%20",
            "..%2F..%2Fanalytics%2Funitsets%2Fwarehouse");
    List<String> requests =
        List.of(
            "GET " + SHOP + "/unitsets/$",
            "GET " + SHOP + "/unitsets/$/backups",
            "GET " + CLUSTER + "/projects/$/backups",
            "GET " + CLUSTER + "/projects/$/unitsets/orders",
            "GET " + ORDERS + "/units/$/logs",
            "GET " + ORDERS + "/units/$/metrics",
            "GET " + CLUSTER + "/engines/$",
            "GET /clusters/$/nodes",
            "DELETE " + SHOP + "/unitsets/$",
            "DELETE " + ORDERS + "/backups/$",
            "DELETE " + ORDERS + "/databases/$",
            "DELETE " + ORDERS + "/operations/$",
            "DELETE " + SHOP + "/backup-stores/$",
            "DELETE " + CLUSTER + "/plugins/$",
            "DELETE " + CLUSTER + "/projects/$",
            "DELETE /role-bindings/local:$:a",
            "DELETE /role-bindings/local:shop:$",
            "POST " + CLUSTER + "/projects/$/unitsets {'name':'a','engine':'redis'}");

    assertUnchanged(() ->
        assertSoftly(softly ->
            requests.forEach(request ->
                names.forEach(name -> {
                  Answer answer = send(request.replace("$", name), "");
                  softly
                      .assertThat(answer.status())
                      .as("%s with %s: %s", request, name, answer.text())
                      .isIn(400, 404, 405);
                }))));
  }

  @Test
  void reachesNoObjectOfAnotherSetInTheSameProject() {
    String sessions = SHOP + "/unitsets/sessions";

    assertUnchanged(() ->
        Stream.of(
                "GET " + sessions + "/units/orders-1/logs",
                "GET " + sessions + "/units/orders-1/metrics",
                "DELETE " + sessions + "/operations/" + RUNNING_CALL,
                "DELETE " + sessions + "/backups/orders-before-migration",
                "DELETE " + sessions + "/databases/orders-shop",
                "PATCH " + sessions + "/database-users/orders-reader {'grants':[]}")
            .forEach(request -> send(request, "").problem(Reason.NOT_FOUND)));
  }

  @Test
  void keepsPasswordsOutOfAnswersAndTheAuditLog() {
    String secret = RecordedCluster.SECRET;
    owner.post(ORDERS + "/connection/reveal", Map.of("secret", "orders-admin-connection")).ok();
    admin
        .post(
            CLUSTER + "/plugins",
            Map.of(
                "id",
                "kv",
                "version",
                "1.0.0",
                "source",
                "https://me:" + secret + "@example.com/kv.zip"))
        .ok();
    owner
        .patch(
            ORDERS + "/parameters",
            Map.of("parameters", Map.of("primary_conninfo", "host=a password=" + secret)))
        .ok();
    List<Answer> answers =
        List.of(
            owner.post(
                SHOP + "/backup-stores",
                Map.of(
                    "name",
                    "offsite",
                    "bucket",
                    "abc",
                    "encryption",
                    "none",
                    "accessKey",
                    secret,
                    "secretKey",
                    secret)),
            owner.delete(SHOP + "/unitsets/archive?deleteVolumes&confirm=archive"),
            admin.get(CLUSTER + "/plugins"),
            admin.get(ORDERS + "/events"),
            admin.get("/audit/export"));

    assertThat(answers)
        .allSatisfy(answer -> {
          assertThat(answer.status()).isIn(200, 202);
          assertThat(answer.text()).doesNotContain(secret, "cmVjb3JkZWQtc2VjcmV0");
        });
    assertThat(answers.getLast().text())
        .contains("plugin.install", "backup-store.create", "connection.reveal");
  }

  @Test
  void showsStaleRowsAndRefusesChangesWhileTheApiServerIsUnreachable() throws IOException {
    List<ApiProbe> probes = ApiProbe.all(hub);
    assertThat(viewer.get("/unitsets").items()).hasSize(6);

    proxy.cut();
    eventually(
        () -> assertThat(viewer.get("/unitsets").each("stale")).hasSize(6).containsOnly("true"));
    assertHas(named(viewer.get("/clusters"), "local"), "{'reachable':false}");
    JsonNode problems = viewer.get("/problems").ok();
    assertThat(each(problems.path("unreachableClusters"), "name")).containsExactly("local");
    assertHas(problems.at("/items/0"), "{'unitSet':{'name':'billing'},'writable':'unknown'}");
    assertThat(hub.as("nobody").get("/unitsets").items()).isEmpty();
    assertProblem(viewer.get(ORDERS), Reason.CLUSTER_UNAVAILABLE, "unreachable");
    assertUnchanged(() ->
        probes.stream()
            .filter(ApiProbe::isChange)
            .forEach(probe -> probe.sendAs(admin).problem(Reason.CLUSTER_UNAVAILABLE)));
    server.delete(pathOf("shop/unitsets/catalog")).orThrow();
    patch("shop/unitsets/sessions", "{'spec':{'units':2}}");

    proxy.heal();
    eventually(() -> {
      Answer rows = viewer.get("/unitsets");
      assertThat(rows.each("name")).hasSize(5).doesNotContain("catalog");
      assertHas(named(rows, "sessions"), "{'units':2,'stale':false}");
    });
    owner.patch(ORDERS, json("{'spec':{'units':4}}")).ok();
  }

  /**
   * Sends a request as admin.
   *
   * @param request {@code METHOD PATH [BODY]}
   */
  private Answer send(String request, String query) {
    String[] parts = request.split(" ", 3);
    String separator = query.isEmpty() ? "" : parts[1].contains("?") ? "&" : "?";
    return admin.send(
        parts[0], parts[1] + separator + query, parts.length == 3 ? json(parts[2]) : null);
  }
}
