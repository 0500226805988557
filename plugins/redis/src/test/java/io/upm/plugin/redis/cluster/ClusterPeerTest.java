package io.upm.plugin.redis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.cluster.ClusterPeer.NodeAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The replies come from Redis 7.0.15. */
class ClusterPeerTest {
  @Test
  void readsWhatAServerKnows() {
    String nodes =
        """
        f62575 10.0.0.7:17010@27010,n0.svc myself,master - 0 1797646151000 7 connected 0-4 6-5460 [5->-e83d7a] [9-<-300d67]
        e83d7a 10.0.0.8:17011@27011,n1.svc master,fail - 0 1797646151639 6 disconnected 5 5461-10922
        4fa075 fd00::3:17014@27014,n4.svc,shard-id=aa slave e83d7a 0 1797646150282 6 connected
        aa11bb 10.0.0.9:17015@27015 handshake - 0 0 0 disconnected
        """;

    ClusterMemberState state =
        ClusterMemberState.of(
            RedisInfo.parse("db0:keys=3,expires=0"), nodes, "cluster_state:ok", "", Map.of());

    assertThat(state.self().slots()).hasToString("0-4,6-5460");
    assertThat(state.self().migrating()).isEqualTo(Map.of(5, "e83d7a"));
    assertThat(state.self().importing()).isEqualTo(Map.of(9, "300d67"));
    assertThat(state.others()).hasSize(2);
    assertThat(state.peer("e83d7a").orElseThrow().hasFailed()).isTrue();
    assertThat(state.peer("4fa075").orElseThrow().at())
        .isEqualTo(new NodeAddress("fd00::3", 17014, 27014));
    assertThat(state.peer("4fa075").orElseThrow().master()).contains("e83d7a");
    assertThat(state.keys()).isEqualTo(3);
    assertThat(state.serving()).isTrue();
  }

  @Test
  void aServerIsWhereItWasAskedAndNotWhereItWasBefore() {
    String nodes =
        """
        f62575 10.0.0.7:6379@16379,n0.svc myself,slave e83d7a 0 0 7 connected
        e83d7a 10.0.0.8:6379@16379,n1.svc master - 0 0 6 connected 0-16383
        """;
    String client = "id=3 addr=10.0.0.1:41912 laddr=10.0.0.9:6379 fd=11 name= age=0";
    RedisInfo info = RedisInfo.parse("role:slave\nmaster_host:10.0.0.5\nmaster_link_status:down");

    ClusterMemberState state =
        ClusterMemberState.of(info, nodes, "", client, Map.of("cluster-announce-ip", ""));
    assertThat(state.address()).isEqualTo(new NodeAddress("10.0.0.9", 6379, 16379));
    assertThat(state.announcesStaleAddress()).isTrue();
    assertThat(state.replicatesFromStaleAddress()).as("its master is elsewhere").isTrue();

    ClusterMemberState told =
        ClusterMemberState.of(info, nodes, "", client, Map.of("cluster-announce-ip", "10.0.0.7"));
    assertThat(told.address().host()).as("what it was told to say").isEqualTo("10.0.0.7");
    assertThat(told.announcesStaleAddress()).isFalse();
  }

  /** After a restart of all Pods, the old addresses neither answer nor refuse connections. */
  @Test
  void whoDoesNotAnswerIsNotConnectedWhateverRedisSaysOfTheLink() {
    String nodes =
        """
        b589f6 10.0.0.3:6379@16379,n2.svc master,fail? - 1798107087892 1798107086566 0 connected 9-16383
        3b4221 10.0.0.4:6379@16379,n0.svc myself,master - 0 1798107086568 1 connected 0-4
        868a1e 10.0.0.5:6379@16379,n1.svc master - 0 1798107086566 2 connected 5-8
        """;

    ClusterMemberState state = ClusterMemberState.of(RedisInfo.parse(""), nodes, "", "", Map.of());

    assertThat(state.peer("b589f6").orElseThrow().connected()).isFalse();
    assertThat(state.peer("868a1e").orElseThrow().connected()).isTrue();
  }

  @Test
  void aServerThatIsAloneIsWhereItWasAsked() {
    ClusterMemberState state =
        ClusterMemberState.of(
            RedisInfo.parse(""),
            "f62575 :17000@27000,n0.svc myself,master - 0 0 0 connected",
            "cluster_state:fail",
            "id=3 addr=10.0.0.1:41912 laddr=[fd00::7]:17000 fd=11 name= age=0",
            Map.of());

    assertThat(state.address()).isEqualTo(new NodeAddress("fd00::7", 17000, 27000));
    assertThat(state.serving()).isFalse();
  }

  @Test
  void ignoresTheMigrationMarksThatAValkeyReplicaKeeps() {
    ClusterPeer replica =
        ClusterPeer.parseAll(
                "a9 10.0.0.7:6379@16379 myself,slave 26 0 0 8 connected [4954-<-0b] [7->-0b]")
            .getFirst();

    assertThat(replica.migrating()).isEmpty();
    assertThat(replica.importing()).isEmpty();
  }
}
