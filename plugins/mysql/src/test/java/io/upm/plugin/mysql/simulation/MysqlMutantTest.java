package io.upm.plugin.mysql.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlObservation;
import io.upm.plugin.mysql.replication.MysqlReplication;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec;
import io.upm.testkit.simulation.Simulation;
import io.upm.testkit.simulation.World;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the simulation detects deliberate bugs, so that a passing run means something. */
@Tag("mutants")
class MysqlMutantTest {
  private static final long MOST_HISTORIES = 20_000;
  private static final long HISTORIES = 3_000;

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"COMPARES_BY_STRING", "PROMOTES_BEFORE_READ_ONLY"})
  void isCaught(MysqlMutant mutant) {
    assertThat(of(mutant).run(1, MOST_HISTORIES).failure()).isPresent();
  }

  /**
   * A server is checked again before it is prepared, and all others are checked before it becomes
   * writable. So one of these bugs alone loses no data.
   */
  @ParameterizedTest
  @EnumSource(names = {"COMPARES_BY_STRING", "PROMOTES_BEFORE_READ_ONLY"})
  void doesNoHarmWhileTheOtherRulesHold(MysqlMutant mutant) {
    assertThat(of(mutant).run(1, HISTORIES).failure()).isEmpty();
  }

  private static Simulation<MysqlReplicationSpec, MysqlServerState, MysqlObservation> of(
      MysqlMutant mutant) {
    var decider = mutant.of(new MysqlReplication()::decide);
    return new Simulation<>(
        world -> serversFor(mutant, world),
        mutant.isSafe() ? Promptness.of(decider) : decider,
        MysqlReplicationSimulationTest.TROUBLED);
  }

  private static Servers serversFor(MysqlMutant mutant, World world) {
    List<String> names = List.of("a", "b", "c");
    // With semi-sync, a second guard keeps an old source from acknowledging an XA commit.
    return mutant == MysqlMutant.OVERLOOKS_PREPARED_TRANSACTIONS
        ? new Servers(world, "rpl_async", names, false).withOnlyXa()
        : new Servers(world, "rpl_semi_sync", names, mutant.skipsTheLastCheck());
  }
}
