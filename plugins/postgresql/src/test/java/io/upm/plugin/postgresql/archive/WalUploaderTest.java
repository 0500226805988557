package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.archive.RecentUploads;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.plugin.kit.volume.DiscardReplaced;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.store.StoredObject;
import io.upm.testkit.engine.BenchContext;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** pg_rewind truncates each WAL file first and fills it later, while its .ready file exists. */
class WalUploaderTest implements AgentContext {
  private static final String NAME = "000000010000000000000003";

  private final List<String> asked = new ArrayList<>();
  private final List<String> uploaded = new CopyOnWriteArrayList<>();
  private final RecentUploads<StoredObject> recent = new RecentUploads<>(StoredObject::key);
  private Runnable whileStoring = () -> {};
  private Duration elapsed = Duration.ZERO;
  private ReadyWal ready;
  private WalUploader shipment;
  private Path rewinding;
  private Instance instance;

  @BeforeEach
  void oneFileIsReady(@TempDir Path root) throws IOException {
    instance =
        new Instance(
            new Instance.Identity("shop", "pg", "pg-0", 0, "host"),
            EngineVersion.parse("17.10"),
            "",
            new Limits(0, 0),
            new Layout(root, root, root, Map.of()),
            Map.of(ArchiveSettings.DESTINATION, "s3://backups/pg/"),
            Map.of(),
            List.of());
    ready = ReadyWal.of(instance);
    rewinding = PostgresLayout.of(instance).rewindMarker();
    Path global = Files.createDirectories(ready.data().resolve("global"));
    Files.write(global.resolve("pg_control"), new byte[Long.BYTES]);
    Files.createFile(
        Files.createDirectories(ready.file("archive_status")).resolve(NAME + ".ready"));
    Files.writeString(ready.file(NAME), "half");
    shipment =
        new WalUploader(ArchiveSettings.of(instance), ready, this, recent, new FolderGuard());
  }

  @Test
  void anUploadThatHangsIsReportedAsAProblem() throws IOException {
    var reply = new CompletableFuture<String>();
    whileStoring = reply::join;
    Files.setLastModifiedTime(
        ready.file("archive_status").resolve(NAME + ".ready"), FileTime.fromMillis(0));

    try (var archiver = new WalArchiver(this)) {
      archiver.update(instance);
      try {
        await()
            .untilAsserted(() ->
                assertThat(archiver.report(Health.notReady("")).facts().get(WalArchiver.FACT))
                    .contains("more than a minute behind"));
      } finally {
        reply.complete("");
      }
    }
  }

  @Test
  void archivesWhileAnAuditHangs() throws IOException {
    var listing = new CompletableFuture<String>();
    whileStoring =
        () -> {
          if (asked.getLast().equals("list")) {
            listing.join();
          }
        };
    try (var archiver = new WalArchiver(this)) {
      archiver.update(instance);
      try {
        await().until(() -> asked.contains("list"));
        String next = "000000010000000000000004";
        Files.writeString(ready.file(next), "more");
        Files.createFile(ready.file("archive_status").resolve(next + ".ready"));

        await().untilAsserted(() -> assertThat(ready.names()).isEmpty());
      } finally {
        listing.complete("");
      }
    }
  }

  @Test
  void onlyANewGenerationGetsFastChecksums() throws IOException {
    assertThat(archiveFile(NAME)).isTrue();
    assertThat(asked).doesNotContain("withFastChecksums");

    ArchiveGeneration.startNew(ready.data());
    shipment =
        new WalUploader(ArchiveSettings.of(instance), ready, this, recent, new FolderGuard());

    assertThat(asked).contains("withFastChecksums");
  }

  @Test
  void waitsUntilARewindIsOver() throws IOException {
    Files.createFile(rewinding);
    assertThat(archiveFile(NAME)).isFalse();
    assertThat(asked).isEmpty();

    Files.delete(rewinding);
    assertThat(archiveFile(NAME)).isTrue();
    assertThat(asked).contains("publish");
    assertThat(ready.names()).isEmpty();
  }

  @Test
  void publishesNothingWhenARewindBeginsMeanwhile() {
    whileStoring = () -> FileWork.run("note", () -> Files.createFile(rewinding));

    assertThatThrownBy(() -> archiveFile(NAME)).hasMessageContaining("replaced in the meantime");
    assertThat(asked).containsExactly("putFile");
    assertThat(ready.names()).containsExactly(NAME);
  }

  @Test
  void whatWasMovedAsideIsArchivedBeforeItCanBeDiscarded() throws IOException {
    Path aside = Files.createDirectory(ready.data().resolveSibling("replaced-1"));
    Files.move(ready.data(), ready.movedInto(aside).data());
    var discard = new DiscardOnceArchived(new DiscardReplaced());
    var context =
        new BenchContext(
            instance,
            Map.of(),
            (_, _, _) -> {
              throw new AssertionError();
            });
    assertThatThrownBy(() -> discard.run(new DiscardReplaced.NoParameters(), context))
        .hasMessageContaining("replaced-1/data has WAL that is not archived yet");

    try (var archiver = new WalArchiver(this)) {
      assertThat(archiver.metricValues(instance)).containsEntry("pending", "1");
      archiver.update(instance);
      await().until(() -> ReadyWal.pendingInReplacedData(instance).isEmpty());
    }

    assertThat(asked).contains("putFile", "publish");
    assertThat(discard.run(new DiscardReplaced.NoParameters(), context).message())
        .isEqualTo("deleted replaced-1");
  }

