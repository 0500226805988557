package io.upm.plugin.redis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.cluster.Bus.Server;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Outside;
import io.upm.spi.topology.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterDecideTest {
  private final ClusterModel model = new ClusterModel(6);

  @Test
  void beginsOneClusterWithEvenShardsAndAReplicaForEach() {
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);

    assertThat(model.slotCounts()).containsExactlyInAnyOrder(5461, 5461, 5462);
    assertThat(model.report().message()).isEqualTo("3 shards serve all 16384 slots");
    assertThat(model.report().nodes())
        .extracting(NodeReport::name, NodeReport::role, node -> node.details().get("masterRef"))
        .contains(
            org.assertj.core.groups.Tuple.tuple("db-0", ClusterReport.SOURCE, null),
            org.assertj.core.groups.Tuple.tuple("db-3", ClusterReport.REPLICA, "db-0"));
  }

  @Test
  void waitsForEveryServerBeforeItBegins() {
    server(4).up = false;

    assertThat(waiting()).contains("not yet: db-4");
    assertThat(model.slotCounts()).isEmpty();
  }

  @Test
  void neverBeginsAgainWhenAllVolumesAreLost() {
    model.settle();
    List.copyOf(model.servers.values()).forEach(model::loseVolume);

    model.turn(1);
    assertThat(waiting()).contains("The cluster existed before");
    assertThat(model.slotCounts()).isEmpty();

    model.lossAccepted = Set.copyOf(model.servers.keySet());
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.slotCounts()).containsExactlyInAnyOrder(5461, 5461, 5462);
  }

  @Test
  void reassignsTheSlotsOfALostSlotsOnlyOnceTheLossIsAccepted() {
    model.settle();
    model.loseVolume(server(0));
    model.loseVolume(server(3));
    model.settle();
    assertThat(waiting()).contains("which owns slots");

    model.lossAccepted = Set.of("db-0", "db-3");

    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.slotCounts()).containsExactlyInAnyOrder(5461, 5461, 5462);
  }

  @Test
  void keepsWhatAUserMadeAndLeavesUnevenSlotsAlone() {
    model.settle();
    Server one = server(0);
    Server other = server(1);
    Slots moved = one.slots.first(1000);
    one.slots = one.slots.minus(moved);
    other.slots = other.slots.plus(moved);
    other.epoch = 100;
    model.gossip();

    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(other.slots.count()).isGreaterThan(6000);
  }

  @Test
  void rebalancesSlotsOnlyAsApproved() {
    model.settle();
    Server full = server(0);
    full.slots.stream().limit(2000).forEach(slot -> full.keys.put(slot, keys(slot)));
    model.spec = model.rebalancing("memory", Optional.empty());

    assertThat(waiting())
        .matches("proposal [0-9a-f]{8} is approved: shard-0 has 546\\d slots .* and would have .*");
    assertThat(model.slotCounts()).containsExactlyInAnyOrder(5461, 5461, 5462);

    String proposal = waiting().split(" ", -1)[1];
    model.spec = model.rebalancing("memory", Optional.of("another"));
    assertThat(waiting()).startsWith("proposal " + proposal);
    model.spec = model.rebalancing("memory", Optional.of(proposal));
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(full.slots.count()).isLessThan(2500);

    model.spec = model.rebalancing("slots", Optional.of(proposal));
    assertThat(waiting()).as("another wish, another proposal").doesNotContain(proposal);
  }

  private static java.util.TreeSet<String> keys(int slot) {
    return new java.util.TreeSet<>(List.of("a" + slot, "b" + slot));
  }

  @Test
  void joinsNoServerThatHasDataOfItsOwn() {
    model.settle();
    model.loseVolume(server(4));
    server(4).keys.put(7, new java.util.TreeSet<>(List.of("mine")));

    model.turn(1);
    assertThat(waiting()).contains("db-4 is empty and can join");
    assertThat(server(4).count()).isEqualTo(1);
  }

  @Test
  void followsWhoTookOver() {
    model.settle();
    server(0).up = false;
    assertThat(waiting()).contains("db-0, which owns slots");
    assertThat(model.elect()).isTrue();
    model.gossip();

    assertThat(waiting()).isEqualTo("db-0 is reachable");
    assertThat(route("db-3")).contains(Route.READWRITE);
    assertThat(route("db-0")).isEmpty();
    model.restart(server(0), true);
    model.settle();
    assertThat(server(0).master).contains(server(3).id);
  }

  @Test
  void movesSlotsToNewShardsAndAwayFromThoseThatGo() {
    model.settle();
    for (int slot = 0; slot < Slots.COUNT; slot += 100) {
      model.write(slot, "key");
    }
    model.scale(8);
    model.settle();
    assertThat(model.slotCounts()).containsOnly(4096).hasSize(4);

    model.scale(6);
    assertThat(model.spec.leaving())
        .extracting(RedisClusterSpec.Member::name)
        .containsExactly("db-6", "db-7");
    model.settle();
    assertThat(model.servers).hasSize(6);
    assertThat(model.slotCounts()).hasSize(3);
    assertThat(model.found()).containsExactlyElementsOf(model.written);
  }

  @Test
  void announcesExternalAddressesToExternalClients() {
    model.outside =
        Map.of(
            "db-0",
            new Outside(
                "192.0.2.7", Map.of("redis", 31000, "redis-tls", 31001), Optional.of("10.96.0.7")),
            "db-1",
            new Outside("db-1.example.com", Map.of("redis", 6379), Optional.empty()));
    model.reconcile();
    model.settle();

    assertThat(server(0).announced.command())
        .containsExactly(
            "CONFIG", "SET",
            "cluster-announce-hostname", "192.0.2.7",
            "cluster-announce-ip", "10.96.0.7",
            "cluster-announce-port", "31000",
            "cluster-announce-tls-port", "31001",
            "cluster-preferred-endpoint-type", "hostname");
    assertThat(server(1).announced.settings())
        .containsEntry("cluster-announce-hostname", "db-1.example.com")
        .containsEntry("cluster-announce-ip", "")
        .containsEntry("cluster-announce-port", "0");
    assertThat(server(2).announced).isEqualTo(Bus.OWN);

    model.outside = Map.of();
    model.reconcile();
    model.settle();
    assertThat(model.servers.values()).extracting(one -> one.announced).containsOnly(Bus.OWN);
    assertThat(model.memory.facts()).doesNotContainKey("announced.db-0");
  }

  @Test
  void finishesAMoveThatWasInterruptedBeforeItBeginsAnother() {
    model.settle();
    model.write(16383, "key");
    model.write(16383, "other");
    model.scale(8);
    while (model.servers.values().stream().allMatch(one -> one.coming.isEmpty())) {
      model.turn(5);
      model.gossip();
      model.replicate();
    }

    Decision next = model.turn(0);

    assertThat(next).isInstanceOf(Decision.Perform.class);
    Step step = ((Decision.Perform) next).step();
    assertThat(step.reason()).contains("was interrupted");
    model.settle();
    assertThat(model.found()).containsExactlyElementsOf(model.written);
  }

  @Test
  void aKeyThatCannotBeMovedHoldsUpNoOtherSlot() {
    model.settle();
    model.write(16383, "heavy");
    model.write(16383, "light");
    model.heavy.add("heavy");
    model.scale(8);
    model.settle();

    assertThat(waiting()).isEqualTo("slot 16383 can be migrated with its key \"heavy\"");
    assertThat(model.slotCounts()).containsOnly(4096).hasSize(4);
    assertThat(model.found()).contains("16383:heavy");
  }

  @Test
  void forgetsNoServerThatHasKeysOfAnUnfinishedMove() {
    model.settle();
    List.of("heavy", "key", "other").forEach(key -> model.write(16383, key));
    model.heavy.add("heavy");
    model.scale(8);
    model.settle();

    model.scale(6);
    model.settle();
    assertThat(waiting()).startsWith("slot 16383 can be migrated");
    assertThat(model.servers).containsKey("db-6");
    ClusterModel.guards().check(model.spec, model.observe(), model.memory);

    server(6).up = false;
    assertThat(waiting()).isEqualTo("db-6, which may have keys of slot 16383, is reachable");
    model.restart(server(6), false);

    model.relieve();
    model.settle();
    assertThat(model.servers).hasSize(6);
    assertThat(model.found()).containsExactlyElementsOf(model.written);
  }

  @Test
  void meetsServersWhereTheyAreAndNotWhereTheyWere() {
    model.settle();
    model.write(7, "key");

    model.servers.values().forEach(one -> model.restart(one, true));

    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.report().ready()).isTrue();
    assertThat(model.givenAway).as("sent to who has the address now").isEmpty();
    assertThat(model.servers.values())
        .as("each tells clients where it is")
        .allMatch(one -> one.own == one.address);
  }

  @Test
  void aKilledSourceThatComesBackWithoutKeysWipesNoReplica() {
    model.settle();
    model.write(7, "key");

    model.restartWithoutKeys(server(0));
    model.settle();

    assertThat(model.found()).containsExactly("7:key");
    assertThat(server(0).master).contains(server(3).id);
  }

  @Test
  void movesKeysOfAServerThatWasRestartedElsewhere() {
    model.scale(8);
    model.settle();
    IntStream.range(0, 164).forEach(hundred -> model.write(hundred * 100, "key"));

    model.restart(server(1), true);
    model.gossip();
    model.scale(6);
    model.settle();

    assertThat(model.givenAway).as("keys for who has the address now").isEmpty();
    assertThat(model.found()).containsExactlyElementsOf(model.written);
  }

  private Server server(int at) {
    return model.server("db-" + at);
  }

  private Optional<Route> route(String name) {
    return model.report().nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .flatMap(NodeReport::route);
  }

  /** Applies all possible steps, and returns the condition that the topology then waits for. */
  private String waiting() {
    for (int turn = 0; turn < 20; turn++) {
      if (model.turn(Integer.MAX_VALUE) instanceof Decision.WaitFor wait) {
        return wait.predicate();
      }
      model.gossip();
      model.replicate();
    }
    throw new AssertionError("it waits for nothing");
  }
}
