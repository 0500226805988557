package io.upm.plugin.mysql.backup.pitr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.client.FakeSessions;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.spi.PluginException;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test starts with a restarted agent, whose archive has all of the server's transactions. */
class BinlogArchiverTest extends BinlogArchiveFixture implements AgentContext {
  private Instant now = START.plus(Duration.ofDays(1));
  private boolean isReadOnly;
  private String executed = "";
  private int sessions;
  private Runnable onStoreAccess = () -> {};
  private final BinlogArchiver archiver =
      new BinlogArchiver(
          this,
          _ -> {
            sessions++;
            return new ServerLogs(
                FakeSessions.withGlobals(
                    Map.of("super_read_only", isReadOnly ? "1" : "0", "gtid_executed", executed)));
          });

  @BeforeEach
  void archiveOneDay() {
    full(0);
    link(1);
    executed = archive.head().orElseThrow().gtids().toString();
  }

  @Test
  void reportsNoWindowBeforeTheFirstAuditHasEnded() {
    onStoreAccess = () -> assertThat(probe()).doesNotContainKey(Health.RESTORABLE_UNTIL);

    runRound();

    assertThat(probe()).containsEntry(Health.RESTORABLE_UNTIL, "now oldest=" + START);
  }

  @Test
  void theWindowIsUnknownUntilTheObjectStoreIsReachable() {
    onStoreAccess = BinlogArchiverTest::refuse;
    assertThatThrownBy(this::runRound).hasMessage("unreachable");
    now = now.plusSeconds(21);
    assertThat(probe())
        .containsEntry(Health.RESTORABLE_UNTIL, "unknown")
        .containsKey(Health.ADVICE + "binlogArchive");

    onStoreAccess = () -> {};
    runRound();
    assertThat(probe()).containsEntry(Health.RESTORABLE_UNTIL, "now oldest=" + START);
  }

  @Test
  void aVerifiedWindowEndsAtTheLastUpload() {
    runRound();
    Instant uploaded = now;
    now = now.plusSeconds(61);

    assertThat(probe()).containsEntry(Health.RESTORABLE_UNTIL, uploaded + " oldest=" + START);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anIdleUnitOpensASessionOnlyInEveryFifthRound(boolean readOnly) {
    isReadOnly = readOnly;
    runRounds(20);

    assertThat(sessions).isEqualTo(4);
  }

  @Test
  void aChangeOfTheRoleTakesEffectInTheNextRound() {
    isReadOnly = true;
    runRound();

    isReadOnly = false;
    runRound();
    assertThat(probe()).containsEntry(Health.RESTORABLE_UNTIL, "now oldest=" + START);

    isReadOnly = true;
    runRound();
    assertThat(probe()).doesNotContainKey(Health.RESTORABLE_UNTIL);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
  void theUploadOfACommitStartsWithinFiveRoundsAndIsRetriedInTheNext(int idleRounds) {
    // The promotion puts the uploads out of step with the purges.
    isReadOnly = true;
    runRounds(2);
    isReadOnly = false;
    runRounds(idleRounds);
    executed += ":4";
    onStoreAccess = BinlogArchiverTest::refuse;

    assertThatThrownBy(() -> runRounds(5)).hasMessage("unreachable");
    assertThatThrownBy(this::runRound).hasMessage("unreachable");
  }

  @Test
  void anOldHeadIsSignedOnlyAsAHeadAndAChangedOneIsLeftAsItIs(@TempDir Path secret)
      throws IOException {
    Files.writeString(secret.resolve("encryptionKey"), "A".repeat(43) + "=");
    var settings =
        BinlogArchiver.settingsOf(
            unit(
                Map.of(
                    "BINLOG_ARCHIVE_DESTINATION",
                    "s3://backups/",
                    "BINLOG_ARCHIVE_ENCRYPTION",
                    "AES256",
                    "BINLOG_ARCHIVE_SECRET_MOUNT",
                    secret.toString())));
    addDefinitionToHead();

    archiver.runRound(settings);

    assertThat(
            new BinlogArchive(SET, settings.store(this)).head().orElseThrow().manifest().position())
        .containsKeys(BackupManifest.MAC, BinlogBackup.BASE)
        .doesNotContainKey(BackupDescriptor.DEFINITION);

    addDefinitionToHead();
    var before = Map.copyOf(objects);
    now = now.plus(Duration.ofHours(1));
    assertThatThrownBy(() -> archiver.runRound(settings))
        .hasMessageContainingAll("fails authentication", "delete it");
    assertThat(objects).isEqualTo(before);

    store.remove(archive.head().orElseThrow().place().prefix());
    full(1);
    archiver.runRound(settings);
    assertThat(new BinlogArchive(SET, settings.store(this)).head()).isPresent();
  }

  private void addDefinitionToHead() {
    ArchivedBackup head = archive.head().orElseThrow();
    var position = new HashMap<>(head.manifest().position());
    position.put(BackupDescriptor.DEFINITION, "{}");
    store.publish(
        head.place().prefix(), manifest(BinlogArchive.METHOD, head.manifest().ended(), position));
  }

  @Test
  void aWriteOnceBucketIsNamedBeforeALogIsRotatedOrUploaded() {
    runRound();
    isWriteOnce = true;
    now = now.plus(Duration.ofMinutes(5));
    assertThatThrownBy(this::runRound).hasMessageContaining("RetentionPolicyNotMet");
    int before = objects.size();
    executed += ":4";

    for (int retry = 0; retry < 3; retry++) {
      assertThatThrownBy(this::runRound).hasMessageContainingAll("write-once", "logSchedule");
    }
    assertThat(objects).hasSize(before + 1);
  }

  private static void refuse() {
    throw PluginException.retryable("unreachable", null);
  }

  private void runRounds(int count) {
    for (int round = 0; round < count; round++) {
      runRound();
    }
  }

  private void runRound() {
    now = now.plusSeconds(5);
    probe();
    archiver.runRound(BinlogArchiver.settingsOf(unitThatArchives()));
  }

  /** Without settings, the archiver starts no thread of its own. */
  private Map<String, String> probe() {
    return archiver
        .onProbe(
            unit(Map.of()),
            Health.notReady("")
                .withFact(MysqlHealthFacts.SUPER_READ_ONLY, String.valueOf(isReadOnly)))
        .facts();
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    onStoreAccess.run();
    return store;
  }

  @Override
  public Clock clock() {
    return Clock.fixed(now, ZoneOffset.UTC);
  }

  @Override
  public Accounts accounts() {
    return _ -> Optional.empty();
  }

  @Override
  public ProcessRunner processes() {
    throw new UnsupportedOperationException();
  }
}
