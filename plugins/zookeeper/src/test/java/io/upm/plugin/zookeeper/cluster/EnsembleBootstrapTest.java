package io.upm.plugin.zookeeper.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.engine.StoredData;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState.Status;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests whose data an ensemble of three units is bootstrapped from. */
class EnsembleBootstrapTest {
  private final ZookeeperEnsemble manager = new ZookeeperEnsemble();
  private final Map<String, ZookeeperVolumeState> volumes = new HashMap<>();
  private final Map<String, Reading<Optional<ServingMember>>> servers = new HashMap<>();
  private final Map<String, StoredData> stored = new HashMap<>();
  private EnsembleSpec spec = manager.specFor(set(3), Optional.empty()).orElseThrow();
  private Memory memory = Memory.EMPTY;

  @Test
  void takesNoLeaderOverBeforeEveryVolumeIsKnownToBeOfItsEnsemble() {
    volumes.put("zk-1", ZookeeperVolumeState.member("old"));
    volumes.put("zk-2", ZookeeperVolumeState.member("old"));
    var leader = new ServingMember(3, "old", "leader", 9, Membership.of(3, "zk-2", 2181));
    servers.put("zk-2", Reading.of(Optional.of(leader), Instant.EPOCH));
    assertThat(awaited().predicate()).contains("an answer from zk-0");
    assertThat(manager.report(spec, observation(), memory).nodes().getLast().ready()).isTrue();

    volumes.put("zk-0", ZookeeperVolumeState.member("new"));
    assertThat(awaited().predicate()).contains("different ensembles");
    assertThat(awaited().unblock()).contains("recover");
    assertThat(manager.report(spec, observation(), memory).message())
        .contains("different ensembles");

    volumes.put("zk-0", ZookeeperVolumeState.unassigned(Status.EMPTY));
    assertThat(remembered().fact("ensemble")).contains("old");
  }

  @Test
  void foundsWithWhatAUserHasChosenOnAUnitThatLeaves() {
    ZookeeperVolumeState chosen = choose("zk-2");
    spec = manager.specFor(set(1), Optional.of(spec), memory).orElseThrow();
    assertThat(spec.leaving()).hasSize(2);

    memory = remembered();
    assertThat(memory.fact("ensemble")).contains(chosen.token());
    for (String next : List.of("zk-0", "zk-1", "zk-2")) {
      assertThat(((Decision.Call) decide()).node()).isEqualTo(next);
      volumes.put(next, ZookeeperVolumeState.member(chosen.token()));
    }
  }

  @Test
  void passesOverAWordThatAUnitBringsBackFromWhenItWasAboutToGo() {
    ZookeeperVolumeState late = choose("zk-2");
    spec = manager.specFor(set(2), Optional.of(spec), memory).orElseThrow();
    memory = memory.with("members", "zk-0,zk-1");
    assertThat(awaited().predicate()).startsWith("a leader");

    volumes.remove("zk-2");
    spec = manager.specFor(set(3), Optional.of(spec), memory).orElseThrow();
    var two = Membership.parse("server.1=a:1:2:participant,server.2=b:1:2:participant", 5);
    for (int id : List.of(1, 2)) {
      var state = new ServingMember(id, "old", id == 1 ? "leader" : "follower", 9, two);
      servers.put("zk-" + (id - 1), Reading.of(Optional.of(state), Instant.EPOCH));
    }
    memory = remembered();
    assertThat(awaited().predicate()).contains("the agent of zk-2");

    volumes.put("zk-2", late);
    assertThat(((Decision.Remember) decide()).reason()).contains("zk-2", "is ignored");
    memory = remembered();
    assertThat(((Decision.Perform) decide()).step().kind()).isEqualTo(EnsembleDecide.ADD_OBSERVER);
    servers.clear();
    assertThat(awaited().predicate()).startsWith("a leader");

    ZookeeperVolumeState anew = ZookeeperVolumeState.unassigned(Status.CHOSEN);
    volumes.put("zk-2", anew);
    assertThat(remembered().fact("ensemble")).contains(anew.token());
  }

