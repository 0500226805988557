package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.replication.PostgresReplication;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A set grows from one unit to three and changes its mode, as one with a short manifest does. */
class PostgresModeSwitchIT {
  private static final String STANDBY_NAMES = "SHOW synchronous_standby_names";

  private final String image = PostgresUnit.IMAGES.all().getLast();

  private List<PostgresUnit> units(int count, String mode) {
    List<PostgresUnit> units =
        IntStream.range(0, count)
            .parallel()
            .mapToObj(one -> new PostgresUnit(image, mode, one, 0))
            .toList();
    units.forEach(unit ->
        unit.parameters().put("init_sql", "CREATE TABLE t (id int); INSERT INTO t VALUES (0)"));
    return units;
  }

  private static void introduce(List<PostgresUnit> units) {
    List<Peer> peers =
        units.stream()
            .map(unit ->
                new Peer(
                    unit.endpoint().name(),
                    unit.instance().identity().ordinal(),
                    unit.endpoint().host()))
            .toList();
    units.forEach(unit -> unit.become(unit.instance().version(), Map.of(), peers));
  }

  @Test
  void growsAndChangesItsModeWhileOneSessionKeepsWriting() throws Exception {
    List<PostgresUnit> units = units(3, PostgresEngine.ASYNC);
    PostgresUnit first = units.getFirst();
    try (var loop = new PostgresLoop(units)) {
      first.start();
      loop.follow(PostgresLoop.set(List.of(first)));
      loop.settle();
      var stop = new AtomicBoolean();
      var written =
          CompletableFuture.supplyAsync(() -> writeUntil(stop, first), Thread::startVirtualThread);

      introduce(units);
      for (PostgresUnit added : units.subList(1, 3)) {
        assertThat(added.start().value("SELECT to_regclass('t')"))
            .as("the script ran on a standby")
            .isEmpty();
      }
      changeMode(loop, units, PostgresEngine.ASYNC);
      changeMode(loop, units, PostgresEngine.SYNC);
      assertThat(first.value(STANDBY_NAMES)).isEqualTo("ANY 1 (upm_pg_1,upm_pg_2)");
      assertThat(units.getLast().value(STANDBY_NAMES)).isEqualTo("ANY 1 (upm_)");
      changeMode(loop, units, PostgresEngine.ASYNC);
      assertThat(units).allSatisfy(unit -> assertThat(unit.value(STANDBY_NAMES)).isEmpty());
      changeMode(loop, units, PostgresEngine.SYNC);

      stop.set(true);
      int rows = written.get() + 1;
      first.kill();
      loop.until(_ -> !loop.primary().equals(first) && loop.memory().intent().isEmpty());
      assertThat(loop.primary().value("SELECT count(*) FROM t")).isEqualTo("" + rows);
    }
  }

  @Test
  void refusesLateStepsThatWouldWeakenTheSynchronousStandbys() {
    List<PostgresUnit> units = units(3, PostgresEngine.SYNC);
    units.forEach(PostgresUnit::start);
    try (var loop = new PostgresLoop(units)) {
      var steps = new ArrayList<Step>();
      loop.until(decision -> {
        if (decision instanceof Decision.Perform(Step step)
            && step.arguments().containsKey("awaited")) {
          steps.add(step);
        }
        return decision instanceof Decision.Nothing;
      });
      assertThat(steps).extracting(Step::kind).contains("promote", "await-standbys");

      Nodes nodes = loop.nodes(units.stream().map(PostgresUnit::endpoint).toList());
      for (Step step : steps) {
        assertThatThrownBy(() -> new PostgresReplication().act(step, loop.spec(), nodes))
            .hasMessageContaining("synchronous_standby_names has changed");
      }

      assertThat(loop.primary().value(STANDBY_NAMES)).isEqualTo("ANY 1 (upm_pg_1,upm_pg_2)");
    }
  }

  private static void changeMode(PostgresLoop loop, List<PostgresUnit> units, String mode) {
    units.forEach(unit -> {
      unit.changeMode(mode);
      assertThat(unit.applyParameters()).as("parameters that need a restart").isEmpty();
    });
    loop.follow(PostgresLoop.set(units));
    loop.settle();
  }

  /** Returns the number of commits. It fails if the session ends, or if a commit takes long. */
  private static int writeUntil(AtomicBoolean stop, PostgresUnit primary) {
    int rows = 0;
    try (PostgresSession session = primary.session(PostgresLogin.MAINTENANCE)) {
      while (!stop.get()) {
        session.within(Duration.ofSeconds(5));
        session.run("INSERT INTO public.t VALUES (?)", ++rows);
        session.pause(Duration.ofMillis(20));
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    return rows;
  }

  @Test
  void keepsTheScriptsDataAndAdmitsOnlyUpmAsTheSuperuser() {
    List<PostgresUnit> units = units(2, PostgresEngine.ASYNC);
    PostgresUnit first = units.getFirst();
    PostgresUnit second = units.getLast();
    try (var loop = new PostgresLoop(units.reversed())) {
      introduce(units);
      units.forEach(PostgresUnit::start);
      loop.settle();
      assertThat(loop.primary()).as("the unit that ran the script").isEqualTo(first);
      assertThat(second.value("SELECT count(*) FROM t")).isEqualTo("1");
      loop.follow(PostgresLoop.set(units).withRestarting("pg-0"));
      loop.settle();
      loop.follow(PostgresLoop.set(units));
      assertThat(loop.primary()).isEqualTo(second);

      first.loseVolume();
      first.configure();
      first.lifecycle().initialize(withPortOf(second, first.instance()));
      assertThat(first.start().value("SELECT to_regclass('t')"))
          .as("the script ran again")
          .isEmpty();

      second.become(second.instance().version(), Map.of(), List.of());
      for (PostgresUnit unit : units) {
        unit.parameters().put("superuser_networks", "none");
        unit.applyParameters();
      }
      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() -> loginAsSuperuser(first, second).output().contains("rejects connection"));

      introduce(units);
      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() -> {
            second.probe();
            return loginAsSuperuser(first, second).succeeded();
          });
      assertThatThrownBy(() -> second.value("SELECT 1"))
          .as("a login from the runtime's address")
          .hasMessageContaining("rejects connection");
      loop.settle();
      assertThat(first.value("SELECT count(*) FROM t")).isEqualTo("1");
    }
  }

  /** The units of a real set share one port, but each container here has its own. */
  private static Instance withPortOf(PostgresUnit other, Instance own) {
    return new Instance(
        own.identity(),
        own.version(),
        own.mode(),
        own.limits(),
        own.layout(),
        own.settings(),
        other.instance().ports(),
        own.peers());
  }

  private static ProcessRunner.Result loginAsSuperuser(PostgresUnit from, PostgresUnit to) {
    String target =
        "host=%s port=%d user=postgres passfile=%s"
            .formatted(to.box().address(), to.box().port(), from.layout().passfile());
    return from.box()
        .run(
            PostgresPrograms.of(from.instance())
                .spec("psql", List.of("-XAtw", target, "-c", "SELECT 1")),
            new byte[0],
            PostgresUnit.PATIENCE);
  }
}
