package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.spi.topology.SetView;
import io.upm.testkit.DataSafety;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests three servers without agents, which restart in their previous role, and a user who follows
 * the advice in status.
 */
class PostgresExternalServersIT {
  private List<PostgresUnit> hosts;
  private PostgresLoop loop;

  static List<String> images() {
    return PostgresUnit.IMAGES.oldestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void areAdoptedSwitchedOverAndFailedOver(String image) {
    hosts =
        IntStream.range(0, 3)
            .parallel()
            .mapToObj(one -> new PostgresUnit(image, PostgresEngine.STANDALONE, one, 0))
            .toList();
    try (var made = new PostgresLoop(hosts)) {
      loop = made;
      hosts.forEach(host -> host.parameters().put("wal_keep_size", "64MB"));
      PostgresUnit first = hosts.getFirst().start();
      first.sql("CREATE TABLE t AS SELECT 1 AS id");
      hosts.subList(1, 3).parallelStream().forEach(host -> fill(host, first));
      loop.follow(set());
      loop.settle();
      assertThat(first.value("SHOW synchronous_standby_names"))
          .isEqualTo("ANY 1 (upm_pg_1,upm_pg_2)");

      switchesOver(first);
      failsOver(loop.primary());
    }
  }

  private SetView set() {
    return SetView.of(
            "pg", PostgresEngine.SYNC, hosts.stream().map(PostgresUnit::endpoint).toList())
        .build();
  }

  /** Creates a standby with pg_basebackup and standby.signal. */
  private static void fill(PostgresUnit host, PostgresUnit donor) {
    var at = donor.endpoint();
    host.configure();
    host.run(
        "clone",
        new CloneStandby.Parameters(at.name(), "true", at.host(), "" + at.port(), "keep", null));
    StandbyStart.createStandbySignal(host.layout().data());
    host.start();
  }

  private void switchesOver(PostgresUnit old) {
    loop.follow(set().withRestarting("pg-0"));
    assertThat(loop.settleWaiting("pg-0 is a standby").unblock()).contains("standby.signal");
    StandbyStart.createStandbySignal(old.layout().data());
    old.stop();
    old.start();
    loop.settle();
    loop.follow(set());

    assertThat(loop.memory().source()).as(loop::toString).contains("pg-1");
  }

  private void failsOver(PostgresUnit old) {
    old.sql("INSERT INTO t VALUES (2)");
    old.kill();
    loop.until(
        _ -> !loop.primary().equals(old) && NodeReports.anyTakesWrites(loop.lastReport().nodes()));
    loop.primary().sql("INSERT INTO t VALUES (3)");

    old.start();
    var commit = CompletableFuture.runAsync(() -> old.sql("INSERT INTO t VALUES (-1)"));
    DataSafety.verify(
        "the old primary acknowledges no commit",
        () ->
            await()
                .atMost(PostgresUnit.PATIENCE)
                .until(() ->
                    old.value("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
                        .equals("1")));
    assertThat(loop.settleWaiting("its WAL has diverged from the primary's").unblock())
        .contains("pg_rewind");
    DataSafety.verify(
        "the commit on the old primary fails",
        () ->
            assertThat(commit)
                .as("the former primary acknowledges nothing")
                .failsWithin(PostgresUnit.PATIENCE));

    fill(old, loop.primary());
    loop.settle();
    DataSafety.verify(
        "the re-cloned server has exactly the acknowledged rows",
        () ->
            await()
                .atMost(PostgresUnit.PATIENCE)
                .until(() ->
                    old.value("SELECT string_agg(id::text, ',' ORDER BY id) FROM t")
                        .equals("1,2,3")));
  }
}
