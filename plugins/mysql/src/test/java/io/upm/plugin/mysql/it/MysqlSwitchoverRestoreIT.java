package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.backup.pitr.PromotionPoint;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Restores across a switchover, the switch back and a forced promotion, from one backup. One server
 * plays both sets in turn.
 */
class MysqlSwitchoverRestoreIT implements AgentContext {
  private static final String EAST = "s3://backups/east/";
  private static final String WEST = "s3://backups/west/";

  private final MysqlUnit unit =
      MysqlUnit.running(
          MysqlUnit.Plan.of(
              new LocalImages("mysql").newestUnlessLong().getLast(), MysqlEngine.STANDALONE, 0));
  private final FolderStore store = new FolderStore(unit.box());
  private long epoch;

  @AfterEach
  void removeServer() {
    unit.close();
  }

  @Test
  void everyTimeIsRestorableUntilLogsAreDeleted() {
    unit.run("CREATE DATABASE shop");
    unit.run("CREATE TABLE shop.t (n INT PRIMARY KEY)");
    String backup = backUp(EAST);
    insert(1);
    archive(EAST);
    recordTakeover(folder(EAST), folder(WEST), /* fork= */ Optional.empty());
    recordPromotion();
    Instant beforeFirstUpload = insert(2);
    insert(3);
    assertThat(archive(WEST)).startsWith("now inherited=");
    recordTakeover(folder(WEST), folder(EAST), /* fork= */ Optional.empty());
    recordPromotion();
    Instant fork = insert(4);
    insert(99);
    assertThat(archive(EAST)).startsWith("now oldest=");

    // The promoted set has only the first part of the last file.
    assertThat(restore(backup, fork.toString(), WEST)).isEqualTo("1,2,3,4");
    recordTakeover(folder(EAST), folder(WEST), Optional.of(fork));
    recordPromotion();
    insert(5);
    assertThat(archive(WEST)).startsWith("now inherited=");

    assertThat(restore(backup, beforeFirstUpload.toString(), EAST)).isEqualTo("1,2");
    assertThat(restore(backup, "latest", EAST)).isEqualTo("1,2,3,4,99");
    assertThat(restore(backup, "latest", WEST)).isEqualTo("1,2,3,4,5");

    backUp(WEST);
    assertThat(archive(WEST)).startsWith("now inherited=");
    store.remove(Place.of("logs", folder(EAST).replaceFirst("/$", "_logs")).prefix());
    assertThat(archive(WEST)).matches("now \\S+/\\S+ inherited=.*");
    store.remove(Place.of("backup", backup).prefix());
    assertThat(archive(WEST)).contains("oldest=");
  }

  private Instant insert(int row) {
    unit.run("INSERT INTO shop.t VALUES (%d)".formatted(row));
    return Instant.now();
  }

  private void recordPromotion() {
    new PromotionPoint(unit.instance())
        .write(GtidSet.parse(unit.value("SELECT @@gtid_executed")), /* isDetached= */ false);
  }

  private String backUp(String side) {
    var parameters = new LogicalBackup.Parameters(side, null, null, "none", null, null, null, null);
    return new LogicalBackup(clock())
        .run(parameters, context())
        .values()
        .getOrDefault("backup", "");
  }

  /** Runs an archiver until it has uploaded and audited, and returns its report. */
  private String archive(String side) {
    // The names of archive generations have whole seconds.
    Instant nextSecond = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    Awaitility.await().until(() -> Instant.now().isAfter(nextSecond));
    Instance archiving = unit.archivingTo(side);
    try (var archiver = new BinlogArchiver(this)) {
      var _ = archiver.flush(archiving);
      return ArchiveReportCodec.textIn(archiver.onProbe(archiving, Health.down(""))).orElseThrow();
    }
  }

  private String restore(String backup, String until, String side) {
    String history = side.equals(EAST) ? null : folder(side);
    unit.stop();
    new MysqlRestore(clock())
        .run(
            new MysqlRestore.Parameters(
                backup, null, null, "true", until, history, null, null, null),
            context());
    unit.start();
    return unit.value("SELECT GROUP_CONCAT(n ORDER BY n) FROM shop.t");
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
            "mysql",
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
    store.publish(place.prefix(), manifest);
  }

  private String folder(String side) {
    return Place.of("destination", side).of(unit.instance().identity()).toString();
  }

  private ActionContext context() {
    return new MysqlUnitContext(unit) {
      @Override
      public Optional<Password> secret(String key) {
        return Optional.empty();
      }
    }.withStore(store);
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return store;
  }

  @Override
  public Accounts accounts() {
    return context().accounts();
  }

  @Override
  public ProcessRunner processes() {
    return unit.processes();
  }

  @Override
  public Clock clock() {
    return Clock.systemUTC();
  }
}
