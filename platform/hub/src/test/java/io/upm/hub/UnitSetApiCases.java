package io.upm.hub;

import static io.upm.hub.ApiProbe.CLUSTER;
import static io.upm.hub.ApiProbe.ORDERS;
import static io.upm.hub.ApiProbe.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import io.upm.link.GatewayRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One UnitSet: its status, timeline, parameters, logs and metrics, and changing it. */
abstract class UnitSetApiCases extends OnRecordedHub {
  UnitSetApiCases(RecordedHub hub) {
    super(hub);
  }

  @Test
  void showsTheStatus() {
    JsonNode orders = viewer.get(ORDERS).ok();

    assertHas(
        orders,
        "{'writable':'yes','permissions':['view'],'managedBy':null,'spec':{'version':'17.10'},'status':{'concerns':[]}}");
    assertThat(orders.path("row")).isEqualTo(named(viewer.get("/unitsets"), "orders"));
    assertThat(each(orders.at("/status/units"), "role"))
        .containsExactly("Standby", "Primary", "Standby");
    assertHas(
        orders.at("/status/services/0"), "{'name':'orders-readwrite','endpoints':['orders-1']}");
    assertHas(
        viewer.get(SHOP + "/unitsets/archive").ok(),
        "{'writable':'no','row':{'health':'stopped'}}");
    // Its standby is unschedulable, and its primary doesn't wait for that.
    assertHas(viewer.get(SHOP + "/unitsets/reports").ok(), "{'writable':'yes'}");
    viewer.get(SHOP + "/unitsets/missing").problem(Reason.NOT_FOUND);
  }

  @Test
  void readsEveryPartOfEveryRecordedSet() {
    for (JsonNode row : admin.get("/unitsets").items()) {
      String set =
          "%s/projects/%s/unitsets/%s"
              .formatted(CLUSTER, row.path("project").asText(), row.path("name").asText());
      assertThat(admin.get(set).ok().path("row")).isEqualTo(row);
      Stream.of(
              "operations",
              "events",
              "parameters",
              "connection",
              "databases",
              "database-users",
              "backups",
              "backup-schedules")
          .parallel()
          .forEach(part -> admin.get(set + "/" + part).ok());
    }
  }

  @Test
  void servesTheManifestAsYaml() {
    Answer yaml = viewer.withHeader("Accept", "application/yaml").get(ORDERS);

    assertThat(yaml.text())
        .startsWith("apiVersion:")
        .contains("max_connections: '200'")
        .doesNotContain("status:", "managedFields", "uid");
  }

  @Test
  void createsADatabaseFromInputAsPeopleTypeIt() {
    Answer change =
        owner.post(
            SHOP + "/unitsets",
            json(
                """
                {'name':' Blog ','engine':'PostgreSQL','version':'v17.10','mode':'RPL_SYNC','storageSize':'20 GB','memory':'2g',
                 'storageClass':'growing','parameters':{' work_mem ':' 8MB '},'antiAffinity':'Hard','serviceType':'nodeport',
                 'nodeSelector':{'disk':'ssd'},'backup':{'store':'S3','verify':'yes'},'database':'posts','spec':{'pause':true}}\
                """));

    assertHas(
        created("unitsets", change).path("spec"),
        """
        {'type':'postgresql','version':'17.10','units':2,'storageSize':'20Gi','storageClassName':'growing','pause':true,
         'resources':{'requests':{'cpu':'100m','memory':'2Gi'},'limits':{'memory':'2Gi'}},'parameters':{'work_mem':'8MB'},
         'podAntiAffinityPreset':'hard','nodeSelector':{'disk':'ssd'},'backup':{'store':'s3','verify':true},
         'topology':{'mode':'rpl_sync','service':{'type':'NodePort'}}}\
        """);
    assertHas(
        stored("shop/databases/blog-posts").path("spec"),
        "{'unitSet':'blog','name':'posts','owner':'posts'}");
    assertThat(change.json().path("warnings")).isEmpty();
    eventually(() -> assertHas(named(viewer.get("/unitsets"), "blog"), "{'health':'changing'}"));
  }

