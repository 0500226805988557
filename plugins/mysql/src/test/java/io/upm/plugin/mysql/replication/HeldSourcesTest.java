package io.upm.plugin.mysql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The source {@code a} is killed, and its agent keeps it from starting. */
class HeldSourcesTest extends DecideScene {
  private static final String LIFE = "uuid/binlog.000007";

  @BeforeEach
  void isKilled() {
    running("rpl_semi_sync");
    lose("a");
    model.server("a").gone = true;
  }

  /** Returns the decision when the agent reports that it holds back this server's start. */
  private Decision decideWith(String killed) {
    MysqlObservation seen = model.observe();
    return MysqlDecide.decide(
        new MysqlSituation(
            model.spec,
            new MysqlObservation(seen.at(), seen.servers(), seen.evidence(), Map.of(killed, LIFE)),
            model.memory));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 5})
  void anotherServerTakesOverAtOnce(int patienceSeconds) {
    setGracePeriod(patienceSeconds);
    model.apply(next());

    assertThat(model.decide()).as("one that is started again").isInstanceOf(WaitFor.class);
    assertThat(decideWith("a"))
        .isInstanceOfSatisfying(
            Perform.class,
            perform -> assertThat(perform.step().kind()).isEqualTo(MysqlSteps.STOP_RECEIVING));
  }

  @Test
  void itIsStartedWithAllThatItHasWhereSomebodyWantsToWaitForIt() {
    setGracePeriod(30);
    model.apply(next());

    startsAsItIs("a");
  }

  @Test
  void aHeldSourceStartsWithAllItsDataIfNoReplicaCanTakeOver() {
    lose("b");
    model.server("b").gone = true;

    startsAsItIs("a");
  }

  /** On a busy machine, a server may answer late. */
  @Test
  void whoeverIsOnlySlowToAnswerIsWaitedFor() {
    lose("b");

    assertThat(decideWith("a"))
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.predicate()).contains("b answers"));
  }

  /** If the only replica were promoted, no server would acknowledge its commits. */
  @Test
  void itIsTheSourceAgainWhereTheOthersAreTooFewWithoutIt() {
    MysqlReplicationSpec three = MysqlModel.spec("rpl_semi_sync");
    model =
        new MysqlModel(
            new MysqlReplicationSpec(
                three.mode(),
                three.secret(),
                three.aesSecret(),
                three.source(),
                three.replica().subList(0, 1),
                three.service()));
    settles();
    lose("a");
    model.server("a").gone = true;
    model.apply(next());

    startsAsItIs("a");
  }

  @Test
  void aHeldSourceBecomesTheSourceAgainDuringASwitchover() {
    running("rpl_semi_sync");
    model.spec = MysqlModel.preferring("b", model.spec);
    model.apply(next());
    lose("a");

    startsAsItIs("a");
  }

  @Test
  void oneFromWhichAnotherTookOverForgetsWhatThatLacks() {
    setGracePeriod(0);
    settles();
    String source = model.memory.source().orElseThrow();

    assertThat(source).isNotEqualTo("a");
    assertThat(decideWith("a"))
        .isInstanceOfSatisfying(
            Call.class,
            call -> {
              assertThat(call.action()).isEqualTo("cut-log");
              assertThat(call.parameters())
                  .containsEntry("life", LIFE)
                  .containsEntry("known", model.server(source).executed.toString());
            });
  }

  @Test
  void theLastTransactionThatIsKeptIsRecorded() {
    setGracePeriod(0);
    Decision last = next();
    while (model.memory.source().equals(Optional.of("a"))) {
      last = next();
      model.apply(last);
    }

    assertThat(((Remember) last).reason())
        .endsWith(
            "any transaction of a beyond %s:1-9 is discarded".formatted(MysqlModel.uuid("a")));
  }

  /**
   * For example, the source from before a switchover may have transactions that another server
   * lacks.
   */
  @Test
  void anyOtherKeepsAll() {
    setGracePeriod(0);
    settles();
    model.server("a").reachable = true;
    model.server("a").restart();
    settles();
    lose("a");

    startsAsItIs("a");
  }

  /** A user may want to recover data that only this server has. */
  @Test
  void anIsolatedServerKeepsAllItsData() {
    setGracePeriod(0);
    settles();
    MysqlReplicationSpec spec =
        MysqlModel.preferring(
            model.memory.source().orElseThrow(), MysqlModel.spec("rpl_semi_sync"));
    model.spec =
        new MysqlReplicationSpec(
            spec.mode(),
            spec.secret(),
            spec.aesSecret(),
            spec.source(),
            spec.replica().stream()
                .map(one ->
                    new MysqlReplicationSpec.Replica(
                        one.name(), one.host(), one.port(), one.name().equals("a")))
                .toList(),
            spec.service());
    settles();

    startsAsItIs("a");
  }

  private void startsAsItIs(String name) {
    assertThat(decideWith(name))
        .isInstanceOfSatisfying(
            Call.class,
            call -> assertThat(call.parameters()).containsOnly(Map.entry("life", LIFE)));
  }

  private void lose(String name) {
    model.server(name).reachable = false;
  }

  private void settles() {
    assertThat(model.settle(ROUNDS)).isNotInstanceOfAny(Perform.class, Remember.class);
  }

  private void setGracePeriod(int seconds) {
    MysqlReplicationSpec spec = model.spec;
    model.spec =
        new MysqlReplicationSpec(
            spec.mode(),
            spec.secret(),
            spec.aesSecret(),
            spec.source(),
            spec.replica(),
            spec.service(),
            new MysqlReplicationSpec.Failover(true, seconds),
            spec.promotion());
  }
}