  @Test
  void movesNoDataAsideWhileAUnitIsSilent() {
    choose("zk-1");
    memory = remembered();

    volumes.remove("zk-2");
    assertThat(awaited().predicate()).contains("an answer from zk-2");
    assertThat(awaited().unblock()).contains("scale in");
    volumes.remove("zk-0");
    assertThat(awaited().unblock()).doesNotContain("scale in");
  }

  @Test
  void advisesThePreviousNumberOfUnitsForASetThatWasRecreatedWithFewer() {
    spec = manager.specFor(set(1), Optional.empty()).orElseThrow();
    member("zk-0", 9, Map.of());

    assertThat(awaited().unblock()).startsWith("set spec.units to 3").doesNotContain("recover");
  }

  @Test
  void advisesNoDataLossDuringTheFirstStart() {
    memory = Memory.EMPTY.withFacts(new EnsembleMemory("old", -1, List.of(), List.of()).facts());
    volumes.put("zk-1", ZookeeperVolumeState.unassigned(Status.EMPTY));
    volumes.put("zk-2", ZookeeperVolumeState.unassigned(Status.EMPTY));
    assertThat(awaited().unblock()).doesNotContain("recover");

    member("zk-0", 0, Map.of("stored.voters", "1"));
    assertThat(awaited().unblock()).doesNotContain("recover");
  }

  @Test
  void advisesRecoverOnTheLatestIntactDataOnlyWhenAMajorityHasLostTheirs() {
    member("zk-0", 8, Map.of("stored.startFailure", "wrong epoch"));
    member("zk-2", 7, Map.of());
    assertThat(awaited().unblock()).as("zk-1 may come back").doesNotContain("recover");

    member("zk-1", 9, Map.of("stored.startFailure", "CRC", "stored.damage", "log.1"));
    assertThat(awaited().unblock()).contains("\"recover\" for zk-0", "0x8");
    assertThat(manager.report(spec, observation(), memory).nodes())
        .extracting(NodeReport::position)
        .containsExactly("0x8", "0x9", "0x7");
    assertThat(manager.report(spec, observation(), memory).message()).doesNotContain("PVC");
  }

  @Test
  void bootstrapsNoSecondEnsembleAfterAllVolumesAreLost() {
    choose("zk-0");
    volumes.replaceAll((_, _) -> ZookeeperVolumeState.unassigned(Status.EMPTY));

    assertThat(awaited().unblock())
        .contains("upm run zk-0 recover acceptDataLoss=true allowEmpty=true --stop-engine");
  }

  private void member(String unit, int zxid, Map<String, String> more) {
    var facts = new HashMap<>(Map.of("stored.zxid", "0x" + zxid, "stored.voters", "1,2,3"));
    facts.putAll(more);
    volumes.put(unit, ZookeeperVolumeState.member("old"));
    stored.put(unit, StoredData.parse(facts));
  }

  private ZookeeperVolumeState choose(String unit) {
    List<String> all = List.of("zk-0", "zk-1", "zk-2");
    all.forEach(name -> volumes.put(name, ZookeeperVolumeState.member("old")));
    memory = Memory.EMPTY.withFacts(new EnsembleMemory("old", 5, all, List.of()).facts());
    ZookeeperVolumeState chosen = ZookeeperVolumeState.unassigned(Status.CHOSEN);
    volumes.put(unit, chosen);
    return chosen;
  }

  private Decision.WaitFor awaited() {
    return (Decision.WaitFor) decide();
  }

  private Memory remembered() {
    return ((Decision.Remember) decide()).memory();
  }

  private Decision decide() {
    return manager.decide(spec, observation(), memory);
  }

  private EnsembleObservation observation() {
    return new EnsembleObservation(volumes, servers, stored);
  }

  private static SetView set(int units) {
    List<Endpoint> endpoints =
        IntStream.range(0, units)
            .mapToObj(at -> new Endpoint("zk-" + at, "zk-" + at, 2181))
            .toList();
    return SetView.of("zk", ZookeeperEngine.ENSEMBLE, endpoints).secret("secret").build();
  }
}