  @Test
  void copyOutlivesARewindAndKeepsItsArchiveGeneration() throws IOException {
    ArchiveGeneration.startNew(ready.data());
    ready.copyInto(Files.createDirectory(ready.data().resolveSibling("replaced-1-wal")));
    Files.writeString(ready.file(NAME), "");
    ready.clearReadyMarks();

    assertThat(ready.names()).isEmpty();
    ReadyWal copy = ReadyWal.pendingInReplacedData(instance).getFirst();
    assertThat(copy.names()).containsExactly(NAME);
    assertThat(copy.file(NAME)).hasContent("half");
    assertThat(FastChecksums.areChosen(copy.data())).isTrue();
    assertThat(ArchiveGeneration.of(copy.data())).isEqualTo(ArchiveGeneration.of(ready.data()));
  }

  @Test
  void standbyWithOldDataArchivesNothingOfARestoredPrimary() throws IOException {
    Files.createFile(ready.data().resolve("standby.signal"));
    Files.writeString(ready.file("00000004.history"), "# skipped\n");
    Files.writeString(
        ready.file("00000005.history"),
        new TimelineHistory(5, "1\t0/3000100\twhy\n").afterRestore("0-other").text());
    Files.writeString(ready.file("000000050000000000000003"), "restored");

    for (String name :
        List.of("00000004.history", "00000005.history", "000000050000000000000003")) {
      Files.createFile(ready.file("archive_status").resolve(name + ".ready"));
      assertThat(archiveFile(name)).isTrue();
    }
    assertThat(asked).isEmpty();
    assertThat(ready.names()).containsExactly(NAME);
  }

  @Test
  void lastFileOfAStoppedServerIsArchivedBeforeTheAgentEnds() {
    try (var archiver = new WalArchiver(this)) {
      // The failure delays the next regular attempt beyond the end of the agent.
      whileStoring =
          () -> {
            throw new IllegalStateException("unavailable");
          };
      archiver.update(instance);
      await().until(() -> "1".equals(archiver.metricValues(instance).get("failures")));
      whileStoring = () -> {};
    }
    assertThat(ready.names()).isEmpty();
  }

  @Test
  void aRestartedAgentClaimsNoWindowWhileTheObjectStoreIsUnreachable() {
    new ArchivedTime(instance).record(Instant.parse("2026-11-01T12:00:00Z"));
    whileStoring =
        () -> {
          throw new IllegalStateException("unavailable");
        };
    try (var archiver = new WalArchiver(this)) {
      archiver.update(instance);
      await().until(() -> !archiver.lastFailure().isEmpty());

      assertThat(archiver.report(Health.notReady("")).facts())
          .containsEntry(Health.RESTORABLE_UNTIL, "unknown")
          .containsKey(WalArchiver.FACT);
    }
  }

  @Test
  void anUnreadArchiveNeverCountsAsOneWithoutTimelines() {
    var timeline = new ArchivedTimeline(this);
    StandbyStart.markData(ready.data(), StandbyStart.inSyncMarker("pg-0"));
    timeline.addTo(Health.notReady(""), instance);
    elapsed = Duration.ofDays(1);
    assertThat(timeline.addTo(Health.notReady(""), instance).facts())
        .containsEntry("archivedTimeline", "reading");

    StandbyStart.markData(ready.data(), "");
    assertThat(timeline.addTo(Health.notReady(""), instance).facts())
        .as("Restored data has a new archive.")
        .isEmpty();
  }

  @Test
  void aRetryUploadsNoSecondCopy() {
    whileStoring =
        () -> {
          if (asked.getLast().equals("publish")) {
            throw new IllegalStateException("refused");
          }
        };
    try (var archiver = new WalArchiver(this)) {
      archiver.update(instance);
      await().until(() -> !archiver.lastFailure().isEmpty());
      whileStoring = () -> {};
    }

    assertThat(ready.names()).isEmpty();
    assertThat(uploaded).hasSize(1);
  }

  @Test
  void aChangedFileAndALostObjectAreUploadedAgain() throws IOException {
    var first = shipment.upload(NAME);
    assertThat(shipment.upload(NAME)).isEqualTo(first);

    Files.setLastModifiedTime(ready.file(NAME), FileTime.fromMillis(0));
    var second = shipment.upload(NAME);
    uploaded.clear();

    assertThat(List.of(first, second, shipment.upload(NAME))).doesNotHaveDuplicates();
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return (ObjectStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ObjectStore.class},
            (store, method, given) -> {
              asked.add(method.getName());
              whileStoring.run();
              if (method.getName().equals("putFile")) {
                uploaded.add((String) given[0]);
              } else if (method.getName().equals("list")) {
                return uploaded.stream().filter(key -> key.startsWith((String) given[0])).toList();
              }
              return method.getReturnType() == ObjectStore.class
                  ? store
                  : new StoredObject((String) given[0], 4, "", 4, "a".repeat(64));
            });
  }

  @Override
  public Clock clock() {
    return Clock.offset(Clock.systemUTC(), elapsed);
  }

  @Override
  public ProcessRunner processes() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Accounts accounts() {
    throw new UnsupportedOperationException();
  }

  private boolean archiveFile(String name) throws IOException {
    var upload = shipment.upload(name);
    if (upload.isPresent()) {
      shipment.publishAndRelease(upload.get(), new LocalAccidents());
    }
    return upload.isPresent();
  }
}
