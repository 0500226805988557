package io.upm.plugin.mysql.replication;

import static io.upm.plugin.mysql.replication.MysqlModel.gtids;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.UnsafeCrash;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Failover;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.NodeReport;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers come back from a crash with all their GTIDs, but possibly without some rows. */
class CrashedServersTest extends DecideScene {
  private int crashes;

  @BeforeEach
  void start() {
    running("rpl_semi_sync");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rpl_semi_sync", "rpl_async"})
  void anIntactReplicaTakesOverAndTheOldSourceIsRecloned(String mode) {
    running(mode);
    crash("a");

    Call clone = reclones("a");

    assertThat(model.open()).containsExactly(model.server("b"));
    assertThat(clone.parameters()).containsEntry("diverged", "true");
    finish(clone);
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
  }

  @Test
  void aFailoverGoesOnWhenTheCrashedSourceAnswersAgain() {
    model.server("a").reachable = false;
    model.apply(next());
    model.server("a").reachable = true;
    crash("a");

    decides(MysqlSteps.STOP_RECEIVING, "b");
  }

  @Test
  void restartedReplicasFirstFetchTheRestOfTheBinaryLog() {
    model.server("b").restart();
    model.server("c").restart();
    model.server("a").has(gtids("a", 1, 12));
    crash("a");

    reclones("a");

    assertThat(model.open()).containsExactly(model.server("b"));
    assertThat(model.server("b").executed).isEqualTo(gtids("a", 1, 12));
  }

  /** This happens after a power failure with {@code sync_binlog = 0}. */
  @Test
  void aSourceThatLostTheEndOfItsLogWaitsForTheReplicaThatMayHaveIt() {
    model.server("a").has(gtids("a", 1, 7));
    model.server("b").has(gtids("a", 1, 7));
    model.server("c").reachable = false;
    crash("a");

    assertThat(waits().unblock()).startsWith("bring c back");
    assertThat(model.open()).isEmpty();

    model.server("c").reachable = true;
    reclones("a");
    assertThat(model.open()).containsExactly(model.server("c"));
  }

  @Test
  void aCrashedReplicaServesNoReadsAndDoesNotTakeOver() {
    crash("b");
    Call clone = reclones("b");
    assertThat(clone.parameters()).containsEntry("donor", "c");
    assertThat(report("b").route()).isEmpty();
    assertThat(report("b").problem()).contains("innodb_flush_log_at_trx_commit");

    model.spec = MysqlModel.preferring("b", model.spec);
    model.settle(ROUNDS);
    assertThat(model.open()).containsExactly(model.server("a"));

    model.server("a").reachable = false;
    model.settle(ROUNDS);
    assertThat(model.memory.source()).contains("c");
  }

  @Test
  void whenAllCrashTheSourceStaysAndReplicasAreReclonedInTurnAndKeepTheirOldData() {
    crash("a", "b", "c");

    Call first = reclones("b");
    assertThat(model.open()).containsExactly(model.server("a"));
    assertThat(first.parameters()).containsEntry("donor", "a").containsEntry("diverged", "false");

    model.server("b").reachable = false;
    assertThat(model.settle(ROUNDS)).as("c acknowledges meanwhile").isInstanceOf(WaitFor.class);

    finish(first);
    finish(reclones("c"));
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.facts()).doesNotContainKey("toReclone");
    assertThat(report("a").ready()).isTrue();

    crash("a");
    reclones("a");
  }

  @Test
  void theUserDecidesWhenACrashedReplicaHasMoreThanTheCrashedSource() {
    model.server("a").has(gtids("a", 1, 7));
    model.server("b").has(gtids("a", 1, 7));
    crash("a", "b", "c");
    assertThat(waits().unblock()).endsWith("upm promote --to c --accept-data-loss");

    configure(Failover.DEFAULT, new Promotion("c", model.memory.epoch(), true));

    assertThat(reclones("a").parameters()).containsEntry("diverged", "false");
    assertThat(model.open()).containsExactly(model.server("c"));
  }

  @Test
  void withoutAutomaticFailoverStatusNamesThePromotionThatLosesNothing() {
    var manual = new Failover(false, 5);
    configure(manual, new Promotion("b", 0, false));
    crash("a");
    assertThat(waits().unblock()).endsWith("upm promote --to b");

    configure(manual, new Promotion("b", model.memory.epoch(), false));

    reclones("a");
  }

  @Test
  void intactReplicasAreReclonedWhenTheUserKeepsTheCrashedSource() {
    crash("a");
    configure(Failover.DEFAULT, new Promotion("a", model.memory.epoch(), true));

    assertThat(reclones("b").parameters()).containsEntry("diverged", "false");
    assertThat(model.open()).containsExactly(model.server("a"));
  }

  @Test
  void aCrashedReplicaCanBePromotedByHandWhileAFailoverFindsNoOther() {
    crash("b", "c");
    reclones("b");
    model.server("a").reachable = false;
    assertThat(waits().unblock()).endsWith("upm promote --to b --accept-data-loss");

    configure(Failover.DEFAULT, new Promotion("b", model.memory.epoch(), true));
    model.settle(ROUNDS);

    assertThat(model.memory.source()).contains("b");
  }

  private void crash(String... names) {
    for (String name : names) {
      model.server(name).restart();
      model.server(name).unsafeCrash =
          Optional.of(new UnsafeCrash(UnsafeCrash.Cause.RELAXED_FLUSH, name + crashes++));
    }
  }

  private Call reclones(String name) {
    Decision decision = model.settle(ROUNDS);
    assertThat(decision).isInstanceOf(Call.class);
    var call = (Call) decision;
    assertThat(call.action() + " " + call.node()).isEqualTo("clone " + name);
    return call;
  }

  private void finish(Call clone) {
    MysqlModel.Server server = model.server(clone.node());
    server.restart();
    server.reachable = true;
    server.source = null;
    server.uuid = MysqlModel.uuid("clone of " + clone.node());
    server.unsafeCrash = Optional.empty();
  }

  private WaitFor waits() {
    Decision decision = model.settle(ROUNDS);
    assertThat(decision).isInstanceOf(WaitFor.class);
    return (WaitFor) decision;
  }

  private NodeReport report(String name) {
    return MysqlReport.report(model.situation()).nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private void configure(Failover failover, Promotion promotion) {
    MysqlReplicationSpec spec = model.spec;
    model.spec =
        new MysqlReplicationSpec(
            spec.mode(),
            spec.secret(),
            spec.aesSecret(),
            spec.source(),
            spec.replica(),
            spec.service(),
            failover,
            Optional.of(promotion));
  }
}