  @Test
  void previewsACreation() {
    JsonNode preview =
        owner
            .post(
                SHOP + "/unitsets?dryRun",
                json("{'name':'cache','engine':'redis','storageClass':'fats'}"))
            .ok();

    assertHas(
        preview,
        "{'state':'planned','command':'upm create redis cache --units 1 --storage-size 10Gi --storage-class fats -n shop'}");
    assertThat(preview.path("manifest").asText()).contains("kind: UnitSet", "name: cache");
    assertHas(preview.at("/plan/0/units/0"), "{'name':'cache-0','fate':'MADE'}");
    assertThat(preview.at("/warnings/0").asText()).contains("no storage class fats");
  }

  @Test
  void offersAndCreatesTheEditionsOfAnEngineFromRelease040() {
    String editions =
        "[{'name':'fork','displayName':'Fork','defaultVersion':'8.1.1','series':['8.x']}]";
    String annotation = "{'metadata':{'annotations':{'upm.syntropycloud.io/editions':%s}}}";
    String request = json("{'name':'cache','engine':'redis','edition':'%s'}");
    patch("engines/redis-0.2.0", annotation.formatted(TextNode.valueOf(json(editions))));
    try {
      eventually(() ->
          assertThat(viewer.get(CLUSTER + "/engines/redis").ok().path("editions"))
              .isEqualTo(tree(editions)));

      JsonNode preview = owner.post(SHOP + "/unitsets?dryRun", request.formatted(" Fork ")).ok();

      assertThat(preview.path("manifest").asText())
          .contains("edition: fork")
          .doesNotContain("version:");
      assertThat(preview.path("command").asText()).contains("--edition fork");
      assertThat(owner.post(SHOP + "/unitsets?dryRun", request.formatted("frok")).json().toString())
          .contains("frok", "community, fork");
    } finally {
      patch("engines/redis-0.2.0", annotation.formatted("null"));
    }
  }

  @Test
  void listsShowsAndDeletesASetThatIsTooDeep() {
    patch(
        "shop/unitsets/archive",
        "{'spec':{'units':7,'parameters':%s1%s}}"
            .formatted("{'a':".repeat(1100), "}".repeat(1100)));

    eventually(() -> assertHas(named(viewer.get("/unitsets"), "archive"), "{'units':7}"));
    assertThat(owner.get(SHOP + "/unitsets/archive").ok().toString())
        .contains("UnitSet shop/archive can't be read");
    owner.delete(SHOP + "/unitsets/archive?confirm=archive").ok();
    eventually(() -> assertThat(viewer.get("/unitsets").each("name")).doesNotContain("archive"));
  }

  @Test
  void marksAPreviewWhosePlanHasFailed() {
    String patch = json("{'spec':{'parameters':{'application_name':'%s'}}}");

    JsonNode failed =
        owner.patch(ORDERS + "?dryRun", patch.formatted(RecordedCluster.UNPLANNABLE)).ok();

    assertHas(failed, "{'planFailed':true}");
    assertThat(failed.at("/plan/0/notes").toString()).contains("not known which Pods");
    assertThat(failed.path("warnings").toString()).contains("needs more memory");
    assertThat(owner.patch(ORDERS + "?dryRun", patch.formatted("shop")).ok().has("planFailed"))
        .isFalse();
  }

  @Test
  void plansAndChangesTheSpec() {
    String patch = json("{'spec':{'units':4}}");

    JsonNode plan = owner.post(ORDERS + "/plan", patch).ok().at("/plan/0");
    assertHas(plan, "{'verb':'CHANGE','fields':[{'path':'spec.units','before':'3','after':'4'}]}");
    assertHas(one(plan.path("units"), "name", "orders-3"), "{'fate':'MADE'}");
    assertHas(stored("shop/unitsets/orders"), "{'spec':{'units':3}}");

    assertHas(owner.patch(ORDERS, patch).ok(), "{'state':'started'}");
    assertHas(stored("shop/unitsets/orders"), "{'spec':{'units':4}}");
    assertHas(
        viewer.get(ORDERS + "/events").items().getFirst(),
        "{'kind':'change','user':'olivia','title':'unitset.change'}");
    assertHas(
        admin.get("/audit").items().getFirst(),
        """
        {'user':'olivia','project':'shop','object':'orders','outcome':'started',
         'diff':'change UnitSet orders\\n- spec.units: 3\\n+ spec.units: 4'}\
        """);
  }

