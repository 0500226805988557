package io.upm.plugin.mysql.replication;

import static io.upm.plugin.mysql.replication.MysqlModel.gtids;
import static io.upm.plugin.mysql.replication.MysqlModel.preferring;
import static io.upm.plugin.mysql.replication.MysqlModel.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.topology.LongWriteWait;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.client.BlockingWriters;
import io.upm.plugin.mysql.client.Channel;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Server {@code b} is to take over from {@code a}. */
class MysqlSwitchoverTest extends DecideScene {
  private static final int STEPS = 60;

  @BeforeEach
  void requestSwitchover() {
    requestSwitchover("rpl_semi_sync");
  }

  private void requestSwitchover(String mode) {
    running(mode);
    model.spec = preferring("b", model.spec);
  }

  /** Applies decisions until there is nothing to do, or a step of that kind is done. */
  private Decision until(String kind) {
    for (int round = 0; round < STEPS; round++) {
      Decision decision = model.decide();
      if (decision instanceof WaitFor || decision instanceof Nothing) {
        return decision;
      }
      model.apply(decision);
      if (decision instanceof Perform perform && perform.step().kind().equals(kind)) {
        return decision;
      }
    }
    throw new AssertionError(kind + " was not decided: " + model.decide());
  }

  private void abandons(String why) {
    Decision decision = model.decide();
    assertThat(decision)
        .isInstanceOfSatisfying(
            Remember.class,
            remember -> {
              assertThat(remember.reason()).contains("is abandoned").contains(why);
              assertThat(remember.memory().intent()).isEmpty();
            });
    model.apply(decision);
  }

