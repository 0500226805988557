package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.upm.host.codec.Conversion;
import io.upm.host.codec.RecordCodec;
import io.upm.spi.Problem;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.Mode;
import io.upm.spi.topology.Backend;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Wraps one topology manager, and binds the types of its spec and observation. */
final class Topology<S extends Record, O> {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final String NO_ROLE = "None";

  private final TopologyManager<S, O> manager;
  private final RecordCodec codec;

  Topology(TopologyManager<S, O> manager) {
    this.manager = manager;
    this.codec = new RecordCodec(manager.getClass().getClassLoader());
  }

  String kind() {
    return manager.descriptor().kind();
  }

  /** Returns the specs of the documented manifests of this kind. */
  List<JsonNode> documented(PluginUnderTest subject) {
    return subject.documentedManifests().stream()
        .map(Topology::parse)
        .filter(manifest -> manifest.path("kind").asText().equals(kind()))
        .map(manifest -> manifest.path("spec"))
        .toList();
  }

  Conversion<S> read(JsonNode spec) {
    return codec.read(manager.descriptor().spec(), spec, "spec");
  }

  List<Problem> validate(Conversion<?> conversion) {
    return manager.validate(spec(conversion));
  }

  List<Endpoint> endpoints(Conversion<?> conversion) {
    return manager.endpoints(spec(conversion));
  }

  List<CredentialRef> credentials(Conversion<?> conversion) {
    return manager.credentials(spec(conversion));
  }

  List<String> follows(Conversion<?> conversion) {
    return manager.follows(spec(conversion));
  }

  String serviceType(Conversion<?> conversion) {
    return manager.serviceType(spec(conversion));
  }

  /** Runs {@code decide} and {@code report} on the plugin's own observations. */
  void replay(PluginUnderTest subject, JsonNode documented) {
    S spec = read(documented).orThrow();
    for (Memory memory : memories(spec)) {
      for (Object observed : subject.observations(manager, spec)) {
        @SuppressWarnings("unchecked") // PluginUnderTest.observations guarantees the type.
        O own = (O) observed;
        decideAndReport(spec, own, memory);
      }
    }
  }

  /** Observes with every node unreachable, then decides and reports. */
  void replayUnreachable(JsonNode documented) {
    S spec = read(documented).orThrow();
    O unreachable = manager.observe(spec, new UnreachableNodes(manager.endpoints(spec)));
    for (Memory memory : memories(spec)) {
      TopologyReport report = decideAndReport(spec, unreachable, memory);
      assertThat(report.ready()).as("ready although no node is reachable").isFalse();
      assertThat(report.message()).doesNotContain(Samples.SECRET);
      assertThat(report.nodes())
          .as("nodes with the read-write route although none is reachable")
          .noneMatch(node -> node.route().equals(Optional.of(NodeReport.Route.READWRITE)));
    }
  }

  private TopologyReport decideAndReport(S spec, O observed, Memory memory) {
    assertThat(manager.decide(spec, observed, memory))
        .as("second decision for the same input")
        .isEqualTo(manager.decide(spec, observed, memory));
    TopologyReport report = manager.report(spec, observed, memory);

    assertThat(manager.report(spec, observed, memory))
        .as("second report for the same input")
        .isEqualTo(report);
    assertThat(report.message()).isNotBlank();
    assertThat(report.nodes().stream().map(NodeReport::name))
        .as("nodes in the report")
        .containsExactlyInAnyOrderElementsOf(
            manager.endpoints(spec).stream().map(Endpoint::name).toList());
    List<String> roles =
        Stream.concat(manager.descriptor().roles().stream(), Stream.of(NO_ROLE)).toList();
    assertThat(report.nodes()).allSatisfy(node -> assertThat(node.role()).isIn(roles));
    return report;
  }

  private List<Memory> memories(S spec) {
    String first = manager.endpoints(spec).getFirst().name();
    var intent =
        new Intent(
            "of-another-version",
            first,
            3,
            Samples.NOW.minus(Duration.ofHours(1)),
            Samples.NOW.minus(Duration.ofMinutes(1)),
            Map.of());
    Memory known = Memory.EMPTY.withSource(first);
    return List.of(Memory.EMPTY, known, known.withIntent(intent), known.withSource("gone"));
  }

  boolean supportsMode(EngineDescriptor engine, Mode mode) {
    return manager.specFor(view(engine, mode), Optional.empty()).isPresent();
  }

  void assertSpecFor(EngineDescriptor engine, Mode mode) {
    SetView set = view(engine, mode);
    S spec = manager.specFor(set, Optional.empty()).orElseThrow();

    assertThat(codec.check(spec, "spec")).map(Problem::sentence).isEmpty();
    assertThat(manager.validate(spec)).map(Problem::sentence).isEmpty();
    assertThat(read(codec.write(spec)).orThrow())
        .as("spec after a JSON round trip")
        .isEqualTo(spec);
    if (manager.hasServices()) {
      assertThat(manager.endpoints(spec)).containsExactlyInAnyOrderElementsOf(set.units());
    } else {
      // No Service uses these ports, so they may be for administration.
      assertThat(manager.endpoints(spec))
          .map(Endpoint::host)
          .containsExactlyInAnyOrderElementsOf(set.units().stream().map(Endpoint::host).toList());
    }
    assertThat(manager.serviceType(spec)).isEqualTo(set.serviceType());
    assertThat(manager.specFor(set, Optional.of(spec)))
        .as("spec from a second call")
        .contains(spec);
  }

  private static SetView view(EngineDescriptor engine, Mode mode) {
    List<Endpoint> units = new ArrayList<>();
    IntStream.range(0, Samples.units(mode))
        .mapToObj(
            unit -> new Endpoint("demo-" + unit, Samples.host(unit), engine.clientPort().number()))
        .forEach(units::add);
    return SetView.of("demo", mode.name(), units)
        .users(
            engine.accounts().stream()
                .collect(Collectors.toMap(Account::purpose, Account::defaultUser)))
        .build()
        .withBackend(
            new Backend(
                "database",
                new CredentialRef("admin", "database-secret", "admin", Optional.empty())));
  }

  private S spec(Conversion<?> conversion) {
    return manager.descriptor().spec().cast(conversion.orThrow());
  }

  private static JsonNode parse(String yaml) {
    try {
      return YAML.readTree(yaml);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not YAML: " + yaml, e);
    }
  }
}