  @Test
  void deletesASetAndKeepsItsVolumes() {
    assertHas(
        owner.delete(SHOP + "/unitsets/sessions?confirm=sessions").ok(), "{'mayLoseData':false}");

    assertThat(exists("shop/unitsets/sessions")).isFalse();
    assertThat(exists("shop/persistentvolumeclaims/sessions-0-data")).isTrue();
    eventually(() -> assertThat(viewer.get("/unitsets").each("name")).doesNotContain("sessions"));
    assertThat(
            owner
                .post(SHOP + "/unitsets?dryRun", json("{'name':'sessions','engine':'redis'}"))
                .ok()
                .at("/warnings/0")
                .asText())
        .contains("existing data", "sessions-0-data");
  }

  @Test
  void deletesASetWithItsVolumes() {
    assertHas(
        owner.delete(SHOP + "/unitsets/archive?deleteVolumes&confirm=archive").ok(),
        "{'mayLoseData':true}");

    assertThat(
            Stream.of(
                "unitsets/archive",
                "persistentvolumeclaims/archive-0-data",
                "secrets/archive-secret"))
        .noneMatch(object -> exists("shop/" + object));
    assertThat(exists("shop/persistentvolumeclaims/sessions-0-data")).isTrue();
  }

  @Test
  void mergesTheTimeline() {
    JsonNode events = viewer.get(ORDERS + "/events").ok().path("items");

    assertThat(each(events, "kind")).contains("event", "failover", "operation", "backup");
    assertThat(each(events, "time").stream().map(Instant::parse).toList().reversed()).isSorted();
    assertThat(each(events, "object")).allMatch(object -> object.contains(" orders"));
    JsonNode switchover = one(events, "kind", "failover");
    assertHas(
        switchover,
        "{'title':'switchover from orders-0 to orders-1','severity':'info','millis':18449}");
    assertThat(each(switchover.path("phases"), "name")).contains("promote");
    assertHas(one(events, "title", "rebuild-indexes"), "{'severity':'warning'}");
  }

  @Test
  void takesAParameterThatIsAsLongAsInAManifest() {
    String script = "SELECT 1;".repeat(11_000);

    owner.patch(ORDERS + "/parameters", json("{'parameters':{'init_sql':'" + script + "'}}")).ok();

    assertThat(stored("shop/unitsets/orders").at("/spec/parameters/init_sql").asText())
        .isEqualTo(script);
  }

  @Test
  void showsAndChangesParameters() {
    Answer before = viewer.get(ORDERS + "/parameters");
    assertHas(
        named(before, "max_connections"),
        "{'desired':'200','effective':'200','pendingRestart':[],'definition':{'impact':'restart'}}");
    assertHas(named(before, "work_mem"), "{'desired':null}");

    JsonNode change =
        owner
            .patch(
                ORDERS + "/parameters",
                json("{'parameters':{'max_connections':null,' work_mem':' 8MB '}}"))
            .ok();

    assertThat(stored("shop/unitsets/orders").at("/spec/parameters"))
        .isEqualTo(tree("{'work_mem':'8MB'}"));
    assertThat(change.at("/warnings/0").asText()).contains("after a restart: max_connections");
  }

  @Test
  void aSwitchoverIsAChangeUntilItTakesTooLong() {
    String intent =
        "{'status':{'ready':false,'intent':{'kind':'switchover','target':'orders-0','epoch':9,'began':'%s','deadline':'%s'},'topology':{'orders-0':{'problem':'there is no primary'}}}}";
    Instant later = Instant.now().plusSeconds(3600).truncatedTo(ChronoUnit.SECONDS);

    patch("shop/postgresreplications/orders/status", intent.formatted(later, later));
    JsonNode during = viewer.get(ORDERS).ok();
    assertHas(during.path("row"), "{'health':'changing'}");
    assertThat(each(during.at("/status/concerns"), "reason"))
        .containsExactly("orders-0 is the primary");

    patch(
        "shop/postgresreplications/orders/status",
        intent.formatted(later.minusSeconds(3660), later));
    assertThat(each(viewer.get(ORDERS).ok().at("/status/concerns"), "message"))
        .contains("there is no primary");
  }

