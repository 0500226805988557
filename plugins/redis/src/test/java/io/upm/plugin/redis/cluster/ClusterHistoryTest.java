package io.upm.plugin.redis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.upm.plugin.redis.cluster.Bus.Server;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Outside;
import io.upm.testkit.simulation.GuardProperty.Guard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A cluster is created, and scales out and in. Meanwhile servers are killed and return at a new
 * address or without their volume, and the runtime is killed after any command. A seed replays
 * exactly.
 */
class ClusterHistoryTest {
  private static final int HISTORIES = 60;
  private static final int EVENTS = 120;
  private static final List<Integer> SIZES = List.of(6, 7, 8, 9, 10);

  @Test
  void thereIsOneClusterAndItKeepsEveryKey() {
    int moves = 0;
    for (long seed = 0; seed < HISTORIES; seed++) {
      var history = new History(seed);
      history.run();
      moves += history.moves;
    }
    assertThat(moves).as("steps that moved slots").isGreaterThan(HISTORIES / 2);
  }

  @Test
  void knowingLessNeverAllowsMore() {
    var guards = ClusterModel.guards();
    for (long seed = 0; seed < HISTORIES / 6; seed++) {
      var history = new History(seed);
      ClusterModel model = history.model;
      model.settle();
      for (int event = 0; event < EVENTS; event++) {
        if (event % 4 == 0) {
          assertThatCode(() -> guards.check(model.spec, model.observe(), model.memory))
              .as(history::toString)
              .doesNotThrowAnyException();
        }
        history.happen();
      }
    }
    assertThat(guards.exercised())
        .contains(Guard.TOPOLOGY_READY, Guard.DESTRUCTIVE_DECISION);
  }

  /** Checks that the histories detect deliberate bugs, so that a passing run means something. */
  @ParameterizedTest
  @EnumSource
  void noticesWhatOnceLostData(ClusterMutant rule) {
    assertThat(LongStream.range(0, HISTORIES).boxed())
        .anyMatch(seed -> {
          var history = new History(seed);
          history.model.former.add(rule);
          return catchThrowable(history::run) instanceof AssertionError;
        });
  }

  private static final class History {
    private final ClusterModel model = new ClusterModel(6);
    private final List<String> log = new ArrayList<>();
    private final Random random;
    private final long seed;
    private int moves;

    History(long seed) {
      this.seed = seed;
      this.random = new Random(seed);
    }

    void run() {
      for (int event = 0; event < EVENTS; event++) {
        happen();
        assertThat(model.clusters()).as(this::toString).isLessThanOrEqualTo(1);
        assertThat(model.givenAway).as(this::toString).isEmpty();
      }
      model.servers.values().stream()
          .filter(one -> !one.up)
          .forEach(one -> model.restart(one, false));
      model.relieve();
      assertThat(model.settle()).as(this::toString).isInstanceOf(Decision.Nothing.class);
      assertThat(model.report().ready()).as(() -> model.report() + "\n" + this).isTrue();
      assertThat(model.slotCounts().stream().mapToInt(one -> one).sum())
          .as(this::toString)
          .isEqualTo(Slots.COUNT);
      assertThat(model.found()).as(this::toString).containsExactlyElementsOf(model.written);
      model
          .servers
          .values()
          .forEach(server ->
              assertThat(server.announced.equals(Bus.OWN))
                  .as(() -> server.name + " announces " + server.announced + "\n" + this)
                  .isNotEqualTo(model.outside.containsKey(server.name)));
      assertThat(model.servers.values())
          .as(() -> "each tells clients where it is\n" + this)
          .allMatch(server -> server.own == server.address);
    }

    private void happen() {
      int what = random.nextInt(100);
      if (what < 40) {
        int patience = random.nextInt(4) == 0 ? random.nextInt(80) : Integer.MAX_VALUE;
        Decision decision = model.turn(patience);
        moves += decision.toString().contains(ClusterSteps.MIGRATE_SLOTS) ? 1 : 0;
        log.add("turn %d %s".formatted(patience, decision));
      } else if (what < 60) {
        log.add("gossip");
        model.gossip();
        model.replicate();
      } else if (what < 80) {
        int slot = random.nextInt(Slots.COUNT);
        log.add("write " + slot);
        String key = "k" + random.nextInt(1000);
        model.write(slot, key);
        if (random.nextInt(20) == 0) {
          model.heavy.add(key);
        }
      } else if (what < 85) {
        log.add("elect " + model.elect());
      } else if (what < 88) {
        model.reconcile();
      } else {
        disturb(what);
      }
    }

    private void disturb(int what) {
      List<Server> all = List.copyOf(model.servers.values());
      Server server = all.get(random.nextInt(all.size()));
      boolean calm = all.stream().allMatch(one -> one.up && one.coming.isEmpty());
      log.add("disturb %s %d".formatted(server, what));
      switch (what) {
        case 88, 89, 90 -> {
          // Servers gossip ten times a second, so this one has already spread the news of its new
          // peers.
          model.gossip();
          server.up = server.up && !calm;
        }
        case 91, 92, 93 ->
            all.stream()
                .filter(one -> !one.up)
                .forEach(one -> model.restart(one, random.nextBoolean()));
        case 94 -> {
          // All servers restart at once, each at a new address.
          all.forEach(one -> model.restart(one, true));
        }
        case 95 -> {
          if (calm && server.master.isPresent()) {
            model.loseVolume(server);
          }
        }
        case 96 -> {
          int size = SIZES.get(random.nextInt(SIZES.size()));
          log.add("scale " + size);
          model.scale(size);
        }
        case 97 -> {
          model.outside =
              random.nextBoolean()
                  ? Map.of()
                  : Map.of(
                      server.name,
                      new Outside("192.0.2." + random.nextInt(9), Map.of(), Optional.empty()));
          model.reconcile();
        }
        case 98 -> {
          if (calm && all.stream().anyMatch(one -> isCopy(one, server))) {
            model.restartWithoutKeys(server);
          }
        }
        default -> {}
      }
    }

    /** Whether the replica has all keys of the source. */
    private static boolean isCopy(Server replica, Server source) {
      return replica.fed
          && replica.master.filter(source.id::equals).isPresent()
          && replica.keys.equals(source.keys);
    }

    @Override
    public String toString() {
      return "seed %d, %s\n%s".formatted(seed, model.servers.values(), String.join("\n", log));
    }
  }
}
