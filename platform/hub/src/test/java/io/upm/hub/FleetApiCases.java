package io.upm.hub;

import static io.upm.hub.ApiProbe.ANALYTICS;
import static io.upm.hub.ApiProbe.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedHub;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The lists across projects, and clusters, nodes, engines, plugins and projects. */
abstract class FleetApiCases extends OnRecordedHub {
  FleetApiCases(RecordedHub hub) {
    super(hub);
  }

  @Test
  void listsUnitSetsWorstFirst() {
    Answer list = admin.get("/unitsets");

    assertThat(list.each("name"))
        .containsExactly(
            "billing",
            "reports",
            "archive",
            "catalog",
            "events",
            "orders",
            "registry",
            "sessions",
            "warehouse");
    assertThat(list.each("health")).startsWith("down", "degraded", "stopped", "healthy");
    assertHas(
        named(list, "orders"),
        """
        {'project':'shop','engine':'postgresql','version':'17.10','mode':'rpl_sync','units':3,'readyUnits':3,
         'primary':'orders-1','storageSize':'20Gi','memory':'1024Mi','backupScheduled':true,'stale':false}\
        """);
    // The later log backups don't count.
    assertThat(named(list, "warehouse").path("lastBackup"))
        .isEqualTo(
            stored("analytics/backups/warehouse-backup-202612290214").at("/status/completionTime"));
  }

  @Test
  void filtersSortsAndPages() {
    assertThat(
            admin
                .get("/unitsets?filter=Engine:%20PostgreSQL,mysql%20project:shop&sort=name")
                .each("name"))
        .containsExactly("billing", "orders", "reports");
    assertThat(admin.get("/unitsets?filter=%20WARE%20").each("name")).containsExactly("warehouse");
    assertThat(admin.get("/unitsets?filter=health:down").each("name")).containsExactly("billing");
    assertThat(admin.get("/unitsets?sort=-storagesize").each("storageSize"))
        .startsWith("100Gi", "50Gi", "20Gi");
    assertThat(admin.get("/unitsets?sort=-version").each("version"))
        .startsWith("17.10")
        .endsWith("3.6.5");

    JsonNode first = admin.get("/unitsets?sort=name&limit=7").ok();
    Answer second =
        admin.get("/unitsets?sort=name&limit=7&cursor=" + first.path("nextCursor").asText());
    assertThat(first.path("items")).hasSize(7);
    assertThat(second.each("name")).containsExactly("sessions", "warehouse");
    assertHas(second.ok(), "{'total':9,'nextCursor':null}");
  }

  @Test
  void listsTheCoverageWithTheUnprotectedFirst() {
    assertThat(admin.get("/coverage").each("name"))
        .containsExactly(
            "archive",
            "billing",
            "reports",
            "sessions",
            "registry",
            "events",
            "warehouse",
            "orders",
            "catalog");
    assertHas(
        admin.get("/coverage?filter=state:Protected&limit=1").ok(),
        "{'total':2,'counts':{'Unprotected':4,'AtRisk':0,'Unknown':1,'Unsupported':1,'Protected':2,'Exempt':1}}");
    assertHas(
        named(admin.get("/coverage?filter=project:shop"), "orders"),
        "{'coverage':{'state':'Protected','lastBackup':{'name':'orders-before-migration'},'restoreTime':{'seconds':95,'lowerBound':false}}}");
    assertThat(admin.get("/coverage?filter=state:fine").invalidField()).isEqualTo("filter");
  }

  @Test
  void explainsTheProblems() {
    // A slow explanation is replaced by a brief one.
    eventually(() -> {
      JsonNode problems = admin.get("/problems").ok();
      assertHas(
          problems,
          "{'counts':{'down':1,'degraded':1,'warning':0,'changing':0,'stopped':1,'healthy':6},'total':2,'withoutBackup':5}");
      assertHas(problems.at("/items/0"), "{'unitSet':{'name':'billing'},'writable':'no'}");
      assertThat(problems.at("/items/0/concerns/0/advice").asText())
          .contains("Select an image that exists");
      assertThat(problems.at("/items/1/concerns/0/advice").asText()).contains("Add a node");
    });
  }

  @Test
  void showsTheProblemOfADatabaseUserOnItsSet() {
    patch(
        "shop/databaseusers/orders-reader/status",
        """
        {'status':{'conditions':[{'type':'Ready','status':'False','reason':'Failed','message':'no such database',
         'lastTransitionTime':'2020-01-01T00:00:00Z'}]}}\
        """);

    eventually(() ->
        assertHas(
            named(viewer.get("/unitsets"), "orders"),
            "{'health':'warning','message':'orders-reader: no such database'}"));
  }

  @Test
  void describesTheCluster() {
    assertHas(
        named(admin.get("/clusters"), "local"), "{'local':true,'reachable':true,'unitSets':9}");
    Answer nodes = admin.get(CLUSTER + "/nodes");
    // The hibernated unit and the unschedulable one are on no node.
    assertHas(
        named(nodes, "upm-n1"),
        "{'ready':true,'zone':'zone-a','cpu':8,'memoryBytes':34359738368,'units':11}");
    assertHas(named(nodes, "upm-n2"), "{'units':1,'taints':['dedicated=databases:NoSchedule']}");
    Answer classes = viewer.get(CLUSTER + "/storage-classes");
    assertHas(named(classes, "host-path"), "{'isDefault':true,'expandable':false}");
    assertHas(named(classes, "growing"), "{'isDefault':false,'expandable':true}");
    admin.get("/clusters/elsewhere/nodes").problem(Reason.NOT_FOUND);
  }

