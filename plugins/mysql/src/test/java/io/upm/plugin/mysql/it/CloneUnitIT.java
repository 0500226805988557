package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One real server is cloned from another, and then replicates from it. */
class CloneUnitIT {
  private static final String GTIDS = "SELECT REPLACE(@@GLOBAL.gtid_executed, '\\n', '')";
  private static final String UUID = "SELECT @@server_uuid";

  /** This password has characters that could end a statement early. */
  private static final String SECRET = "it's \"ü漢\" \\n #;-- $(x) %s";

  static List<String> images() {
    return List.of(new LocalImages("mysql").all().getFirst());
  }

  @ParameterizedTest
  @MethodSource("images")
  void aUnitGetsTheDataOfAnotherAndFollowsIt(String image) throws IOException {
    Map<String, String> secrets = Map.of("root", "root secret", "replication", SECRET);
    try (MysqlUnit donor =
            MysqlUnit.running(
                MysqlUnit.Plan.of(image, MysqlEngine.ASYNC, 0).withAccounts(Map.of(), secrets));
        MysqlUnit unit =
            MysqlUnit.running(
                MysqlUnit.Plan.of(image, MysqlEngine.ASYNC, 1).withAccounts(Map.of(), secrets))) {
      donor.run("SET GLOBAL super_read_only = OFF");
      donor.run("SET GLOBAL read_only = OFF");
      donor.run("CREATE DATABASE shop");
      donor.run("CREATE TABLE shop.t (n INT PRIMARY KEY, what TEXT)");
      donor.run("INSERT INTO shop.t VALUES (1, 'naïve 🦆')");
      // A clone inherits the replication settings of its donor.
      donor.run("CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.2', SOURCE_USER = 'nobody'");
      assertThatThrownBy(() -> ReplicaBackups.backUp(unit, new FolderStore(unit.box()), null))
          .hasMessageStartingWith("unit db-1 has no transactions and isn't connected to a source");
      unit.stop();
      refusals(donor, unit);
      var backups = new ReplicaBackups(donor, unit);

      ActionResult result = clone("db-0", "true", donor, unit);

      assertThat(result.message())
          .startsWith("the data of unit db-0 was cloned; the previous data stays in replaced-");
      assertThat(result.values()).containsEntry("gtidExecuted", donor.value(GTIDS));
      assertThat(leftovers(unit)).isEmpty();
      unit.start();
      assertThat(unit.value(GTIDS)).isEqualTo(donor.value(GTIDS));
      assertThat(unit.value("SELECT what FROM shop.t")).isEqualTo("naïve 🦆");
      assertThat(unit.value(UUID)).isNotEqualTo(donor.value(UUID));
      assertThat(unit.rows("SHOW REPLICA STATUS")).isEmpty();
      follows(donor, unit);
      backups.nameWhatTheReplicaCantArchive();
      backups.bringBackEventsThatRun();
    }
  }

  private static void refusals(MysqlUnit donor, MysqlUnit unit) throws IOException {
    assertThatThrownBy(() -> clone("db-0", null, donor, unit))
        .hasMessageStartingWith("spec.parameters.overwrite is missing: ");
    for (String other : List.of("db-1", "db-7")) {
      assertThatThrownBy(() -> clone(other, "true", donor, unit))
          .hasMessage("spec.parameters.donor: \"%s\" is not allowed: one of db-0".formatted(other));
    }
    assertThatThrownBy(() ->
            new CloneUnit(InstantSource.system())
                .run(
                    new CloneUnit.Parameters("db-0", "true", null, null, null),
                    context(donor, unit, EngineVersion.parse("8.0.26"))))
        .hasMessageContaining(
            "and this one 8.0.26, so its data can't be cloned: run the same version on both");
    donor.run("REVOKE BACKUP_ADMIN ON *.* FROM replication@'%'");
    assertThatThrownBy(() -> clone("db-0", "true", donor, unit))
        .hasMessageContaining("GRANT BACKUP_ADMIN ON *.* TO 'replication'@'%'");
    donor.run("GRANT BACKUP_ADMIN ON *.* TO replication@'%'");
    donor.run("CREATE TABLE shop.old (n INT) ENGINE=MyISAM");
    assertThatThrownBy(() -> clone("db-0", "true", donor, unit))
        .hasMessageContaining("table shop.old (MyISAM) doesn't use InnoDB");
    donor.run("DROP TABLE shop.old");
    // This error appears only after the clone has begun, so its preparations must be cleaned up.
    donor.run("ALTER USER replication@'%' ACCOUNT LOCK");
    assertThatThrownBy(() -> clone("db-0", "true", donor, unit))
        .hasMessageStartingWith("unit db-0 can't be cloned: ")
        .hasMessageNotContaining("漢");
    donor.run("ALTER USER replication@'%' ACCOUNT UNLOCK");
    assertThat(leftovers(unit)).isEmpty();
    assertThat(MysqlDataLayout.of(unit.instance()).server()).exists();
  }

  private static void follows(MysqlUnit donor, MysqlUnit unit) {
    unit.run(
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %d,"
                .formatted(donor.box().address(), donor.box().port())
            + " SOURCE_USER = 'root', SOURCE_PASSWORD = 'root secret',"
            + " SOURCE_AUTO_POSITION = 1, SOURCE_SSL = 1");
    unit.run("START REPLICA");
    donor.run("INSERT INTO shop.t VALUES (2, 'later')");
    DataSafety.verify(
        "the clone has every row of its donor",
        () ->
            await()
                .untilAsserted(
                    () -> assertThat(unit.value("SELECT COUNT(*) FROM shop.t")).isEqualTo("2")));
  }

  private static ActionResult clone(
      String name, @Nullable String overwrite, MysqlUnit donor, MysqlUnit unit) {
    return new CloneUnit(InstantSource.system())
        .run(
            new CloneUnit.Parameters(name, overwrite, null, null, null),
            context(donor, unit, unit.instance().version()));
  }

  /** The units of a real set share one port, but each container here has its own. */
  static ActionContext context(MysqlUnit donor, MysqlUnit unit, EngineVersion version) {
    return new MysqlUnitContext(unit) {
      @Override
      public Instance instance() {
        Instance own = super.instance();
        return new Instance(
            own.identity(),
            version,
            own.mode(),
            own.limits(),
            own.layout(),
            own.settings(),
            Map.of("mysql", donor.box().port()),
            List.of(peer(donor), peer(unit)));
      }
    };
  }

  private static Peer peer(MysqlUnit unit) {
    Instance.Identity identity = unit.instance().identity();
    return new Peer(identity.unit(), identity.ordinal(), unit.box().address());
  }

  private static List<Path> leftovers(MysqlUnit unit) throws IOException {
    try (var content = Files.list(unit.data())) {
      return content.filter(path -> path.getFileName().toString().startsWith(".")).toList();
    }
  }
}
