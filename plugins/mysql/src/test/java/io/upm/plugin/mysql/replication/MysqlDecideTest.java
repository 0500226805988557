package io.upm.plugin.mysql.replication;

import static io.upm.plugin.mysql.replication.MysqlModel.gtids;
import static io.upm.plugin.mysql.replication.MysqlModel.preferring;
import static io.upm.plugin.mysql.replication.MysqlModel.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MysqlDecideTest extends DecideScene {
  @ParameterizedTest
  @ValueSource(strings = {"rpl_async", "rpl_semi_sync"})
  void setsUpFreshServers(String mode) {
    running(mode);

    boolean semiSync = mode.equals("rpl_semi_sync");
    assertThat(model.open()).singleElement().hasFieldOrPropertyWithValue("name", "a");
    assertThat(model.server("b").source).isEqualTo("a");
    assertThat(model.server("c").source).isEqualTo("a");
    assertThat(model.server("a").waits).isEqualTo(semiSync);
    assertThat(model.server("b").acknowledging).isEqualTo(semiSync);
    assertThat(model.memory.source()).contains("a");
    assertThat(model.memory.epoch()).isEqualTo(1);
    assertThat(model.decide()).isInstanceOf(Nothing.class);
  }

  @Test
  void commitsWaitForReplicasBeforeTheFirstWriteIsTaken() {
    while (model.server("a").superReadOnly) {
      assertThat(model.open()).isEmpty();
      model.apply(model.decide());
    }
    assertThat(model.server("a").waits).isTrue();
  }

  @Test
  void opensNobodyBeforeEverybodyWasSeen() {
    model.server("c").reachable = false;
    waitsFor("not yet: c");

    model.server("c").reachable = true;
    model.server("a").reachable = false;
    waitsFor("not yet: a");
  }

  @Test
  void doesNotWaitForIsolatedServers() {
    model = new MysqlModel(spec("rpl_async", "c"));
    model.server("c").reachable = false;

    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.server("a").superReadOnly).isFalse();
  }

  @Test
  void opensNobodyWhileAnotherHasMoreData() {
    model.server("b").has(gtids("b", 1, 3));
    waitsFor("a has every transaction; it still lacks these from b");
  }

  @Test
  void adoptsARunningClusterWithoutTouchingIt() {
    running("rpl_semi_sync").memory = Memory.EMPTY;

    assertThat(model.decide())
        .isInstanceOfSatisfying(
            Decision.Remember.class,
            remember -> assertThat(remember.memory().source()).contains("a"));
    assertThat(model.settle(4)).isInstanceOf(Nothing.class);
  }

  @Test
  void adoptsTheActualSourceNotThePreferredOne() {
    var cluster = running("rpl_semi_sync");
    model = new MysqlModel(preferring("b", cluster.spec));
    model.servers.putAll(cluster.servers);

    model.apply(model.decide());

    assertThat(model.memory.source()).contains("a");
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("a");
  }

  @Test
  void closesAFreshServerThatIsWritable() {
    model.server("b").writable();
    decides(MysqlSteps.MAKE_READ_ONLY, "b");
  }

  @Test
  void touchesNobodyWhenTwoUnknownHistoriesAreWritable() {
    model.server("a").writable().has(gtids("a", 1, 5));
    model.server("b").writable().has(gtids("b", 1, 5));
    waitsFor("only one server is writable");
  }

  @Test
  void closesASecondWritableServerAtOnce() {
    running("rpl_semi_sync").server("c").writable();
    decides(MysqlSteps.MAKE_READ_ONLY, "c");

    model.server("c").has(gtids("c", 1, 1));
    decides(MysqlSteps.MAKE_READ_ONLY, "c");
  }

  @Test
  void reopensTheSourceAfterARestart() {
    running("rpl_semi_sync").server("a").restart();

    decides(MysqlSteps.MAKE_WRITABLE, "a");
    model.apply(model.decide());
    assertThat(model.decide()).isInstanceOf(Nothing.class);
  }

  @Test
  void makesTheSourceWritableAgainThoughAReplicaIsUnreachable() {
    running("rpl_semi_sync").server("a").restart();
    model.server("b").reachable = false;

    model.settle(ROUNDS);

    assertThat(model.server("a").superReadOnly).isFalse();
  }

  @Test
  void keepsARestartedSourceReadOnlyWhenAReplicaHasMore() {
    running("rpl_semi_sync").server("a").restart();
    model.server("a").has(gtids("a", 1, 8));

    waitsFor("a has every transaction; it still lacks these from b");
  }

  @Test
  void keepsARestartedSourceReadOnlyWhenAReplicaHasReceivedMore() {
    running("rpl_semi_sync").server("a").restart();
    model.server("b").retrieved = gtids("a", 9, 10);

    waitsFor(
        "a has every transaction; it still lacks these from b: " + MysqlModel.uuid("a") + ":10");
  }

  @Test
  void leavesAWritableServerWithMoreDataToTheUserWhileTheSourceIsReadOnly() {
    running("rpl_semi_sync").server("a").restart();
    model.server("b").writable().has(gtids("a", 1, 12));

    waitsFor(
        "no other server is writable. Currently b is writable, and has transactions that a lacks");
  }

  @Test
  void leavesOnlyOneOfTwoSuchServersWritable() {
    running("rpl_semi_sync").server("a").restart();
    model.server("b").writable().has(gtids("a", 1, 12));
    model.server("c").writable().has(gtids("a", 1, 11));

    decides(MysqlSteps.MAKE_READ_ONLY, "c");
  }

  @Test
  void keepsAnEmptySourceInThePlaceOfTheOldOneReadOnly() {
    running("rpl_async").server("a").restart();
    model.server("a").uuid = MysqlModel.uuid("new");
    model.server("a").has(io.upm.plugin.mysql.client.GtidSet.EMPTY);
    waitsFor("a has the data that it had as the source");

    model.server("b").reachable = false;
    model.server("c").reachable = false;
    waitsFor("a has the data that it had as the source");

    model.server("a").writable();
    decides(MysqlSteps.MAKE_READ_ONLY, "a");
  }

  @Test
  void doesNotAdviseRebuildingAReplicaFromAnEmptySourceThatRanFlush() {
    running("rpl_async").server("a").restart();
    model.server("a").uuid = MysqlModel.uuid("new");
    model.server("a").has(gtids("new", 1, 1));

    assertThat(advice()).contains("upm promote --to b").doesNotContain("rebuild");
  }

  @Test
  void offersToRebuildAReplicaFromASourceThatWasRestoredFromAnOlderBackup() {
    running("rpl_async").server("a").restart();
    model.server("a").uuid = MysqlModel.uuid("restored");
    model.server("a").has(gtids("a", 1, 5));

    assertThat(advice()).contains("or rebuild b, which discards " + gtids("a", 6, 9));
  }

  private String advice() {
    return ((Decision.WaitFor) next()).unblock();
  }

  @Test
  void acceptsASourceThatCameBackWithAllData() {
    running("rpl_semi_sync").server("a").restart();
    model.server("a").uuid = MysqlModel.uuid("restored");

    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.facts()).containsEntry("sourceUuid", MysqlModel.uuid("restored"));
    assertThat(model.memory.epoch()).isEqualTo(2);
  }

  @Test
  void promotesNobodyInThePlaceOfASourceWhoseCommitsNeededNoReplica() {
    running("rpl_async").server("a").reachable = false;
    model.server("b").running = false;

    waitsFor("the source a is reachable");
  }

  @Test
  void acceptsASourceThatTheUserMadeByHand() {
    var cluster = running("rpl_semi_sync");
    model = new MysqlModel(preferring("b", cluster.spec));
    model.servers.putAll(cluster.servers);
    model.memory = cluster.memory;
    model.server("a").restart();
    model.server("b").writable().source = null;

    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("b");
    assertThat(model.memory.epoch()).isEqualTo(2);
    assertThat(model.server("a").source).isEqualTo("b");
    assertThat(model.open()).singleElement().hasFieldOrPropertyWithValue("name", "b");
  }

  @Test
  void touchesNobodyWhileTheSourceIsNotInTheSpec() {
    running("rpl_semi_sync").memory = model.memory.withSource("gone");
    model.server("b").running = false;
    waitsFor("the source gone is listed in the spec");
  }

  @Test
  void touchesNobodyWhenTwoNamesStandForOneServer() {
    running("rpl_semi_sync").server("b").uuid = MysqlModel.uuid("a");
    model.server("b").writable();
    waitsFor("a and b are different servers");
  }

  @Test
  void leavesAnIntentOfAnotherVersionAlone() {
    running("rpl_semi_sync").memory =
        model.memory.withIntent(
            new Intent("rebalance", "b", 7, MysqlModel.NOW, MysqlModel.NOW, Map.of()));
    model.server("b").running = false;
    waitsFor("rebalance of b ends");
  }

  @Test
  void forgetsWhomASourceUsedToFollow() {
    model.server("a").source = "c";
    model.server("a").running = false;
    decides(MysqlSteps.RESET_REPLICA, "a");
  }

  @Test
  void opensNobodyWhoReplicates() {
    model.server("a").follow("c");
    waitsFor("a no longer replicates from c.db");
  }

  @Test
  void statusDoesNotChangeWithTheClock() {
    model.server("c").reachable = false;
    MysqlObservation seen = model.observe();
    var later = new MysqlObservation(seen.at().plusSeconds(600), seen.servers(), seen.evidence());

    assertThat(MysqlDecide.decide(new MysqlSituation(model.spec, later, model.memory)))
        .isEqualTo(model.decide());
  }
}
