package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.Programs;
import io.upm.agent.store.Mover;
import io.upm.agent.store.MoverStore;
import io.upm.operations.bucket.BucketReader;
import io.upm.spi.Password;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.store.StoredObject;
import io.upm.testkit.engine.StoreRuleProxy;
import io.upm.testkit.engine.StoreRuleProxy.RequestKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the agent's mover and the tool's reader with real object stores, and hosted ones' rules.
 */
@Tag("side-by-side")
class BucketRulesIT {
  private static final String HOST = "127.0.0.1";
  private static final String DEFAULTS = "{}";
  private static final Encoding PLAIN =
      new Encoding(Encoding.Compression.NONE, Optional.empty(), "test");

  /** A page of a listing has 1,000 entries. */
  private static final int MORE_THAN_A_PAGE = 1010;

  private static Mover mover;
  @TempDir private Path directory;

  @BeforeAll
  static void buildMover() {
    Path program = Path.of("target", "mover").toAbsolutePath();
    var command = List.of("env", "CGO_ENABLED=0", "go", "build", "-o", program.toString(), ".");
    Programs.run(Path.of("../agent/mover"), Duration.ofMinutes(10), command).orFail(command);
    mover = new Mover(program);
  }

  @Test
  void aBucketIsReadAsItWasBeforeEveryKeyWasDeleted() throws Exception {
    try (HostStore server = HostStore.startVersioned(HOST, directory)) {
      ObjectStore present = open(server, DEFAULTS);
      for (int index = 0; index < MORE_THAN_A_PAGE / 2; index++) {
        put(present, "set/a-logs/" + index, "log");
      }
      put(present, "set/expired/data", "expired");
      put(present, "set/head+1/data", "old");
      HostStore.timeBetweenWrites();
      present.remove("set/expired/");
      StoredObject head = put(present, "set/head+1/data", "good");
      StoredObject large = putZeros(present, "set/large/data", 33L << 20);
      List<String> keys = present.list("");
      Instant before = HostStore.timeBetweenWrites();
      for (int index = 0; index < MORE_THAN_A_PAGE; index++) {
        put(present, "set/head+1/data", "evil");
      }
      put(present, "set/later/data", "evil");
      try (BucketReader thief = server.reader(Map.of())) {
        thief.deleteFolder("set/");
      }
      assertThat(present.list("")).isEmpty();

      ObjectStore past = open(server, "{\"asOf\":\"%s\"}".formatted(before));
      assertThat(past.list("")).isEqualTo(keys);
      past.check(head, PLAIN, _ -> {});
      past.check(large, PLAIN, _ -> {});
      assertThat(past.manifest("set/later/")).isEmpty();
      assertThatThrownBy(() -> put(past, "new", "x")).hasMessageContaining("read-only");
      assertThatThrownBy(() -> past.remove("set/")).hasMessageContaining("read-only");
      try (BucketReader reader = server.reader(Map.of("asOf", before.toString()))) {
        assertThat(reader.folders("")).containsExactly("set");
        assertThat(reader.folders("set/")).containsExactly("a-logs", "head+1", "large");
        assertThat(reader.read(head.key()).orElseThrow()).asString().isEqualTo("good");
        assertThat(reader.read("set/expired/data")).isEmpty();
        assertThat(reader.read("set/later/data")).isEmpty();
        assertThatThrownBy(() -> reader.deleteFolder("set/")).hasMessageContaining("read-only");
      }
    }
  }

  @Test
  void aProbeReportsVersioningLockAndExpiry() throws Exception {
    try (HostStore server = HostStore.startVersioned(HOST, directory)) {
      MoverStore store = open(server, DEFAULTS);
      assertThat(store.probe("check"))
          .isEqualTo(
              Map.of(
                  "write",
                  "",
                  "overwrite",
                  "",
                  "read",
                  "",
                  "delete",
                  "",
                  "versioning",
                  "Enabled",
                  "lockDays",
                  "0"));

      server.configure(
          "object-lock",
          "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
              + "<Mode>COMPLIANCE</Mode><Days>30</Days></DefaultRetention></Rule></ObjectLockConfiguration>");
      server.expireAfterDays(7);
      assertThat(store.probe("check"))
          .containsAllEntriesOf(
              Map.of(
                  "overwrite",
                  "",
                  "versioning",
                  "Enabled",
                  "lockDays",
                  "30",
                  "lockMode",
                  "COMPLIANCE",
                  "expiryDays",
                  "7"));
    }
  }

