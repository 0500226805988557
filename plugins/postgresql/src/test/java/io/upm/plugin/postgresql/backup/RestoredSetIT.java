package io.upm.plugin.postgresql.backup;

import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.awaitArchived;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.rows;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.switchWal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.it.PostgresLoop;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.instance.Peer;
import io.upm.testkit.DataSafety;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests archiving and restores together with the replication topology. */
@EnabledIfSystemProperty(named = "upm.long", matches = "true", disabledReason = "only with --long")
class RestoredSetIT {
  @Test
  void newSetBeginsWithAllThatWasArchivedAcrossASwitchover(@TempDir Path directory) {
    try (var bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getFirst(), directory)) {
      List<PostgresUnit> first = pair(bench);
      first.forEach(unit -> bench.archiving(unit).start());
      var loop = new PostgresLoop(first);
      loop.settle();
      loop.primary().sql("CREATE TABLE t (n int)", "INSERT INTO t VALUES (0)");
      Map<String, String> backup = bench.backUp(first.getLast(), "full");
      loop.primary().sql("INSERT INTO t VALUES (1)");
      loop.follow(PostgresLoop.set(first).withRestarting("pg-0"));
      loop.settle();
      assertThat(loop.primary()).isSameAs(first.getLast());
      loop.primary().sql("INSERT INTO t VALUES (2)");
      switchWal(loop.primary());
      awaitArchived(loop.primary());

      List<PostgresUnit> second = pair(bench);
      assertThat(bench.restore(second.getFirst(), backup, "latest").values()).containsKey("lsn");
      assertThat(bench.restore(second.getLast(), backup, "latest").message())
          .contains("nothing is restored here");
      second.forEach(PostgresUnit::start);
      var anew = new PostgresLoop(second);
      anew.settle();

      anew.primary().sql("INSERT INTO t VALUES (3)");
      DataSafety.verify(
          "the standby of the restored set has every row",
          () ->
              await()
                  .atMost(PostgresUnit.PATIENCE)
                  .ignoreExceptions()
                  .untilAsserted(() -> assertThat(rows(second.getLast())).isEqualTo("0,1,2,3")));
    }
  }

  private static List<PostgresUnit> pair(ObjectStoreFixture bench) {
    var units = List.of(bench.unit(PostgresEngine.ASYNC, 0), bench.unit(PostgresEngine.ASYNC, 1));
    List<Peer> peers =
        units.stream()
            .map(unit -> unit.instance().identity())
            .map(who -> new Peer(who.unit(), who.ordinal(), who.host()))
            .toList();
    units.forEach(unit -> unit.become(unit.instance().version(), Map.of(), peers));
    return units;
  }
}
