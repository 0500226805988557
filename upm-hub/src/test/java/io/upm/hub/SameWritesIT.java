package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes each change through the hub, and again with the command that the hub shows for it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SameWritesIT extends OnRecordedHub {
  private static final String BACKUP = "lost/ledger/20261122T020000Z-ledger-0/";

  private final CliUser tool;

  SameWritesIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(RecordedHub.start(RecordedCluster.open(), folder));
    tool =
        new CliUser(folder.resolve("home"), Map.of("KUBECONFIG", cluster.kubeconfig().toString()));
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
                    "{'name':'blog','engine':'postgresql','mode':'rpl_sync','cpu':'2','database':'My_Blog','parameters':{'work_mem':'8MB'}}")));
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
        "'scale','parameters':{'units':4}",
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
        ApiProbe.ORDERS + "/operations?confirm=orders",
        json("{'operation':%s}".formatted(request)));
  }

  @Test
  void delete() {
    assertSameWrites(
        () -> {},
        () -> owner.delete(ApiProbe.ORDERS + "?deleteVolumes=true&confirm=orders"),
        "--yes");
  }

  @Test
  void restoreAfterTheLossOfANamespace() throws IOException {
    HttpServer bucket =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            SameWritesIT::serveOneBackup);
    bucket.start();
    try {
      assertSameWrites(
          () ->
              patch(
                  "shop/backupstores/s3",
                  "{'spec':{'prefix':null,'endpoint':'http://127.0.0.1:%d'}}"
                      .formatted(bucket.getAddress().getPort())),
          () ->
              owner.post(
                  ApiProbe.SHOP + "/restores",
                  json(
                      "{'name':'ledger','store':'s3','from':'lost/ledger','units':2,'continueBackups':true}")));
      assertThat(owner.get(ApiProbe.SHOP + "/backup-stores/s3/content").each("path"))
          .containsExactly("lost/ledger");
      assertThat(developer.get(ApiProbe.SHOP + "/backup-stores/s3/content").status())
          .isEqualTo(403);
    } finally {
      bucket.stop(0);
    }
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
                          "<Prefix>A</Prefix>".repeat(20_000),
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

  private static void serveOneBackup(HttpExchange exchange) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    String body =
        query == null
            ? json(
                "{'engine':'postgresql','version':'17.10','method':'physical-backup','ended':'2026-11-22T02:01:00Z'}")
            : "<ListBucketResult><CommonPrefixes><Prefix>%s</Prefix></CommonPrefixes></ListBucketResult>"
                .formatted(
                    BACKUP.substring(
                        0,
                        BACKUP.indexOf('/', query.replaceFirst(".*prefix=([^&]*).*", "$1").length())
                            + 1));
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private void assertSameWrites(
      Runnable setup, Supplier<HubTestClient.Answer> request, Object... options) {
    CliUser.assumeBuilt();
    cluster.reset();
    setup.run();
    List<String> before = objects();
    HubTestClient.Answer answer = request.get();
    assertThat(answer.status()).as(answer.text()).isEqualTo(202);
    List<String> afterHub = objects();

    cluster.reset();
    setup.run();
    assertThat(objects()).isEqualTo(before).isNotEqualTo(afterHub);
    tool.run(
            answer.json().path("command").asText().replaceFirst("^upm ", "") + " --wait=false",
            options)
        .ok();

    assertThat(objects()).containsExactlyElementsOf(afterHub);
  }

  /** A Backup's name has the time of its request, and a recreated PVC has another volume. */
  private List<String> objects() {
    return Stream.of(
            "unitsets",
            "units",
            "databases",
            "databaseusers",
            "backups",
            "persistentvolumeclaims",
            "secrets")
        .flatMap(plural -> stored("shop/" + plural).path("items").valueStream())
        .filter(object -> !object.path("metadata").has("deletionTimestamp"))
        .map(object ->
            object.at("/metadata/name").asText().replaceFirst("\\d{12}$", "")
                + object.at("/metadata/labels")
                + object.path("spec").toString().replaceFirst(",\"volumeName\":\"[^\"]*\"", ""))
        .toList();
  }
}