  private void writesAreBackOnA() {
    assertThat(until("nothing")).isInstanceOf(WaitFor.class);
    assertThat(model.open()).extracting(server -> server.name).containsExactly("a");
    assertThat(model.memory.source()).contains("a");
    assertThat(model.server("b").source).isEqualTo("a");
    waitsFor("the switchover to b can be retried. The last attempt was abandoned");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rpl_async", "rpl_semi_sync"})
  void goesStepByStepAndLosesNothing(String mode) {
    requestSwitchover(mode);
    model.server("a").has(gtids("a", 1, 12));
    var steps = new ArrayList<String>();
    for (Decision next = model.decide(); !(next instanceof Nothing); next = model.decide()) {
      model.apply(next);
      model.replicate();
      steps.add(
          next instanceof Perform perform
              ? perform.step().kind() + " " + perform.step().node()
              : "remember " + model.memory.source().orElseThrow());
    }

    assertThat(steps)
        .containsSubsequence(
            "remember a",
            "set-read-only a",
            "prepare-source b",
            "remember b",
            "open-for-writes b",
            "follow a");
    assertThat(model.server("c").source).isEqualTo("b");
    assertThat(model.memory.source()).contains("b");
    assertThat(model.memory.intent()).isEmpty();
    assertThat(model.memory.epoch()).isGreaterThan(1);
    assertThat(model.server("b").executed).isEqualTo(gtids("a", 1, 12));
    assertThat(model.server("b").waits).isEqualTo(mode.equals("rpl_semi_sync"));
    assertThat(model.server("a").waits).isFalse();
    assertThat(model.open()).extracting(server -> server.name).containsExactly("b");
  }

  /** Between two statements of a batch job, no write is old enough to be an obstacle. */
  @Test
  void disconnectsRecentWritersOnceItHasWaitedForALongWrite() {
    model.memory = model.memory.with(LongWriteWait.SINCE, Instant.EPOCH.toString());

    var makeReadOnly = (Perform) until(MysqlSteps.MAKE_READ_ONLY);

    assertThat(makeReadOnly.step().arguments())
        .containsEntry(MysqlSteps.END_WRITES, BlockingWriters.RECENT);
  }

  /** Each status update between these steps would keep clients waiting longer. */
  @Test
  void isMadeWritableRightAfterItIsRecordedWithItsQuorum() {
    until(MysqlSteps.PREPARE);
    model.apply(model.decide());
    assertThat(model.memory.source()).contains("b");
    assertThat(model.memory.facts()).containsEntry(SemiSyncQuorum.MEMBERS, "a,c");

    opensWith("c");
    model.apply(model.decide());
    assertThat(model.server("c").source).isEqualTo("b");
    assertThat(model.server("b").state().semiSync().clients()).isEqualTo(1);
  }

  @Test
  void waitsForTheOldSourceToFollowOnlyIfNobodyElseAcknowledges() {
    model.server("a").acknowledges = true;
    until(MysqlSteps.PREPARE);
    model.apply(model.decide());

    opensWith("c");
    model.server("c").acknowledges = false;
    opensWith("a");
  }

  @Test
  void doesNotWaitForTheOldSourceIfAReplicaHasConnectedToTheSuccessor() {
    model.server("a").acknowledges = true;
    assertThat(((Perform) until(MysqlSteps.MAKE_READ_ONLY)).step().argument(MysqlSteps.REPLICAS))
        .isEqualTo("c");
    model.server("c").source = "b";
    until(MysqlSteps.PREPARE);
    model.apply(model.decide());

    opensWith("");
  }

  private void opensWith(String replicas) {
    assertThat(model.decide())
        .isInstanceOfSatisfying(
            Perform.class,
            perform -> {
              assertThat(perform.step().kind()).isEqualTo(MysqlSteps.MAKE_WRITABLE);
              assertThat(perform.step().argument(MysqlSteps.REPLICAS)).isEqualTo(replicas);
            });
  }

  @Test
  void waitsForNoReplicaThatCanNotFollowAtOnce() {
    until(MysqlSteps.PREPARE);
    model.apply(model.decide());

    model.server("a").reachable = false;
    opensWith("");
    model.server("a").reachable = true;
    model.server("c").retrieved = gtids("a", 1, 12);
    model.server("b").has(gtids("a", 1, 12));
    opensWith("");
    model.server("c").has(gtids("a", 1, 12));
    opensWith("c");
    model.server("c").acknowledges = false;
    opensWith("");
  }

  @Test
  void beginsOnlyWithACandidateThatFollowsClosely() {
    model.server("b").lag = 6;
    waitsFor(
        "b can take over from the source a. The switchover is blocked: it is more than 5 seconds behind");
    model.server("b").lag = 0;
    model.server("b").delay = 3600;
    waitsFor("b delays replication by 3600 seconds (SOURCE_DELAY), which UPM does not support");
    model.server("b").delay = 0;
    model.server("b").plugins = false;
    waitsFor("it lacks the semi-synchronous plugins");
    model.server("b").plugins = true;
    model.server("b").applierError = new Channel.Error(1062, "duplicate", 1);
    waitsFor("b can't apply what it received (error 1062)");
    model.server("b").reachable = false;
    waitsFor("it is unreachable");

    assertThat(model.open()).extracting(server -> server.name).containsExactly("a");
    assertThat(model.memory.intent()).isEmpty();
  }

  @Test
  void waitsForEveryTransactionOfTheReadOnlySource() {
    until(MysqlSteps.MAKE_READ_ONLY);
    model.server("a").has(gtids("a", 1, 14));

    waitsFor("b has every transaction of a; missing: " + MysqlModel.uuid("a") + ":10-14");

    model.replicate();
    assertThat(until(MysqlSteps.MAKE_WRITABLE)).isInstanceOf(Perform.class);
  }

  @Test
  void isAbandonedAtTheDeadlineAndNotTriedAgainAtOnce() {
    until(MysqlSteps.MAKE_READ_ONLY);
    model.server("a").has(gtids("a", 1, 14));
    model.now = model.now.plus(MysqlSwitchover.TIMEOUT);

    abandons("it did not finish within 20 s: b lacks " + MysqlModel.uuid("a") + ":10-14");
    writesAreBackOnA();

    model.replicate();
    model.now = model.now.plus(SourceWish.RETRY);
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("b");
    assertThat(model.memory.facts())
        .containsOnlyKeys("sourceUuid", "wish", "acknowledgers", "promise", "data");
  }

  @ParameterizedTest
  @ValueSource(strings = {MysqlSteps.MAKE_READ_ONLY, MysqlSteps.PREPARE})
  void isAbandonedWhenTheCandidateIsLost(String after) {
    until(after);
    model.server("b").reachable = false;

    abandons("b is unreachable");
    assertThat(until(MysqlSteps.MAKE_WRITABLE)).isInstanceOf(Perform.class);
    assertThat(model.open()).extracting(server -> server.name).containsExactly("a");
    model.server("b").reachable = true;
    writesAreBackOnA();
  }

  @ParameterizedTest
  @ValueSource(strings = {MysqlSteps.MAKE_READ_ONLY, MysqlSteps.PREPARE})
  void isAbandonedWhenTheRequestIsWithdrawn(String after) {
    until(after);
    model.spec = spec("rpl_semi_sync");

    abandons("the spec now prefers another source");
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.open()).extracting(server -> server.name).containsExactly("a");
    assertThat(model.memory.facts())
        .containsOnlyKeys("sourceUuid", "wish", "acknowledgers", "promise", "data");
  }

