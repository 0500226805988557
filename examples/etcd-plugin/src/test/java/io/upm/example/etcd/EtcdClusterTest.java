package io.upm.example.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import module java.base;

import io.upm.example.etcd.EtcdApi.*;
import io.upm.example.etcd.EtcdApi.Member;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.spi.topology.*;
import org.junit.jupiter.api.Test;

/** Decisions are pure, so a test needs no server: only what was seen. Server "a" leads. */
class EtcdClusterTest {
  private static final Memory KNOWN = Memory.EMPTY.withSource("a").with("cluster", "7");

  private final List<Member> members = new ArrayList<>();
  private final Map<String, State> answering = new TreeMap<>();

  @Test
  void aMemberJoinsAsALearnerAndVotesWhenItHasTheData() {
    member("a", false, 100);
    assertThat(decide(null, "a", "b", "c")).isEqualTo("add-member {URL=http://b:2380}");
    member("b", true, 89);
    assertThat(decide(null, "a", "b", "c")).isEqualTo("http://b:2380 has caught up");
    member("b", true, 90);
    assertThat(decide(null, "a", "b", "c")).isEqualTo("promote-member {ID=id-b}");
  }

  @Test
  void aMemberLeavesOnlyWhileTheOthersAreAMajority() {
    Stream.of("a", "b", "c").forEach(name -> member(name, false, 100));
    assertThat(decide(null, "a", "b")).isEqualTo("remove-member {ID=id-c}");
    answering.remove("b");
    assertThat(decide(null, "a", "b")).isEqualTo("a majority is in sync without http://c:2380");
  }

  @Test
  void aLeaderHandsOverBeforeItsRestart() {
    Stream.of("a", "b", "c").forEach(name -> member(name, false, 100));
    assertThat(decide("b", "a", "b", "c")).isEqualTo("Nothing[]");
    assertThat(decide("a", "a", "b", "c")).isEqualTo("move-leader {ID=id-b}");
  }

  private void member(String name, boolean learner, long applied) {
    members.removeIf(one -> one.name().equals(name));
    members.add(new Member("id-" + name, name, EtcdFiles.peerUrl(name), learner));
    answering.put(name, new State("7", "id-" + name, "id-a", learner, applied));
  }

  private String decide(String yielding, String... wanted) {
    var servers = Stream.of(wanted).map(name -> new ListedServer(name, name, 2379)).toList();
    var seen = new TreeMap<String, Reading<EtcdCluster.ReachableMember>>();
    answering.forEach((name, state) ->
        seen.put(
            name,
            Reading.of(
                new EtcdCluster.ReachableMember(
                    state, Optional.of(new Members("7", members)).filter(_ -> state.isLeader())),
                Instant.EPOCH)));
    var spec = new EtcdClusterSpec(servers, Optional.ofNullable(yielding), "ClusterIP");
    return switch (new EtcdCluster()
        .decide(spec, new EtcdCluster.Observation(Instant.EPOCH, seen), KNOWN)) {
      case Decision.Perform(Step step) -> step.kind() + " " + step.arguments();
      case Decision.WaitFor wait -> wait.predicate();
      case Decision other -> other.toString();
    };
  }
}
