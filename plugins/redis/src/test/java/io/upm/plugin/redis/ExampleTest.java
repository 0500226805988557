package io.upm.plugin.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.upm.spi.EnginePlugin;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Mode;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.TopologyManager;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the example manifests. */
class ExampleTest {
  private static final YAMLMapper YAML = new YAMLMapper();

  private final EnginePlugin plugin = new RedisPlugin();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis-replication.yaml",
        "redis-sentinel.yaml",
        "redis-cluster.yaml",
        "redis-valkey.yaml"
      })
  void asksForWhatThereIs(String name) throws IOException {
    Path file = Path.of("..", "..", "examples", name);
    JsonNode spec = YAML.readTree(file.toFile()).path("spec");
    EngineDescriptor engine = plugin.descriptor();
    Mode mode = engine.mode(spec.at("/topology/mode").asText()).orElseThrow();

    assertThat(
            engine.serves(EngineVersion.parse(spec.path("version").asText(RedisVersions.DEFAULT))))
        .isTrue();
    assertThat(spec.path("units").asInt()).isGreaterThanOrEqualTo(mode.minimumUnits());
    assertThat(plugin.topologies(Clock::systemUTC))
        .filteredOn(topology -> topology.descriptor().kind().equals(mode.topologyKind()))
        .singleElement()
        .satisfies(topology -> assertThat(problems(topology, spec)).isEmpty());
  }

  private static <S extends Record> List<?> problems(
      TopologyManager<S, ?> topology, JsonNode spec) {
    var set =
        new SetView(
            "db",
            spec.at("/topology/mode").asText(),
            IntStream.range(0, spec.path("units").asInt())
                .mapToObj(at -> new Endpoint("db-" + at, "db-%d.db".formatted(at), 6379))
                .toList(),
            "secret",
            Map.of(),
            "ClusterIP");
    return topology.validate(topology.specFor(set, Optional.empty()).orElseThrow());
  }
}