  @Test
  void servesEnginesAsTheyArePublished() {
    Answer engines = viewer.get(CLUSTER + "/engines");

    assertThat(engines.each("type"))
        .containsExactly("etcd", "kafka", "mysql", "pgbouncer", "postgresql", "redis");
    for (JsonNode listed : engines.items()) {
      assertThat(listed.path("parameters")).isEmpty();
      String type = listed.path("type").asText();
      assertThat(viewer.get(CLUSTER + "/engines/" + type).ok())
          .isEqualTo(
              stored("engines/" + type + "-" + listed.at("/plugin/version").asText()).path("spec"));
    }
    viewer.get(CLUSTER + "/engines/etcd?pluginVersion=1.0.0").ok();
    viewer.get(CLUSTER + "/engines/etcd?pluginVersion=2.0.0").problem(Reason.NOT_FOUND);
  }

  @Test
  void listsInstalledAndBundledPlugins() {
    JsonNode plugins = admin.get(CLUSTER + "/plugins").ok().path("items");

    assertHas(one(plugins, "id", "mysql"), "{'bundled':true,'state':'ready','unitSets':2}");
    assertHas(
        one(plugins, "id", "etcd"),
        "{'bundled':false,'state':'ready','version':'1.0.0','unitSets':1}");
    assertThat(each(one(plugins, "id", "etcd").path("versions"), "active"))
        .containsExactly("true", "false");
  }

  @Test
  void installsAPlugin() {
    String digest = "AB".repeat(32);
    admin
        .post(
            CLUSTER + "/plugins",
            Map.of(
                "id",
                " KV ",
                "version",
                "v1.2.0",
                "source",
                "oci://registry.example.com/kv",
                "digest",
                digest,
                "signaturePolicy",
                "required"))
        .ok();

    assertHas(
        stored("plugins/kv").path("spec"),
        "{'version':'1.2.0','signaturePolicy':'Required','digest':'sha256:%s'}"
            .formatted("ab".repeat(32)));
    assertHas(
        one(admin.get(CLUSTER + "/plugins").ok().path("items"), "id", "kv"),
        "{'state':'working','desiredVersion':'1.2.0'}");
  }

  @Test
  void rollsBackUpgradesAndRemovesAPlugin() {
    String etcd = CLUSTER + "/plugins/etcd";

    admin.post(etcd + "/rollback", "{}").ok();
    assertHas(
        stored("plugins/etcd").path("spec"),
        "{'version':'0.9.0','digest':'sha256:%s'}".formatted("b27d40c3".repeat(8)));

    JsonNode preview = admin.patch(etcd + "?dryRun", Map.of("version", "1.1.0")).ok();
    assertThat(one(preview.path("plan"), "name", "registry").path("files")).isNotEmpty();
    admin.patch(etcd, Map.of("version", "1.1.0")).ok();
    assertHas(stored("plugins/etcd").path("spec"), "{'version':'1.1.0','digest':null}");

    admin.delete(etcd + "?confirm=etcd").ok();
    assertThat(exists("plugins/etcd")).isFalse();
  }

  @Test
  void returnsToTheActivePluginAfterAnAutomaticRollback() {
    String etcd = CLUSTER + "/plugins/etcd";
    admin.patch(etcd, Map.of("version", "0.9.0")).ok();
    patch(
        "plugins/etcd/status",
        "{'status':{'rollout':{'version':'0.9.0','digest':'sha256:%s','generation':%s,'phase':'RolledBack','since':'2026-12-29T02:00:00Z'}}}"
            .formatted("b27d40c3".repeat(8), stored("plugins/etcd").at("/metadata/generation")));

    assertThat(admin.patch(etcd, Map.of("version", "0.9.0")).text()).contains("does not retry it");
    assertThat(
            admin
                .post(etcd + "/rollback?dryRun", Map.of("version", "0.9.0"))
                .ok()
                .path("summary")
                .asText())
        .endsWith("0.9.0.");

    admin.post(etcd + "/rollback", "{}").ok();
    JsonNode plugin = stored("plugins/etcd");
    assertThat(plugin.at("/spec/digest")).isEqualTo(plugin.at("/status/digest"));
    admin.patch(etcd, Map.of("version", "0.9.0")).ok();
  }

  @Test
  void createsAndDeletesAProject() {
    assertHas(
        named(admin.get("/projects"), "sandbox"), "{'declared':true,'ready':true,'unitSets':0}");

    admin.post(CLUSTER + "/projects", Map.of("name", "Lab")).ok();
    assertThat(exists("projects/lab")).isTrue();
    eventually(
        () -> assertHas(named(admin.get("/projects"), "lab"), "{'declared':true,'ready':false}"));

    admin.delete(ANALYTICS).ok();
    assertThat(exists("projects/analytics")).isFalse();
    eventually(() ->
        assertHas(named(admin.get("/projects"), "analytics"), "{'declared':false,'unitSets':3}"));
    assertThat(named(admin.get("/projects"), "analytics").path("message").asText())
        .contains("Pod Security level is unknown");
  }

  @Test
  void showsTheLoadOfTheSetsThatTheUserMayView() {
    String path =
        "/load?unitSets=local/shop/orders,local/shop/billing,local/analytics/warehouse,local/shop/none,none/a/b";

    assertThat(viewer.get(path).each("name")).containsExactly("orders", "billing");
    eventually(() ->
        assertHas(
            named(viewer.get(path), "orders"),
            "{'connections':{'unit':'orders-1','used':2.0,'limit':200.0},'memory':{'limit':1073741824.0},'storage':{'request':21474836480.0}}"));
    eventually(() ->
        assertHas(
            named(viewer.get(path), "billing"),
            "{'pending':false,'cpu':null,'connections':null,'storage':null}"));
    assertThat(viewer.get("/load?unitSets=orders").invalidField()).isEqualTo("unitSets");
  }
}
