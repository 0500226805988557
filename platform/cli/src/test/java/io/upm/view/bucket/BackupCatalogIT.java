package io.upm.operations.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupStoreSpec;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.text.BackupText;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.backup.RestoreManifest;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredBackup.Content;
import io.upm.operations.catalog.StoredSet;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.testkit.engine.S3Server;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Reads a bucket of a real S3 server, which checks the signatures. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackupCatalogIT {
  private static final String PREFIX = "a=b+c@d/";

  private final StringWriter messages = new StringWriter();
  private S3Server server;

  @BeforeAll
  void fillBucket(@TempDir Path directory) throws IOException {
    server = new S3Server(directory);
    put(
        "shop/orders/20261122T020000Z-orders-0/manifest.json",
        manifest("\"recoverableFrom\":\"2026-11-22T02:00:09.5Z\""));
    put("shop/orders/20261122T030000Z-orders-0/manifest.json", manifest("\"base\":\"x\""));
    put("shop/orders/20261122T040000Z-orders-0/data.tar", "still running");
    put("shop/orders/20261122T050000Z-orders-0/manifest.json", "damaged");
    put("shop/orders/databases/20261122T060000Z-orders-0/manifest.json", manifest(""));
    put("shop/orders_wal/1/index/0/manifest.json", manifest(""));
    put("shop/orders.snapshots/1/index", "");
    for (int second = 0; second < 1001; second++) {
      put(
          "other/logs/20261122T%06dZ-logs-0/manifest.json".formatted(second),
          manifest("\"base\":\"x\",\"recoverableUntil\":\"2026-11-23T00:00:00Z\""));
    }
  }

  @AfterAll
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void listsTheCompleteBackupsOfASetInAnyNamespace() {
    List<StoredSet> sets = read("backups", endpoint(), S3Server.KEYS, "orders");

    assertThat(sets).extracting(StoredSet::path).containsExactly("shop/orders");
    assertThat(sets.getFirst().logArchive()).isTrue();
    assertThat(sets.getFirst().backups())
        .extracting(StoredBackup::content)
        .containsExactly(Content.FULL, Content.INCREMENTAL, Content.PARTIAL);
    assertThat(sets.getFirst().backups().getFirst().time()).isEqualTo("2026-11-22T02:00:09.5Z");
    assertThat(sets.getFirst().skipped().getFirst().message())
        .contains("20261122T050000Z-orders-0/ is skipped");
    assertThat(StatusCommand.json(sets))
        .contains("\"time\" : \"2026-11-22T02:00:09.500Z\"", "\"content\" : \"full\"");
    assertThat(Serialization.asYaml(sets)).contains("s3://backups/" + PREFIX + "shop/orders/");
  }

  @Test
  void findsTheGapsAndTheEndOfAnArchiveInTheBucketAlone() throws IOException {
    putBase("ledger", "old", 1);
    putLogFile("ledger", "old", "01", "\"recoverableUntil\":\"%s\"".formatted(hour(2)));
    putBase("ledger", "new", 3);
    putBase("ledger", "new", 5);
    put(
        "bank/ledger_wal/new/gaps/%d/manifest.json".formatted(hour(3).toEpochMilli()),
        manifest(""));
    putLogFile("ledger", "new", "01", "\"backlog\":\"1\"");
    assertThat(BackupText.lines(List.of(readSet("ledger"))))
        .anyMatch(line -> line.contains("logs is unknown"));

    putLogFile("ledger", "new", "02", "\"backlog\":\"0\"");
    StoredSet set = readSet("ledger");
    RecoveryWindow window = RecoveryWindow.of(set).orElseThrow();
    assertThat(window.until()).isEqualTo(hour(7));
    assertThat(window.gaps()).containsExactly(new Gap(hour(2), hour(3)), new Gap(hour(3), hour(5)));
    assertThat(warningsAt(set, 4))
        .singleElement()
        .asString()
        .contains("missing between " + hour(3));
    assertThat(warningsAt(set, 6)).isEmpty();
    assertThat(warningsAt(set, 8))
        .singleElement()
        .asString()
        .contains("to " + hour(7), "fails unless");
    assertThat(StatusCommand.json(List.of(set))).contains("\"until\" : \"%s\"".formatted(hour(7)));
    assertThat(Serialization.asYaml(List.of(set))).contains("recoveryWindow", hour(7).toString());

    put(
        "bank/ledger_wal/new/gaps/%d/manifest.json".formatted(hour(5).toEpochMilli()),
        manifest(""));
    assertThat(RecoveryWindow.of(readSet("ledger")).orElseThrow().until()).isEqualTo(hour(5));
  }

  @Test
  void aDamagedManifestGetsOneMessageAndHidesNoOtherBackup() throws IOException {
    putBase("cards", "one", 1);
    String id = "20261122T020000Z-cards-0";
    for (String damaged :
        List.of(
            "",
            "null",
            "[]",
            "{}",
            "{\"engine\":",
            manifest("\"recoverableFrom\":\"+1000000000-12-31T23:59:59Z\""))) {
      put("bank/cards/" + id + "/manifest.json", damaged);
      StoredSet set = readSet("cards");

      assertThat(RestoreChoice.of(set, "", "", hour(9)).warnings(set))
          .singleElement()
          .asString()
          .contains(id, "damaged");
      assertThatThrownBy(() -> RestoreChoice.of(set, id, "", hour(9)))
          .hasMessageContainingAll(id, "damaged");
    }
    assertThat(messages.toString()).doesNotContain("damaged");

    put("bank/cards/00000000T000000Z-logs/manifest.json", "{");
    assertThat(RecoveryWindow.of(readSet("cards")).orElseThrow().unknown()).isTrue();
  }

  @Test
  void bothSetsOfASwitchoverHaveTheSameWindow() throws IOException {
    putBase("east", "one", 1);
    putLogFile("east", "one", "01", "\"recoverableUntil\":\"%s\"".formatted(hour(2)));
    putLogFile("west", "one", "02", "\"recoverableUntil\":\"%s\"".formatted(hour(8)));
    putClaim("east", new PrimaryClaim(1, folder("west"), Optional.of("end")));
    Optional<String> none = Optional.empty();
    putClaim(
        "west", new PrimaryClaim(1, folder("west"), none, none, Optional.of(folder("east")), none));

    for (StoredSet set : List.of(readSet("east"), readSet("west"))) {
      assertThat(RecoveryWindow.of(set).orElseThrow().describe())
          .endsWith("from %s to %s.".formatted(hour(1), hour(8)));
      assertThat(RestoreChoice.of(set, "", "", hour(9)).warnings(set)).isEmpty();
    }
    StoredSet west = readSet("west");
    JsonNode empty = CatalogCodec.parse(new byte[] {'{', '}'});
    JsonNode manifest =
        RestoreManifest.build(empty, empty, "s3", west, RestoreChoice.of(west, "", "", hour(9)));
    assertThat(manifest.findPath("source").asText()).startsWith(folder("east"));
    assertThat(manifest.findPath("history").asText()).isEqualTo(folder("west"));
    assertThat(BackupText.lines(List.of(west)).getLast()).contains(folder("east"));

    var withKey = new HashMap<>(S3Server.KEYS);
    withKey.put("encryptionKey", "A".repeat(43) + "=");
    StoredSet strict = read("backups", endpoint(), withKey, "bank/west").getFirst();
    assertThatThrownBy(() -> RestoreChoice.of(strict, "", "", hour(9)))
        .hasMessageContaining("not authenticated");
  }

  private static String folder(String set) {
    return "s3://backups/%sbank/%s/".formatted(PREFIX, set);
  }

  private void putClaim(String set, PrimaryClaim claim) throws IOException {
    put(
        "bank/%s_standby/claims/0000000001/manifest.json".formatted(set),
        manifest(Serialization.asJson(StandbyCodec.encodeClaim(claim)).replaceAll("[{}]", "")));
  }

  private static List<String> warningsAt(StoredSet set, int hour) {
    return RestoreChoice.of(set, "", hour(hour).toString(), hour(9)).warnings(set);
  }

  private StoredSet readSet(String name) {
    return read("backups", endpoint(), S3Server.KEYS, "bank/" + name).getFirst();
  }

  private void putBase(String set, String generation, int hour) throws IOException {
    put(
        "bank/%s/20261122T0%d0000Z-a-0/manifest.json".formatted(set, hour),
        manifest("\"life\":\"%s\",\"recoverableFrom\":\"%s\"".formatted(generation, hour(hour))));
  }

  private void putLogFile(String set, String generation, String name, String position)
      throws IOException {
    String folder = "bank/%s_wal/%s/".formatted(set, generation);
    put(folder + "index/00/manifest.json", manifest(""));
    put(folder + "00/" + name + "-abc/manifest.json", manifest(position));
  }

  private static Instant hour(int hour) {
    return Instant.parse("2026-11-22T0%d:00:00Z".formatted(hour));
  }

  @Test
  void readsAllPagesOfAListing() {
    StoredSet logs = read("backups", endpoint(), S3Server.KEYS, "other/").getFirst();

    assertThat(logs.backups()).hasSize(1001);
    assertThat(logs.logsUntil()).contains(Instant.parse("2026-11-23T00:00:00Z"));
  }

  @Test
  void deletesAFolderWithItsUploadsButNotItsNeighbor() throws Exception {
    put("test/set/a b+c", "");
    put("test-2/set/data", "");
    var store = new BackupStoreSpec("backups", PREFIX, endpoint(), null, null, null, null);
    try (S3Client s3 = otherClient();
        var bucket = new BucketReader(store, endpoint(), S3Server.KEYS)) {
      s3.createMultipartUpload(
          upload -> upload.bucket("backups").key(PREFIX + "test/set/unfinished"));
      assertThat(s3.listMultipartUploads(list -> list.bucket("backups")).uploads()).hasSize(1);

      bucket.deleteFolder(PREFIX + "test/");

      assertThat(bucket.read(PREFIX + "test/set/a b+c")).isEmpty();
      assertThat(bucket.read(PREFIX + "test-2/set/data")).isPresent();
      assertThat(s3.listMultipartUploads(list -> list.bucket("backups")).uploads()).isEmpty();
    }
  }

  @Test
  void eachFailureNamesItsCause() throws IOException {
    int unused;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      unused = socket.getLocalPort();
    }

    assertThatThrownBy(() ->
            read("backups", endpoint(), Map.of("accessKey", "backups", "secretKey", "wrong"), ""))
        .hasMessageContainingAll("SignatureDoesNotMatch", "Check the keys");
    assertThatThrownBy(() -> read("other", endpoint(), S3Server.KEYS, ""))
        .hasMessageContaining("Check spec.bucket");
    assertThatThrownBy(() -> read("backups", "http://127.0.0.1:" + unused, S3Server.KEYS, ""))
        .hasMessageContaining("--endpoint");
    assertThatThrownBy(() -> read("backups", "no url", S3Server.KEYS, ""))
        .hasMessageContaining("is not a URL");
    assertThatThrownBy(() ->
            read(
                "backups",
                endpoint(),
                Map.of("accessKey", "a", "secretKey", "s", "ca.crt", "text"),
                ""))
        .hasMessageContaining("not a certificate");
  }

  @ParameterizedTest
  @CsvSource({
    "'', https://s3.eu-west-1.amazonaws.com/b-1/",
    "https://s3.example.com:443, https://s3.example.com/b-1/",
    "http://s3.example.com:8080, http://s3.example.com:8080/b-1/",
    "https://{bucket}.s3.example.com, https://b-1.s3.example.com/",
    "https://oss-cn-beijing.aliyuncs.com, https://b-1.oss-cn-beijing.aliyuncs.com/"
  })
  void addressesTheBucketAsTheAgentsDo(String endpoint, String url) {
    assertThat(BucketReader.bucketUrl(endpoint, "b-1", "eu-west-1")).isEqualTo(url);
  }

  private S3Client otherClient() {
    return S3Client.builder()
        .endpointOverride(URI.create(endpoint()))
        .forcePathStyle(true)
        .region(Region.US_EAST_1)
        .credentialsProvider(
            () -> AwsBasicCredentials.create("backups", S3Server.KEYS.get("secretKey")))
        .build();
  }

  private String endpoint() {
    return "http://127.0.0.1:" + server.port();
  }

  private List<StoredSet> read(
      String bucket, String endpoint, Map<String, String> keys, String selector) {
    var store = new BackupStoreSpec(bucket, PREFIX, endpoint, null, null, null, null);
    try (var reader = new BucketReader(store, endpoint, keys)) {
      return new BackupCatalog(reader, store.keyPrefix(), new PrintWriter(messages)).read(selector);
    }
  }

  private static String manifest(String position) {
    return "{\"engine\":\"acme\",\"version\":\"1.2\",\"ended\":\"2026-11-22T07:00:00Z\",\"position\":{%s}}"
        .formatted(position);
  }

  private void put(String key, String content) throws IOException {
    Path file = server.file("s3://backups/" + PREFIX, key);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }
}
