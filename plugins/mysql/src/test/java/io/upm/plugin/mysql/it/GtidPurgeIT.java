package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.action.GtidPurge;
import io.upm.spi.action.ActionResult;
import io.upm.testkit.engine.LocalImages;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests setting {@code gtid_purged} on a real server. */
class GtidPurgeIT {
  private static final String OTHER = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
  private static final String MORE = "4e11fa47-71ca-11e1-9e33-c80aa9429562";

  static List<String> images() {
    return new LocalImages("mysql").oldestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void areAddedToThoseThatItHasAndSurviveARestart(String image) {
    try (MysqlUnit unit = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      unit.run("CREATE DATABASE shop");
      String own = executed(unit);

      ActionResult first = run(unit, OTHER + ":1-5, " + MORE + ":7");
      assertThat(first.message()).isEqualTo("added %s:1-5,%s:7".formatted(OTHER, MORE));
      ActionResult second = run(unit, OTHER + ":3-9," + own);
      assertThat(second.message()).isEqualTo("added %s:6-9".formatted(OTHER));
      assertThat(run(unit, OTHER + ":1-9").message())
          .isEqualTo("the server has already executed all of them");

      assertThat(executed(unit)).contains(own, OTHER + ":1-9", MORE + ":7");
      assertThat(second.values().get("gtidExecuted")).isEqualTo(executed(unit));
      unit.kill();
      unit.start();
      assertThat(executed(unit)).isEqualTo(second.values().get("gtidExecuted"));

      unit.run(
          "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.2', SOURCE_USER = 'nobody',"
              + " SOURCE_AUTO_POSITION = 1");
      unit.run("START REPLICA IO_THREAD");
      assertThatThrownBy(() -> run(unit, MORE + ":8"))
          .hasMessageContaining(
              "it is a replica, and gets missing transactions through replication");
    }
  }

  /** With this little memory, the performance schema is off and can't list the replicas. */
  @ParameterizedTest
  @MethodSource("images")
  void areRefusedWhereAReplicaWouldMissThemForEver(String image) {
    try (MysqlUnit source = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0));
        MysqlUnit replica =
            MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 1))) {
      assertThat(source.value("SELECT @@performance_schema")).isEqualTo("0");
      replica.run(
          "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %d,"
                  .formatted(source.box().address(), source.box().port())
              + " SOURCE_USER = 'replication', SOURCE_PASSWORD = 'repl secret',"
              + " SOURCE_AUTO_POSITION = 1, SOURCE_SSL = 1");
      replica.run("START REPLICA");
      await()
          .untilAsserted(() ->
              assertThat(replica.rows("SHOW REPLICA STATUS").getFirst())
                  .containsEntry("replica_io_running", "Yes"));

      assertThatThrownBy(() -> run(source, OTHER + ":1-5"))
          .hasMessageContaining("another server replicates from it and would never get them");
      assertThat(executed(source)).doesNotContain(OTHER);
    }
  }

  private static String executed(MysqlUnit unit) {
    return unit.value("SELECT REPLACE(@@GLOBAL.gtid_executed, '\\n', '')");
  }

  private static ActionResult run(MysqlUnit unit, String gtids) {
    return new GtidPurge().run(new GtidPurge.Parameters(gtids, null), new MysqlUnitContext(unit));
  }
}
