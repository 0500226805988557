package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** No server answers here, because these details must not depend on that. */
class RedisReportTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final List<Endpoint> UNITS =
      List.of(new Endpoint("db-0", "db-0.shop", 6379), new Endpoint("db-1", "db-1.shop", 6379));

  private final RedisReplication manager = new RedisReplication();

  @Test
  void sentinelsRuleOutFencing() {
    assertThat(details(spec("replication"))).allSatisfy(one -> assertThat(one).isEmpty());
    assertThat(details(spec("sentinel")))
        .hasSize(2)
        .allSatisfy(one ->
            assertThat(one)
                .containsKey(NodeReport.FENCING_OBSTACLE)
                .doesNotContainKey(NodeReport.SWITCHOVER_OBSTACLE));
  }

  @Test
  void externalSentinelsRuleOutASwitchoverToo() {
    RedisReplicationSpec own = spec("replication");
    var external =
        new RedisReplicationSpec(
            own.secret(),
            own.aesSecret(),
            own.source(),
            own.replica(),
            own.service(),
            List.of("elsewhere"),
            Optional.empty());

    assertThat(details(external).getFirst())
        .containsKeys(NodeReport.FENCING_OBSTACLE, NodeReport.SWITCHOVER_OBSTACLE);
  }

  private RedisReplicationSpec spec(String mode) {
    return manager
        .specFor(new SetView("db", mode, UNITS, "secret", Map.of(), "ClusterIP"), Optional.empty())
        .orElseThrow();
  }

  private List<Map<String, Object>> details(RedisReplicationSpec spec) {
    Reading<RedisServerState> unknown = Reading.unknown(NOW, "no answer");
    var seen = new RedisObservation(NOW, Map.of("db-0", unknown, "db-1", unknown), Set.of());
    return manager.report(spec, seen, Memory.EMPTY).nodes().stream()
        .map(NodeReport::details)
        .toList();
  }
}
