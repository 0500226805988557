package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.client.RedisInfo;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailoverBeforeStartTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  private static final String NODES =
      """
      f62575 10.0.0.7:6379@16379,n0.svc,shard-id=aa myself,master - 0 0 7 connected 0-5460
      e83d7a 10.0.0.8:6379@16379,n1.svc master - 0 0 6 connected 5461-10922
      4fa075 10.0.0.9:6379@16379,n3.svc slave f62575 0 0 7 connected
      4fa076 10.0.0.10:6379@16379,n4.svc slave e83d7a 0 0 6 connected
      vars currentEpoch 7 lastVoteEpoch 6
      """;

  private static final String OF_A_REPLICA =
      NODES.replace("myself,", "").replace("slave e", "myself,slave e");

  @Test
  void findsWhoFollowedASourceThatWasKilled() {
    assertThat(FailoverBeforeStart.replicas(NODES))
        .containsExactly(new FailoverBeforeStart.Replica("4fa075", "10.0.0.9", 6379));
    assertThat(FailoverBeforeStart.replicas(OF_A_REPLICA)).as("of a replica").isEmpty();
  }

  @Test
  void findsWhoHasTheSameKeys() {
    assertThat(FailoverBeforeStart.shard(NODES)).containsExactlyInAnyOrder("f62575", "4fa075");
    assertThat(FailoverBeforeStart.hasSlots(NODES)).isTrue();
    assertThat(FailoverBeforeStart.shard(OF_A_REPLICA))
        .containsExactlyInAnyOrder("e83d7a", "4fa076");
    assertThat(FailoverBeforeStart.hasSlots(OF_A_REPLICA)).isFalse();
  }

  @Test
  void aReplicaThatWasConnectedSinceTheSnapshotHasMore() {
    RedisInfo silent =
        RedisInfo.parse("role:slave\nmaster_link_down_since_seconds:60\ndb0:keys=3,expires=0");

    assertThat(FailoverBeforeStart.hasNewerData(silent, Optional.empty(), NOW)).isTrue();
    assertThat(FailoverBeforeStart.hasNewerData(silent, Optional.of(NOW.minusSeconds(61)), NOW))
        .isTrue();
    assertThat(FailoverBeforeStart.hasNewerData(silent, Optional.of(NOW.minusSeconds(10)), NOW))
        .isFalse();
  }

  @Test
  void oneThatWasRestartedOrIsEmptyOrHasTakenOverHasNot() {
    assertThat(hasMore("role:slave\nmaster_link_down_since_seconds:-1\ndb0:keys=3")).isFalse();
    assertThat(hasMore("role:slave\nmaster_link_status:up")).isFalse();
    assertThat(hasMore("role:master\ndb0:keys=3")).isFalse();
    assertThat(hasMore("role:slave\nmaster_link_status:up\ndb0:keys=3")).isTrue();
  }

  private static boolean hasMore(String info) {
    return FailoverBeforeStart.hasNewerData(RedisInfo.parse(info), Optional.empty(), NOW);
  }
}
