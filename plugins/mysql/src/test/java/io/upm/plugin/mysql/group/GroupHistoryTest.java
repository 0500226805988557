package io.upm.plugin.mysql.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.upm.spi.engine.EngineVersion;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import io.upm.testkit.simulation.GuardProperty;
import io.upm.testkit.simulation.GuardProperty.Guard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Runs fresh servers through random crashes, network failures, member errors, writes and changes of
 * the preferred primary. The runtime may be killed between any two steps, or act on a stale
 * observation. A seed replays exactly.
 */
class GroupHistoryTest {
  private static final int HISTORIES = 500;
  private static final int EVENTS = 80;
  private static final List<String> NAMES = List.of("a", "b", "c");

  @Test
  void neverTwoGroupsNothingLostAndHealedInTheEnd() {
    for (long seed = 0; seed < HISTORIES; seed++) {
      new History(seed).run();
    }
  }

  /** The rollout restarts secondaries and unready units first, and asks for a successor. */
  @Test
  void anUpgradeFinishesAfterFaultsAndLosesNothing() {
    for (long seed = 0; seed < HISTORIES; seed++) {
      new History(seed).runUpgrade(EngineVersion.parse(seed % 2 == 0 ? "8.4.6" : "9.7.0"));
    }
  }

  @Test
  void knowingLessNeverAllowsMore() {
    var guards =
        new GuardProperty<>(new MysqlGroupReplication())
            .withNodeSource("members")
            .withDestructiveDecisions((decision, _) ->
                decision instanceof Decision.Perform(Step step)
                    && List.of(GroupSteps.BOOTSTRAP, GroupSteps.FORCE_MEMBERS, GroupSteps.LEAVE)
                        .contains(step.kind()));
    for (long seed = 0; seed < HISTORIES / 5; seed++) {
      var history = new History(seed);
      GroupModel model = history.model;
      model.settle();
      for (int event = 0; event < EVENTS; event++) {
        assertThatCode(() -> guards.check(model.spec, model.observe(), model.memory))
            .as(history::toString)
            .doesNotThrowAnyException();
        history.happen();
        if (history.random.nextInt(3) > 0) {
          model.expel();
        }
      }
    }
    assertThat(guards.exercised())
        .contains(Guard.NODE_READY, Guard.TOPOLOGY_READY, Guard.DESTRUCTIVE_DECISION);
  }

  private static final class History {
    private final GroupModel model = new GroupModel("a", "b", "c");
    private final Random random;
    private final long seed;
    private final List<String> log = new ArrayList<>();

    History(long seed) {
      this.seed = seed;
      this.random = new Random(seed);
    }

    void run() {
      for (int event = 0; event < EVENTS; event++) {
        happen();
        if (random.nextInt(3) > 0) {
          model.expel();
        }
        assertThat(model.living()).as(this::toString).hasSizeLessThanOrEqualTo(1);
      }
      endFaults();
      assertHealed();
    }

    void runUpgrade(EngineVersion target) {
      model.settle();
      for (int event = 0; event < EVENTS; event++) {
        if (event % 20 == 0) {
          upgradeNext(target);
        }
        happen();
        model.expel();
        assertThat(model.living()).as(this::toString).hasSizeLessThanOrEqualTo(1);
      }
      endFaults();
      for (int step = 0; step < 2 * NAMES.size(); step++) {
        model.settle();
        upgradeNext(target);
      }
      assertThat(model.servers.values())
          .as(this::toString)
          .allMatch(one -> one.version.equals(target));
      assertHealed();
    }

    private void upgradeNext(EngineVersion target) {
      TopologyReport report = GroupReport.report(model.situation());
      List<NodeReport> outdated =
          report.nodes().stream()
              .filter(node -> !model.server(node.name()).version.equals(target))
              .sorted(Comparator.comparing(NodeReport::role))
              .toList();
      outdated.stream()
          .filter(node -> node.role().equals(GroupReport.NONE))
          .findFirst()
          .or(() ->
              outdated.reversed().stream()
                  .filter(node -> node.role().equals(GroupReport.SECONDARY) || hasNoSuccessor(node))
                  .filter(_ -> report.ready())
                  .findFirst())
          .ifPresent(node -> {
            log.add("upgrade " + node.name());
            GroupModel.Server server = model.server(node.name());
            server.stop();
            server.version = target;
            server.up = true;
          });
    }

    private boolean hasNoSuccessor(NodeReport node) {
      return new MysqlGroupReplication().successor(model.spec, node.name(), model.memory).isEmpty();
    }

    private void endFaults() {
      for (GroupModel.Server server : model.servers.values()) {
        server.up = true;
        server.reachable = true;
      }
    }

    private void assertHealed() {
      Decision end = model.settle();
      assertThat(end).as(this::toString).isInstanceOf(Decision.Nothing.class);
      assertThat(model.write()).as(this::toString).isTrue();
      assertThat(model.servers.values())
          .as(this::toString)
          .allMatch(server -> server.executed.count() == model.written);
      assertThat(model.living().getFirst().members).as(this::toString).hasSize(3);
      assertThat(GroupReport.report(model.situation()).ready()).as(this::toString).isTrue();
    }

    private void happen() {
      GroupModel.Server server = model.server(NAMES.get(random.nextInt(NAMES.size())));
      model.now = model.now.plusSeconds(random.nextInt(10));
      switch (random.nextInt(16)) {
        case 0 -> {
          log.add("crash " + server.name);
          server.stop();
        }
        case 1, 2 -> {
          log.add("start " + server.name);
          server.up = true;
        }
        case 3 -> {
          log.add("silence " + server.name);
          server.reachable = false;
        }
        case 4, 5 -> {
          log.add("back " + server.name);
          server.reachable = true;
        }
        case 6 -> fail(server);
        case 7, 8 -> log.add("write " + model.write());
        case 9 -> {
          log.add("wish " + server.name);
          model.prefer(server.name);
        }
        case 10 -> {
          log.add("demand " + server.name);
          model.demand(server.name);
        }
        default -> {
          Decision decision = model.decide();
          log.add(decision.toString());
          model.apply(decision);
        }
      }
    }

    /** Simulates an error that makes the member leave its group. */
    private void fail(GroupModel.Server server) {
      if (server.team != null) {
        log.add("failure of " + server.name);
        server.team = null;
        server.failed = true;
      }
    }

    @Override
    public String toString() {
      return "seed %d\n%s\n%s".formatted(seed, String.join("\n", log), model);
    }
  }
}
