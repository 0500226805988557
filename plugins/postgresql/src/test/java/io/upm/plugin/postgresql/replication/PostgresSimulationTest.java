package io.upm.plugin.postgresql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.Decider;
import io.upm.testkit.simulation.GuardProperty.Guard;
import io.upm.testkit.simulation.GuardProperty;
import io.upm.testkit.simulation.Outcome;
import io.upm.testkit.simulation.Simulation;
import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates replication under faults. No acknowledged write is lost, no old primary acknowledges
 * writes, and the set recovers once the faults end. {@code -Dupm.simulation.histories=100000} runs
 * more histories.
 */
class PostgresSimulationTest {
  private static final long FIRST = Long.getLong("upm.simulation.seed", 1);
  private static final long HISTORIES = Long.getLong("upm.simulation.histories", 600);
  private static final long MOST_FOR_A_MUTANT = Long.getLong("upm.simulation.mutant", 20_000);

  private record Reusable(Memory memory, PostgresObservation observation) {}

  static Outcome run(
      String mode,
      int units,
      Decider<PostgresReplicationSpec, PostgresObservation> decider,
      long first,
      long count) {
    return run(
        world -> new ModelPostgresSet(world, mode, units, /* hasConsumer= */ false),
        decider,
        first,
        count);
  }

  private static Outcome run(
      Function<World, ModelPostgresSet> newModel,
      Decider<PostgresReplicationSpec, PostgresObservation> decider,
      long first,
      long count) {
    // Each history runs on a single thread.
    var model = new ThreadLocal<ModelPostgresSet>();
    var reusable = new ThreadLocal<@Nullable Reusable>();
    return new Simulation<PostgresReplicationSpec, PostgresState, PostgresObservation>(
            world -> {
              reusable.remove();
              model.set(newModel.apply(world));
              return model.get();
            },
            (spec, seen, memory) -> {
              model.get().sees(memory);
              Reusable last = reusable.get();
              // Unlike the runtime, this reuses an observation of any age.
              PostgresObservation used =
                  last != null && last.memory().equals(memory) ? last.observation() : seen;
              Decision decision = decider.decide(spec, used, memory);
              model.get().checkSlot(decision, used);
              reusable.set(
                  decision instanceof Decision.Remember next
                          && new PostgresReplication().reusesObservationAfter(next, memory)
                      ? new Reusable(next.memory(), used)
                      : null);
              return decision;
            },
            Duration.ofSeconds(90))
        .run(first, count);
  }

  @Test
  void keepsItsInvariants() {
    Outcome outcome =
        run(PostgresEngine.SYNC, 3, new PostgresReplication()::decide, FIRST, HISTORIES);

    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.tally())
        .containsKeys(
            PostgresSteps.SHUT_DOWN,
            PostgresSteps.STOP_RECEIVING,
            PostgresSteps.FENCE_STALE_PRIMARY,
            RestartAsStandby.NAME,
            "rewind",
            "data lost");
  }

  @ParameterizedTest
  @CsvSource({"rpl_sync,2", "rpl_sync,5", "rpl_async,3"})
  void keepsThemInOtherSets(String mode, int units) {
    assertThat(run(mode, units, new PostgresReplication()::decide, FIRST, HISTORIES / 3).failure())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rpl_sync", "rpl_async"})
  void knowingLessNeverAllowsMore(String mode) {
    var guards =
        new GuardProperty<>(new PostgresReplication())
            .withNodeSource("servers", "refusals", "armed", "longWrites")
            .withDestructiveDecisions((decision, _) ->
                decision instanceof Decision.Call
                    || (decision instanceof Decision.Perform(Step step)
                        && step.kind().equals(PostgresSteps.SHUT_DOWN)));

    assertThat(run(mode, 3, guards::decide, FIRST, Math.max(30, HISTORIES / 20)).failure()).isEmpty();
    assertThat(guards.exercised())
        .contains(Guard.NODE_READY, Guard.TOPOLOGY_READY, Guard.DESTRUCTIVE_DECISION);
  }

  @Test
  void keepsALogicalSlotOrReportsItsLoss() {
    Outcome outcome =
        run(
            world -> new ModelPostgresSet(world, PostgresEngine.SYNC, 3, /* hasConsumer= */ true),
            new PostgresReplication()::decide,
            FIRST,
            HISTORIES / 3);

    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.tally()).containsKeys(PostgresSteps.SHUT_DOWN, "slot lost");
  }

  /** In each of these histories, a clone fails on every attempt that the runtime makes. */
  @ParameterizedTest
  @CsvSource({"3,1975", "3,3052", "5,318", "2,1054"})
  void getsOverACloneThatFailed(int units, long seed) {
    assertThat(
            run(PostgresEngine.SYNC, units, new PostgresReplication()::decide, seed, 1).failure())
        .isEmpty();
  }

  /**
   * A replaced runtime promotes the primary again, after commits have begun to wait for standbys.
   */
  @Test
  void keepsTheSynchronousStandbysAfterALatePromotion() {
    assertThat(run(PostgresEngine.SYNC, 3, new PostgresReplication()::decide, 16_054, 1).failure())
        .isEmpty();
  }

  /** The excluded mutants need three simultaneous faults. {@link InSyncStandbyTest} covers them. */
  @Tag("mutants")
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"FORGETS_WHO_IS_AWAY", "TRUSTS_A_COPY"})
  void noticesAMistake(PostgresMutant mutant) {
    boolean hasConsumer = mutant == PostgresMutant.OVERLOOKS_LOGICAL_SLOTS;
    Function<World, ModelPostgresSet> model =
        world -> new ModelPostgresSet(world, mutant.mode(), 3, hasConsumer);
    assertThat(run(model, mutant::decide, 1, MOST_FOR_A_MUTANT).failure()).isPresent();
  }
}
