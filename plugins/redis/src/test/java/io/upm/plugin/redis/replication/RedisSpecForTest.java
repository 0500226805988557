package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.SetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RedisSpecForTest {
  private final RedisReplication manager = new RedisReplication();
  private final SetView set =
      new SetView(
          "cache",
          "replication",
          List.of(
              new Endpoint("cache-0", "cache-0.db", 6379),
              new Endpoint("cache-1", "cache-1.db", 6379)),
          "secret",
          Map.of(),
          "ClusterIP");
  private final SetView three =
      new SetView(
          "cache",
          "replication",
          java.util.stream.Stream.concat(
                  set.units().stream(),
                  java.util.stream.Stream.of(new Endpoint("cache-2", "cache-2.db", 6379)))
              .toList(),
          "secret",
          Map.of(),
          "ClusterIP");

  @Test
  void revertingAScaleInEndsItsIsolation() {
    RedisReplicationSpec before = manager.specFor(three, Optional.empty()).orElseThrow();

    assertThat(scaleInAndRevert(before)).isEqualTo(before);
  }

  @Test
  void revertingAScaleInKeepsTheUsersIsolation() {
    RedisReplicationSpec spec = manager.specFor(three, Optional.empty()).orElseThrow();
    var fenced =
        new RedisReplicationSpec.Replica(
            "cache-2",
            "cache-2.db",
            6379,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            true,
            false,
            Optional.empty());
    var before =
        new RedisReplicationSpec(
            spec.secret(),
            spec.aesSecret(),
            spec.source(),
            List.of(spec.replica().getFirst(), fenced),
            spec.service(),
            spec.sentinel(),
            spec.monitor());

    assertThat(scaleInAndRevert(before)).isEqualTo(before);
  }

  private RedisReplicationSpec scaleInAndRevert(RedisReplicationSpec before) {
    var memory = new Memory(1, Optional.of("cache-0"), Optional.empty(), Map.of());
    Optional<RedisReplicationSpec> spec = Optional.of(before);
    for (SetView view : List.of(set, set, three)) {
      spec = manager.specFor(view, spec, memory);
    }
    return spec.orElseThrow();
  }

  @Test
  void setPrefersWhoTookOverUnlessItsPreferenceWasJustChanged() {
    RedisReplicationSpec spec = manager.specFor(set, Optional.empty()).orElseThrow();
    assertThat(spec.source().name()).isEqualTo("cache-0");

    assertThat(preferred(spec, "cache-0")).isEqualTo("cache-1");
    assertThat(preferred(spec, "cache-1")).isEqualTo("cache-0");
  }

  @Test
  void aUnitThatIsToGoIsIsolatedUntilOthersHaveWhatItConfirmed() {
    RedisReplicationSpec before = manager.specFor(three, Optional.empty()).orElseThrow();

    assertThat(isolated(before, Map.of())).containsExactly("cache-2");
    assertThat(isolated(before, Map.of("isolated.cache-2", "leaving"))).containsExactly("cache-2");
    assertThat(isolated(before, Map.of("isolated.cache-2", "left"))).isEmpty();
  }

  private java.util.List<String> isolated(RedisReplicationSpec before, Map<String, String> facts) {
    var memory = new Memory(1, Optional.of("cache-0"), Optional.empty(), facts);
    return manager.specFor(set, Optional.of(before), memory).orElseThrow().replica().stream()
        .filter(RedisReplicationSpec.Replica::isolated)
        .map(RedisReplicationSpec.Replica::name)
        .toList();
  }

  /**
   * Returns the preferred source after {@code cache-1} was promoted while {@code wish} was
   * preferred.
   */
  private String preferred(RedisReplicationSpec spec, String wish) {
    var memory = new Memory(3, Optional.of("cache-1"), Optional.empty(), Map.of("wish", wish));
    return manager.specFor(set, Optional.of(spec), memory).orElseThrow().source().name();
  }
}
