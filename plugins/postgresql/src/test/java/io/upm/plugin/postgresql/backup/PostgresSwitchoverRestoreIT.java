package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.WalArchiver;
import io.upm.plugin.postgresql.engine.PostgresLifecycle;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores across a switchover, the switch back and a forced promotion, from one backup. */
@Tag("side-by-side")
class PostgresSwitchoverRestoreIT {
  private static final String EAST = "s3://backups/east/";
  private static final String WEST = "s3://backups/west/";

  private ObjectStoreFixture bench;
  private PostgresUnit primary;
  private PostgresUnit copy;
  private long epoch;
  private Map<String, String> backup;

  @BeforeEach
  void backUpInTheEast(@TempDir Path directory) {
    bench = new ObjectStoreFixture(PostgresUnit.IMAGES.newestUnlessLong().getLast(), directory);
    primary = bench.archiving(bench.unitWithFastCatalog(), EAST);
    // One volume plays both sets here, so the agent's rounds would fence it after the first claim.
    ((PostgresLifecycle) primary.lifecycle()).standby().close();
    primary.start();
    copy = bench.unitWithFastCatalog();
    primary.sql("CREATE TABLE t (n int)");
    backup = bench.backUp(primary, "full");
  }

  @AfterEach
  void removeServers() {
    bench.close();
  }

  @Test
  void everyTimeIsRestorableUntilLogsAreDeleted() {
    insert(1);
    String inPause = switchOver(EAST, WEST);
    insert(2);
    assertThat(audit()).isEqualTo("now inherited=" + backup.get("recoverableFrom"));
    switchOver(WEST, EAST);
    insert(3);

    assertThat(restore(inPause, WEST)).isEqualTo("1");

    PostgresUnit standby = PostgresPointInTimeIT.replica(bench.unitWithFastCatalog(), primary);
    standby.stop();
    Instant fork = Instant.now();
    String afterFork = insert(99);
    insert(98);
    primary.stop();
    recordTakeover(folder(EAST), folder(WEST), Optional.of(fork));
    primary = bench.archiving(standby, WEST).start();
    primary.sql("SELECT pg_promote()");
    insert(4);

    assertThat(restore("latest", WEST)).isEqualTo("1,2,3,4");
    assertThat(restore(afterFork, WEST)).isEqualTo("1,2,3");
    assertThat(restore("latest", EAST)).isEqualTo("1,2,3,98,99");
    theWindowShowsWhatIsDeleted();
  }

  private void theWindowShowsWhatIsDeleted() {
    String first = backup.get("recoverableFrom");
    String second = bench.backUp(primary, "full").get("recoverableFrom");
    assertThat(audit()).isEqualTo("now inherited=" + first);

    ObjectStore store = ArchiveSettings.of(primary.instance()).store(primary.agent());
    store.remove(Place.of("archive", backup.get("archive")).prefix());
    assertThat(audit()).endsWith("/%s inherited=%s".formatted(second, first));
    store.remove(Place.of("backup", backup.get("backup")).prefix());
    assertThat(audit()).isEqualTo("now oldest=" + second);

    primary.stop();
    primary = bench.archiving(copy, WEST).start();
    String ofReplacement = bench.backUp(primary, "full").get("recoverableFrom");
    assertThat(audit()).endsWith("/%s oldest=%s".formatted(ofReplacement, second));
  }

  /** Returns a time at which no set was writable. */
  private String switchOver(String from, String to) {
    primary.stop();
    try (var archiver = new WalArchiver(primary.agent())) {
      // The unit's own archiver may release a file first.
      Awaitility.await()
          .atMost(PostgresUnit.PATIENCE)
          .ignoreException(PluginException.class)
          .untilAsserted(() ->
              archiver.finishWithShutdownCheckpoint(primary.instance(), PostgresUnit.PATIENCE));
    }
    String inPause = Instant.now().toString();
    recordTakeover(folder(from), folder(to), /* fork= */ Optional.empty());
    StandbyStart.createStandbySignal(primary.layout().data());
    bench.archiving(primary, to).start().sql("SELECT pg_promote()");
    return inPause;
  }

  /** Returns a time after the commit. */
  private String insert(int row) {
    primary.sql("INSERT INTO t VALUES (%d)".formatted(row), "SELECT pg_switch_wal()");
    ObjectStoreFixture.awaitArchived(primary);
    return Instant.now().toString();
  }

  private String restore(String until, String side) {
    String source = Objects.requireNonNull(backup.get("backup"));
    String history = side.equals(EAST) ? null : folder(side);
    copy.run(
        "restore",
        new PostgresRestore.Parameters(
            source, bench.endpoint(copy), null, "true", until, history, null, null),
        bench.context(copy));
    String rows = ObjectStoreFixture.rows(copy.start());
    copy.stop();
    return rows;
  }

  private String audit() {
    ObjectStoreFixture.awaitArchived(primary);
    try (var archiver = new WalArchiver(primary.agent())) {
      archiver.update(primary.instance());
      return Awaitility.await()
          .atMost(PostgresUnit.PATIENCE)
          .until(
              () -> ArchiveReportCodec.textIn(archiver.report(Health.down(""))),
              Optional::isPresent)
          .orElseThrow()
          .replaceFirst(" elsewhere=.*", "");
    }
  }

  /** Writes the claims of a forced promotion with a fork, and those of a switchover without. */
  private void recordTakeover(String from, String to, Optional<Instant> fork) {
    var release = new StandbyReply.Draft();
    release.dataUntil = fork;
    Optional<String> end = Optional.of("end").filter(_ -> fork.isEmpty());
    Optional<String> none = Optional.empty();
    var own = new PrimaryClaim(++epoch, to, none, none, Optional.of(from), none);
    publishClaim(from, StandbyCodec.encodeClaim(new PrimaryClaim(epoch, to, end)));
    publishClaim(to, StoredClaimCodec.encode(own, release.build()));
  }

  private void publishClaim(String set, Map<String, String> values) {
    Place place = Place.of("claim", StoredClaimCodec.claimsOf(set) + epoch);
    String now = Instant.now().toString();
    var manifest =
        new BackupManifest(
            BackupManifest.FORMAT,
            "postgresql",
            "1",
            "standby",
            "shop",
            "db",
            "db-0",
            now,
            now,
            values,
            Encoding.Compression.NONE,
            /* keyId= */ "",
            List.of());
    ArchiveSettings.of(primary.instance())
        .store(primary.agent())
        .publish(
            place.prefix(),
            ManifestAuthentication.sign(place, manifest, Place.allKeys(bench.context(copy))));
  }

  private String folder(String side) {
    return Place.of("destination", side).of(primary.instance().identity()).toString();
  }
}
