package io.upm.plugin.redis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.cluster.RedisClusterSpec.Member;
import io.upm.spi.topology.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterLayoutTest {
  @Test
  void aUnitsMatesAreTheOthersOfItsShard() {
    assertThat(ClusterLayout.shardPeers(0, 9)).containsExactlyInAnyOrder(3, 8);
    assertThat(ClusterLayout.shardPeers(7, 9)).containsExactly(6);
    assertThat(ClusterLayout.shardPeers(1, 3)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "3, 0 | 1 | 2",
    "5, 0 3 | 1 4 | 2",
    "6, 0 3 | 1 4 | 2 5",
    "7, 0 3 6 | 1 4 | 2 5",
    "8, 0 3 | 1 4 | 2 5 | 6 7",
    "9, 0 3 8 | 1 4 | 2 5 | 6 7",
    "10, 0 3 | 1 4 | 2 5 | 6 7 | 8 9"
  })
  void unitsAreInTheSameShardsWhenTheSetGrows(int units, String shards) {
    List<Endpoint> endpoints =
        IntStream.range(0, units).mapToObj(at -> new Endpoint("" + at, "db", 6379 + at)).toList();

    assertThat(
            String.join(
                " | ",
                ClusterLayout.of(endpoints, Map.of()).values().stream()
                    .map(members -> String.join(" ", members.stream().map(Member::name).toList()))
                    .toList()))
        .isEqualTo(shards);
  }
}