  @Test
  void aWriteOnceBucketStaysWritableAndCollectsNoProbes() throws Exception {
    try (HostStore server = HostStore.start(HOST, directory)) {
      StoreRuleProxy proxy = server.proxy();
      MoverStore store = open(server, DEFAULTS);
      assertThat(store.probe("check")).containsEntry("versioning", "Disabled");
      assertThat(proxy.takeCounts())
          .isEqualTo(
              Map.of(
                  RequestKind.LIST,
                  1L,
                  RequestKind.PUT,
                  2L,
                  RequestKind.GET,
                  3L,
                  RequestKind.HEAD,
                  1L,
                  RequestKind.DELETE,
                  1L));

      proxy.makeWriteOnce();
      proxy.announceExpiry(3);
      for (int round = 0; round < 5; round++) {
        Map<String, String> outcomes = store.probe("check");
        assertThat(outcomes)
            .containsAllEntriesOf(Map.of("write", "", "read", "", "expiryDays", "3"));
        assertThat(outcomes.get("overwrite")).contains("RetentionPolicyNotMet");
      }
      // The test may run over midnight.
      assertThat(proxy.keys()).hasSizeBetween(2, 3);

      proxy.expireWrittenBefore(Instant.now());
      assertThat(store.list("")).isEmpty();
    }
  }

  @Test
  void azuresDirectoriesAreNotListedAndAreDeletedLast() throws Exception {
    try (HostStore server = HostStore.startAzure(HOST, directory)) {
      server.proxy().keepDirectories();
      ObjectStore store = open(server, "{\"provider\":\"azure\"}");
      put(store, "wal/1/file/manifest", "x");
      put(store, "wal/10/file/manifest", "x");

      store.remove("wal/1/");

      assertThat(store.list("wal/")).containsExactly("wal/10/file/manifest");
      assertThat(server.proxy().keys())
          .containsExactly("wal", "wal/10", "wal/10/file", "wal/10/file/manifest");
      try (BucketReader reader = server.reader(Map.of("provider", "azure"))) {
        reader.deleteFolder("wal/");
      }
      assertThat(server.proxy().keys()).containsExactly("wal");
    }
  }

  /** It needs 16 GiB of disk space. */
  @Test
  @Lengthy
  void aBackupContinuesAfterAThousandParts() throws Exception {
    try (HostStore server = HostStore.start(HOST, directory)) {
      server.proxy().limitParts(1000);
      ObjectStore store = open(server, DEFAULTS).withFastChecksums();

      store.check(putZeros(store, "data", 8L << 30), PLAIN, _ -> {});

      assertThat(server.proxy().keys()).containsExactly("data", "data.continued-0002");
    }
  }

  private static MoverStore open(HostStore server, String options) {
    return mover.at(
        new StoreLocation(
            server.endpoint(),
            "us-east-1",
            HostStore.BUCKET,
            "",
            server.bucket().accessKey(),
            Password.of(server.secretKey())),
        options);
  }

  private StoredObject put(ObjectStore store, String key, String content) throws IOException {
    return store.putFile(
        key, PLAIN, Files.writeString(directory.resolve("file"), content), _ -> {});
  }

  private StoredObject putZeros(ObjectStore store, String key, long bytes) {
    var zeros =
        new ProcessSpec(
            List.of("head", "-c", String.valueOf(bytes), "/dev/zero"), Map.of(), directory);
    return store.put(key, PLAIN, Feed.of(zeros), _ -> {}).object();
  }
}
