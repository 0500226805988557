package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.fleet.UserCluster;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import io.upm.hub.recorded.RecordedStandbys;
import io.upm.operations.backup.SetDefinition;
import io.upm.spi.action.BackupDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Makes each change through the hub, and again with the command that the hub shows for it. Both
 * must have the same refusals, warnings, risks and writes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SameWritesIT extends OnRecordedHub {
  private static final String SWITCHOVER =
      "switchover orders -n shop --to-namespace sandbox --wait=false";
  private static final String CHECK =
      ApiProbe.ORDERS + "/switchover-check?peerCluster=local&peerProject=sandbox";
  private static final String LEDGER =
      "{'name':'ledger','store':'s3','from':'lost/ledger','units':2}";
  private static final String DEFINITION_OF_0_3 =
      json(
          "{'name':'ledger','spec':{'serviceAccountName':'chosen','storageSize':'1Gi','topology':{'mode':'rpl_sync','service':{'type':'LoadBalancer'}}}}");

  private final CliUser tool;

  SameWritesIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(RecordedHub.start(RecordedCluster.open(), folder));
    tool =
        new CliUser(folder.resolve("home"), Map.of("KUBECONFIG", cluster.kubeconfig().toString()));
  }

  @BeforeEach
  void needsTheTool() {
    CliUser.assumeBuilt();
  }

  @AfterAll
  void stop() throws IOException {
    try (cluster) {
      hub.close();
    }
  }

  @Test
  void create() {
    assertSameWrites(
        () -> {},
        () ->
            owner.post(
                ApiProbe.SHOP + "/unitsets",
                json(
                    "{'name':'blog','engine':'postgresql','mode':'rpl_sync','cpu':'2','storageClass':'missing','database':'My_Blog','parameters':{'work_mem':'8MB'}}")));
  }

  @Test
  void parameters() {
    assertThat(
            assertSameWrites(
                () -> {},
                () ->
                    owner.patch(
                        ApiProbe.ORDERS + "/parameters",
                        json("{'parameters':{'max_connections':'222'}}"))))
        .contains("only after a restart: max_connections");
  }

  @Test
  void backup() {
    assertSameWrites(
        () -> {}, () -> owner.post(ApiProbe.ORDERS + "/backups", json("{'verify':true}")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'stop'",
        "'hibernate'",
        "'pause'",
        "'restart','parameters':{'unit':'orders-1'}",
        "'switchover','parameters':{'to':'orders-2'}",
        "'fence','parameters':{'unit':'orders-2'}",
        "'rebuild','parameters':{'unit':'orders-2'}",
        "'scale','parameters':{'units':2}",
        "'resize','parameters':{'memory':'2Gi'}",
        "'upgrade','parameters':{'version':'17.11'}"
      })
  void operation(String request) {
    assertSameWrites(() -> {}, () -> operate(request));
  }

  @Test
  void start() {
    assertSameWrites(
        () -> {
          patch("shop/units/orders-0", "{'spec':{'startup':false}}");
          patch("shop/unitsets/orders", "{'spec':{'hibernate':true}}");
        },
        () -> operate("'start'"));
  }

  private HubTestClient.Answer operate(String request) {
    return owner.post(
        ApiProbe.ORDERS
            + "/operations?confirm="
            + (request.contains("rebuild") ? "orders-2" : "orders"),
        json("{'operation':%s}".formatted(request)));
  }

  @Test
  void stopAndStartOfOneUnitMayBeRepeated() {
    cluster.reset();
    operate("'stop','parameters':{'unit':'orders-2'}").ok();
    operate("'stop','parameters':{'unit':'orders-2'}").ok();
    operate("'start','parameters':{'unit':'orders-0'}").ok();
    operate("'start','parameters':{'unit':'orders-2'}").ok();
    assertProblem(operate("'start'"), Reason.CONFLICT, "No unit is stopped");

    JsonNode status = stored("shop/units/orders-2").path("status");
    patch(
        "shop/units/orders-2/status",
        "{'status':{'dataClaim':'lost','conditions':[{'type':'Ready','status':'False','reason':'%s','message':'','lastTransitionTime':'2026-01-01T00:00:00Z'}]}}"
            .formatted(Reasons.DATA_LOST));
    try {
      operate("'start','parameters':{'unit':'orders-2'}").ok();
    } finally {
      server
          .patch(pathOf("shop/units/orders-2/status"), "{\"status\":%s}".formatted(status))
          .orThrow();
    }
  }

  @Test
  void delete() {
    assertSameWrites(
        this::skipTheFlushOfOrders,
        () -> owner.delete(ApiProbe.ORDERS + "?deleteVolumes=true&confirm=orders"),
        "--yes");
  }

  /** No agent would answer it. */
  private void skipTheFlushOfOrders() {
    patch("shop/unitsets/orders", "{'metadata':{'annotations':{'upm.io/allow-data-loss':'true'}}}");
  }

  @Test
  void aReplacementKeepsItsNewestPolicies() throws IOException {
    String policies =
        "'networkPolicy':{},'deletionProtection':true,'finalBackup':true,'backup':{'store':'s3','keepFor':'90d','verify':true}";
    withBucket(
        List.of(
            DEFINITION_OF_0_3,
            ledgerCreatedAt("2026-01-01T00:00:00Z", "'secret':{'name':'own'}," + policies)),
        useBucket -> {
          assertThat(assertSameWrites(useBucket, this::restoreLedger))
              .contains("Repeat any later changes", "doesn't take: secret")
              .containsPattern("20260222T020000Z-ledger-0 is not authenticated.* policies: .*90d");
          assertHas(stored("shop/unitsets/ledger").path("spec"), "{" + policies + "}");
          assertHas(
              stored("shop/unitsets/ledger").at("/metadata/annotations"),
              "{'upm.io/inherited-defaults':'None'}");
          assertThat(owner.get(ApiProbe.SHOP + "/backup-stores/s3/content").each("path"))
              .containsExactly("lost/ledger");
          assertThat(developer.get(ApiProbe.SHOP + "/backup-stores/s3/content").status())
              .isEqualTo(403);

          cluster.reset();
          useBucket.run();
          CliUser.Result earlier =
              tool.run(
                  "restore ledger --from lost/ledger -n shop --store s3 --wait=false --continue-backups=false --backup 20260122T020000Z-ledger-0");
          earlier.ok();
          assertHas(
              stored("shop/unitsets/ledger").path("spec"),
              "{'serviceAccountName':'chosen','networkPolicy':{},'backup':null,'finalBackup':null}");
          patch("shop/unitsets/ledger", earlier.err().replaceFirst("(?s).* -p '([^']*)'.*", "$1"));
          assertHas(stored("shop/unitsets/ledger").path("spec"), "{" + policies + "}");
        });
  }

  @Test
  void onlyTheReplacementOfASetWithBackupsIsBackedUpByDefault() throws IOException {
    String restore = "restore %s --from lost/ledger -n shop --store s3 --wait=false";
    withBucket(
        List.of(ledgerCreatedAt("2026-01-01T00:00:00Z", "'backup':{'store':'old'}")),
        useBucket -> {
          cluster.reset();
          useBucket.run();
          tool.run(restore.formatted("ledger")).ok();
          tool.run(restore.formatted("copy")).ok();
          assertHas(stored("shop/unitsets/ledger").path("spec"), "{'backup':{'store':'s3'}}");
          assertHas(stored("shop/unitsets/copy").path("spec"), "{'backup':null}");
        });
    withBucket(
        List.of(ledgerCreatedAt("2026-01-01T00:00:00Z", "'networkPolicy':{}")),
        useBucket -> {
          cluster.reset();
          useBucket.run();
          assertThat(tool.run(restore.formatted("ledger")).err()).contains("no scheduled backups");
          assertHas(stored("shop/unitsets/ledger").path("spec"), "{'backup':null}");
        });
  }

  @Test
  void aReplacementIgnoresThePoliciesOfARecreatedSet() throws IOException {
    withBucket(
        List.of(
            DEFINITION_OF_0_3,
            ledgerCreatedAt(
                "2026-01-01T00:00:00Z",
                "'networkPolicy':{},'backup':{'store':'s3','keepFor':'90d'}"),
            ledgerCreatedAt("2026-03-01T00:00:00Z", "'backup':{'store':'s3'}")),
        useBucket -> {
          cluster.reset();
          useBucket.run();
          tool.run(
                  "restore ledger --from lost/ledger -n shop --store s3 --wait=false --backup 20260122T020000Z-ledger-0")
              .ok();
          assertHas(
              stored("shop/unitsets/ledger").path("spec"),
              "{'networkPolicy':{},'backup':{'keepFor':'90d'}}");
        });
  }

  private static String ledgerCreatedAt(String time, String policies) {
    JsonNode set =
        tree(
            "{'metadata':{'name':'ledger','creationTimestamp':'%s'},'spec':{'type':'postgresql','units':1,'storageSize':'1Gi',%s}}"
                .formatted(time, policies));
    return SetDefinition.of(UserCluster.convert(set, UnitSet.class), List.of()).storedForm();
  }

  @Test
  void aReplacementKeepsAUserThatWasCreatedAfterItsPlan() throws IOException {
    String user = "{'kind':'DatabaseUser','name':'clerk','spec':{}}";
    withBucket(
        List.of(json("{'name':'ledger','spec':{},'declared':[%1$s,%1$s]}".formatted(user))),
        useBucket -> {
          cluster.reset();
          useBucket.run();
          assertThat(
                  tool.run("restore ledger --from lost/ledger -n shop --store s3 --wait=false")
                      .ok())
              .contains("kept the existing DatabaseUser clerk");
        });
  }

  @Test
  void theListOfABucketNamesASetWithOnlyDamagedManifests() throws IOException {
    withObjects(
        Map.of("lost/ledger/20260122T020000Z-ledger-0/manifest.json", "{"),
        useBucket -> {
          cluster.reset();
          useBucket.run();
          assertThat(
                  owner
                      .get(ApiProbe.SHOP + "/backup-stores/s3/content")
                      .ok()
                      .at("/warnings/0")
                      .asText())
              .contains("lost/ledger", "damaged");
        });
  }

  @Test
  void retryOfAFailedReplacementReplaysTheArchivedLogs() {
    cluster.reset();
    skipTheFlushOfOrders();
    owner.delete(ApiProbe.ORDERS + "?deleteVolumes=true&confirm=orders").ok();
    eventually(
        () -> assertThat(server.get(pathOf("shop/unitsets/orders")).status()).isEqualTo(404));
    server.apply(
        pathOf("shop/unitsets/orders"),
        "{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, metadata: {name: orders}, spec: {type: postgresql, version: '17.10', units: 1, storageSize: 1Gi, restoreFrom: {backup: orders-before-migration}}}");
    addFailedRestore("orders-0", tree("{}"));

    owner.post(ApiProbe.SHOP + "/restores", json("{'name':'orders','from':'orders'}")).ok();

    assertHas(
        stored("shop/unitsets/orders").at("/spec/restoreFrom"),
        "{'parameters':{'until':'latest'}}");
    server.delete(pathOf("shop/unitsets/orders")).orThrow();
  }

  @Test
  void aReplacementFromOldBackupsSaysWhatItCannotKnowOrTrust() throws IOException {
    withBucket(
        Collections.nCopies(4, DEFINITION_OF_0_3),
        useBucket -> {
          assertThat(assertSameWrites(useBucket, this::restoreLedger))
              .contains(
                  "has no networkPolicy",
                  "not authenticated",
                  "serviceAccountName: \"chosen\"",
                  "reachable from outside");
          assertHas(stored("shop/unitsets/ledger"), "{'spec':{'backup':{'keepFor':'91d'}}}");
        });
  }

  @Test
  void aPlainBackupInAnEncryptingStoreIsARisk() throws IOException {
    withBucket(
        List.of(DEFINITION_OF_0_3),
        useBucket -> {
          Runnable setup =
              () -> {
                useBucket.run();
                addSecret(
                    "shop",
                    "keys",
                    "accessKey: a, secretKey: b, encryptionKey: '%s='".formatted("A".repeat(43)));
                patch(
                    "shop/backupstores/s3",
                    "{'spec':{'encryption':'AES256','secretRef':{'name':'keys'}}}");
              };
          assertThat(assertSameWrites(setup, this::restoreLedger))
              .containsPattern("Risk: Backup .* is not encrypted")
              .containsPattern("Risk: The manifest .* serviceAccountName");
        });
  }

  @Test
  void retryOfAFailedRestore() throws IOException {
    withBucket(
        List.of(DEFINITION_OF_0_3),
        useBucket -> {
          assertSameWrites(
              () -> {
                useBucket.run();
                JsonNode parameters =
                    created("unitsets", restoreLedger()).at("/spec/restoreFrom/parameters");
                addFailedRestore("ledger-0", parameters);
              },
              this::restoreLedger);
          assertThat(exists("shop/grpccalls/failed")).isFalse();
          assertProblem(restoreLedger(), Reason.CONFLICT, "never overwrites data");

          addFailedRestore(
              "ledger-0", stored("shop/unitsets/ledger").at("/spec/restoreFrom/parameters"));
          CliUser.Result retry = tool.run("restore ledger -n shop --store s3 --wait=false");
          retry.ok();
          assertThat(retry.err())
              .as("The failed set is not the original.")
              .contains("It gets what the bucket has");
        });
  }

  private void addFailedRestore(String unit, JsonNode parameters) {
    server.apply(
        pathOf("shop/grpccalls/failed"),
        "{apiVersion: upm.syntropycloud.io/v1alpha1, kind: GrpcCall, metadata: {name: failed, labels: {%1$s: %2$s}}, spec: {targetUnit: %2$s, type: postgresql, action: restore, parameters: %3$s}}"
            .formatted(Names.LABEL_RESTORES, unit, parameters));
    patch("shop/grpccalls/failed/status", "{'status':{'phase':'Failed'}}");
  }

  private HubTestClient.Answer restoreLedger() {
    return owner.post(ApiProbe.SHOP + "/restores", json(LEDGER));
  }

  @Test
  void theToolNeedsYesForWhatTheHubRefuses() {
    cluster.reset();
    assertWarns(operate("'resume'").problem(Reason.CONFLICT), "resume orders -n shop");
    assertNeedsYes(
        operate("'promote','parameters':{'to':'orders-2'}").problem(Reason.CONFLICT),
        "promote orders --to orders-2 -n shop --wait=false");
    patch("shop/unitsets/orders?fieldManager=argocd-controller", "{'spec':{'minReadySeconds':7}}");
    assertNeedsYes(operate("'pause'").problem(Reason.MANAGED_EXTERNALLY), "pause orders -n shop");
    assertHas(stored("shop/unitsets/orders"), "{'spec':{'pause':true}}");
  }

  private void assertNeedsYes(String refusal, String command) {
    assertUnchanged(() -> tool.run(command).failure(2));
    assertWarns(refusal, command + " --yes");
  }

  private void assertWarns(String refusal, String command) {
    CliUser.Result result = tool.run(command);
    result.ok();
    assertThat(result.err())
        .contains("Warning: " + refusal.replaceFirst(".* for orders now: ", ""));
  }

  @Test
  void bothRefuseWhatNobodyMayDo() {
    cluster.reset();
    patch("shop/unitsets/orders", "{'spec':{'deletionProtection':true}}");
    assertUnchanged(() ->
        assertThat(tool.run("delete orders -n shop --yes").failure(1))
            .contains(
                owner.delete(ApiProbe.ORDERS + "?confirm=orders").problem(Reason.CONFLICT)
                    + " To turn it off, run: "));
  }

  @Test
  void switchoverToAStandby() {
    addStandby();
    List<JsonNode> changes =
        List.of(
            admin
                .post(
                    ApiProbe.ORDERS + "/switchover?confirm=orders",
                    json("{'role':'standby','peerCluster':'local','peerProject':'sandbox'}"))
                .ok(),
            admin
                .post(
                    ApiProbe.ORDERS.replace("shop", "sandbox") + "/switchover?confirm=orders",
                    json("{'role':'source','peerCluster':'local','peerProject':'shop'}"))
                .ok());
    List<String> afterHub = objects();

    addStandby();
    String printed = switchOver(SWITCHOVER);

    assertThat(objects()).isEqualTo(afterHub).noneMatch(object -> object.contains("abandoned"));
    assertHas(stored("sandbox/unitsets/orders"), "{'spec':{'standbyOf':null}}");
    assertThat(printed).contains("unlogged", "orders-reader-password");
    assertSameNotes(printed, changes);
  }

  @Test
  void refusalsOfASwitchoverToAStandby() {
    addStandby();
    patch(
        "sandbox/backupstores/west",
        "{'spec':{'encryption':'AES256','secretRef':{'name':'keys'}}}");
    addSecret("sandbox", "keys", "encryptionKey: two");
    String key = admin.get(CHECK).problem(Reason.CONFLICT);
    patch("sandbox/unitsets/orders", "{'spec':{'pause':true}}");
    String paused = admin.get(CHECK).problem(Reason.CONFLICT);
    patch("shop/unitsets/orders?fieldManager=argocd-controller", "{'spec':{'minReadySeconds':7}}");
    String managed = admin.get(CHECK).problem(Reason.MANAGED_EXTERNALLY);

    assertUnchanged(() -> tool.run(SWITCHOVER).failure(2));
    assertThat(switchOver(SWITCHOVER + " --yes"))
        .contains(key, "encryption key", paused, "paused", managed);
    assertThat(managed)
        .contains(
            "remove spec.standbyOf from local/sandbox/orders", RecordedStandbys.STANDBY_FOLDER);
  }

  /** Returns the messages, with the hub's names for the sets. */
  private String switchOver(String command) {
    CliUser.Result result = tool.run(command);
    result.ok();
    return result.err().replaceAll("(\\w+/orders) \\(the \\w+\\)", "local/$1");
  }

  private void addStandby() {
    cluster.reset();
    patch(
        "shop/unitsets/orders",
        "{'spec':{'standbyOf':{'source':'s3://backups/other/shop/orders','address':'abandoned','delay':'1h'}}}");
    var standbys = new RecordedStandbys(server);
    standbys.addStore();
    standbys.addStandby();
    addSecret("sandbox", "orders-reader-password", "password: previous");
    ObjectNode reader = stored("shop/databaseusers/orders-reader").deepCopy();
    reader.remove("status");
    reader.putObject("metadata").put("name", "orders-reader");
    server.apply(pathOf("sandbox/databaseusers/orders-reader"), reader.toString());
  }

  @Test
  void stopsReadingABucketThatKeepsPaging() throws IOException {
    var pages = new AtomicInteger();
    HttpServer bucket =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> {
              String page =
                  "<ListBucketResult>%s<NextContinuationToken>%s</NextContinuationToken></ListBucketResult>"
                      .formatted(
                          "<CommonPrefixes><Prefix>A</Prefix></CommonPrefixes>".repeat(20_000),
                          pages.incrementAndGet() < 60 ? "more" : "");
              try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
              }
            });
    bucket.start();
    try {
      patch(
          "shop/backupstores/s3",
          "{'spec':{'prefix':null,'endpoint':'http://127.0.0.1:%d'}}"
              .formatted(bucket.getAddress().getPort()));
      assertProblem(
          owner.get(ApiProbe.SHOP + "/backup-stores/s3/content"),
          Reason.CONFLICT,
          "more than 32 MiB");
    } finally {
      bucket.stop(0);
    }
  }

  /**
   * Serves a monthly backup for each definition. The test gets the step that points a store at it.
   */
  private void withBucket(List<String> definitions, Consumer<Runnable> test) throws IOException {
    var manifests = new TreeMap<String, String>();
    for (String definition : definitions) {
      int month = manifests.size() + 1;
      ObjectNode manifest =
          tree("{'engine':'postgresql','version':'17.10','method':'physical-backup','ended':'2026-%02d-22T02:01:00Z'}"
                  .formatted(month))
              .deepCopy();
      manifest.putObject("position").put(BackupDescriptor.DEFINITION, definition);
      manifests.put(
          "lost/ledger/2026%02d22T020000Z-ledger-0/manifest.json".formatted(month),
          manifest.toString());
    }
    withObjects(manifests, test);
  }

  private void withObjects(Map<String, String> manifests, Consumer<Runnable> test)
      throws IOException {
    HttpServer bucket =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> serve(manifests, exchange));
    bucket.start();
    try {
      test.accept(() ->
          patch(
              "shop/backupstores/s3",
              "{'spec':{'prefix':null,'endpoint':'http://127.0.0.1:%d'}}"
                  .formatted(bucket.getAddress().getPort())));
    } finally {
      bucket.stop(0);
    }
  }

  private static void serve(Map<String, String> objects, HttpExchange exchange) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    String body =
        objects.getOrDefault(exchange.getRequestURI().getPath().replaceFirst("/[^/]*/", ""), "");
    if (query != null) {
      String prefix = query.replaceFirst(".*prefix=([^&]*).*", "$1");
      body =
          objects.keySet().stream()
              .filter(key -> key.startsWith(prefix))
              .map(key -> key.substring(0, key.indexOf('/', prefix.length()) + 1))
              .filter(folder -> !folder.isEmpty())
              .distinct()
              .map("<CommonPrefixes><Prefix>%s</Prefix></CommonPrefixes>"::formatted)
              .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"));
    }
    try (exchange) {
      exchange.sendResponseHeaders(body.isEmpty() ? 404 : 200, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** The tool shows what a deletion removes and keeps as two lists. */
  private static void assertSameNotes(String printed, List<JsonNode> changes) {
    var expected = new HashSet<String>();
    for (JsonNode change : changes) {
      change
          .path("warnings")
          .forEach(one ->
              expected.add(
                  ("Warning: " + one.asText()).replaceFirst("^Warning: (Deleted|Kept):", " ")));
      change.path("risks").forEach(one -> expected.add("Risk: " + one.path("message").asText()));
    }
    // Only the tool advises its own options.
    assertThat(
            printed
                .lines()
                .filter(line -> line.matches("(Warning:|Risk:| ) .*"))
                .map(line ->
                    line.replaceFirst(" For a rehearsal .* --continue-backups=false\\.$", "")))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  /** Returns what the tool has printed. */
  private String assertSameWrites(
      Runnable setup, Supplier<HubTestClient.Answer> request, Object... options) {

    cluster.reset();
    setup.run();
    List<String> before = objects();
    HubTestClient.Answer answer = request.get();
    assertThat(answer.status()).as(answer.text()).isIn(200, 202);
    List<String> afterHub = objects();

    cluster.reset();
    setup.run();
    assertThat(objects()).isEqualTo(before).isNotEqualTo(afterHub);
    String command = answer.json().path("command").asText().replaceFirst("^upm ", "");
    CliUser.Result result =
        tool.run(command + (answer.status() == 202 ? " --wait=false" : ""), options);
    String printed = result.ok() + result.err();
    assertThat(objects()).containsExactlyElementsOf(afterHub);
    assertSameNotes(printed, List.of(answer.json()));
    return printed;
  }

  /**
   * Some names and a restart have the time of their request, and a recreated PVC has another
   * volume.
   */
  private List<String> objects() {
    return Stream.of(
            "unitsets",
            "units",
            "databases",
            "databaseusers",
            "postgresreplications",
            "grpccalls",
            "backups",
            "persistentvolumeclaims",
            "secrets")
        .flatMap(plural -> stored("shop/" + plural).path("items").valueStream())
        .filter(object -> !object.path("metadata").has("deletionTimestamp"))
        .map(object ->
            object.at("/metadata/name").asText().replaceFirst("(\\d{12}|rebuild-\\w+)$", "")
                + object.at("/metadata/labels")
                + object
                    .path("spec")
                    .toString()
                    .replaceFirst(",\"volumeName\":\"[^\"]*\"", "")
                    .replaceFirst("restartedAt[^Z]*Z", "restartedAt"))
        .toList();
  }
}