  @Test
  void anUnreachablePrimaryIsNotCalledWritableWhileOtherStatusesLag() {
    patch(
        "shop/postgresreplications/orders/status",
        "{'status':{'ready':false,'topology':{'orders-1':{'ready':false,'status':'Unknown'}}}}");

    assertHas(viewer.get(ORDERS).ok(), "{'writable':'unknown'}");
  }

  @Test
  void showsWhichUnitsWaitForARestart() {
    patch(
        "shop/units/orders-2/status",
        "{'status':{'configSyncStatus':{'pendingRestart':['max_connections'],'effective':{'max_connections':'100'}}}}");

    assertHas(
        named(viewer.get(ORDERS + "/parameters"), "max_connections"),
        "{'desired':'200','effective':'100','pendingRestart':['orders-2']}");
  }

  @Test
  void readsLogs() {
    String logs = ORDERS + "/units/orders-1/logs";
    List<JsonNode> lines = developer.get(logs + "?tail=5").items();

    assertThat(lines).hasSize(5);
    assertThat(lines.getLast().path("text").asText())
        .contains("<img src=x onerror=alert(1)> & <b>bold</b>");
    assertThat(developer.get(logs + "?since=" + lines.get(3).path("time").asText()).items())
        .containsExactly(lines.getLast());
    assertThat(viewer.get(logs + "?source=Agent").each("source"))
        .isNotEmpty()
        .containsOnly("agent");
    assertProblem(viewer.get(logs + "?previous"), Reason.CONFLICT, "no such log");
    assertProblem(
        viewer.get(SHOP + "/unitsets/billing/units/billing-0/logs"),
        Reason.CONFLICT,
        "waiting to start");
    viewer.get(ORDERS + "/units/orders-9/logs").problem(Reason.NOT_FOUND);
  }

  @Test
  void followsALog() {
    try (var log = developer.open(ORDERS + "/units/orders-1/logs?follow&tail=1")) {
      assertThat(log.header("Content-Type")).startsWith("application/x-ndjson");
      eventually(() -> assertThat(log.lines()).anyMatch(line -> line.contains("followed line 1")));
      log.lines().forEach(line -> ContractCheck.validate("LogLine", ContractCheck.parse(line)));
    }
  }

  @Test
  void aFailedSampleDoesNotHideTheFirstMetrics() {
    String metrics = SHOP + "/unitsets/archive/units/archive-0/metrics";
    assertThat(viewer.get(metrics).ok().path("series")).isEmpty();
    var scrapes = new AtomicInteger();
    cluster.beforeEachRequest(request -> {
      if (request.kind() == GatewayRequest.Kind.METRICS && request.path().endsWith("archive-0")) {
        scrapes.incrementAndGet();
      }
    });

    viewer.get(metrics).ok();

    assertThat(scrapes).hasPositiveValue();
  }

  @Test
  void readsMetrics() {
    JsonNode metrics = viewer.get(ORDERS + "/units/orders-1/metrics?range=24H").ok();

    JsonNode up = one(metrics.path("series"), "name", "upm_engine_up").path("values");
    assertThat(up).hasSameSizeAs(metrics.path("timestamps")).anyMatch(value -> value.asInt() == 1);
    assertThat(metrics.path("message").asText()).contains("no Prometheus");
    assertThat(
            viewer
                .get(SHOP + "/unitsets/billing/units/billing-0/metrics")
                .ok()
                .path("message")
                .asText())
        .contains("can't be read");
    viewer.get(ORDERS + "/units/orders-9/metrics").problem(Reason.NOT_FOUND);
  }
}