  @Test
  void isAbandonedWhenTheCandidateCanNotApply() {
    until(MysqlSteps.MAKE_READ_ONLY);
    model.server("b").applierError = new Channel.Error(1062, "duplicate", 1);

    abandons("b can't apply what it received (error 1062)");
  }

  @Test
  void isAbandonedWhenSomebodyElseOpensTheCandidate() {
    until(MysqlSteps.MAKE_READ_ONLY);
    model.server("b").writable();

    abandons("b was made writable outside UPM");
  }

  @Test
  void promotesNobodyWhileTheOldSourceIsSilent() {
    until(MysqlSteps.MAKE_READ_ONLY);
    model.server("a").reachable = false;

    waitsFor("the old source a is reachable");
    assertThat(model.open()).isEmpty();
  }

  @Test
  void goesOnWhenTheOldSourceIsLostAfterTheNewOneIsRemembered() {
    until(MysqlSteps.PREPARE);
    model.apply(model.decide());
    assertThat(model.memory.source()).contains("b");
    model.server("a").reachable = false;
    model.now = model.now.plusSeconds(3600);

    assertThat(model.settle(ROUNDS)).isInstanceOf(WaitFor.class);
    assertThat(model.open()).extracting(server -> server.name).containsExactly("b");
    assertThat(model.server("c").source).isEqualTo("b");
  }

  @Test
  void aNewSourceThatIsLostBeforeItIsOpenKeepsItsPlace() {
    until(MysqlSteps.PREPARE);
    model.apply(model.decide());
    model.server("b").reachable = false;

    waitsFor("the source b is reachable");
    assertThat(model.open()).isEmpty();
  }

  @Test
  void closesAnOldSourceThatSomebodyOpensAfterThePromotion() {
    until(MysqlSteps.MAKE_WRITABLE);
    model.server("a").writable();

    assertThat(model.decide())
        .isInstanceOfSatisfying(
            Perform.class,
            perform -> {
              assertThat(perform.step().kind()).isEqualTo(MysqlSteps.MAKE_READ_ONLY);
              assertThat(perform.step().node()).isEqualTo("a");
            });
  }

  @Test
  void nothingFailsBackByItself() {
    model.memory =
        new Memory(
            3,
            Optional.of("a"),
            Optional.empty(),
            Map.of("sourceUuid", MysqlModel.uuid("a"), "wish", "b"));

    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("a");

    model.spec = spec("rpl_semi_sync");
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    model.spec = preferring("b", model.spec);
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void goesThereAndBack() {
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    long epoch = model.memory.epoch();
    model.spec = spec("rpl_semi_sync");

    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);

    assertThat(model.memory.source()).contains("a");
    assertThat(model.memory.epoch()).isGreaterThan(epoch);
  }

  @Test
  void reportsTheSwitchoverAndItsDeadline() {
    model.apply(model.decide());

    Intent intent = model.memory.intent().orElseThrow();
    assertThat(intent.kind()).isEqualTo("switchover");
    assertThat(intent.deadline()).isEqualTo(intent.began().plus(MysqlSwitchover.TIMEOUT));
    assertThat(List.of(intent.target(), intent.notes().get("from"))).containsExactly("b", "a");
  }

  @Test
  void isAbandonedOnceAStepHasFailedForTwoSeconds() {
    Step step = ((Perform) until(MysqlSteps.MAKE_READ_ONLY)).step();
    var failures = new SwitchoverFailures();
    failures.add(step, model.now, model.now.plusSeconds(1), "a lock");
    assertThat(failures.lasting(MysqlModel.uuid("a"))).isEmpty();

    failures.add(step, model.now.plusSeconds(2), model.now.plusSeconds(2), "a lock");
    model.switchoverFailures = failures.lasting(MysqlModel.uuid("a")).stream().toList();

    abandons("a lock");
    writesAreBackOnA();
  }
}
