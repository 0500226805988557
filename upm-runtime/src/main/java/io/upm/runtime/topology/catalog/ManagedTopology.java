package io.upm.runtime.topology.catalog;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.UnknownFields;
import io.upm.host.archive.PluginKey;
import io.upm.host.codec.Conversion;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginObject;
import io.upm.runtime.engine.PluginEngine;
import io.upm.spi.Problem;
import io.upm.spi.engine.Port;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * One topology manager of a loaded plugin, called through the plugin's handle. Specs and
 * observations are objects of the plugin's class loader: they are passed back to it and never
 * stored.
 */
public final class ManagedTopology {
  /** The parts of a manager's descriptor that the runtime copies. */
  public record Kind(String name, String plural, String labelPrefix) {}

  private static final JsonMapper JSON = new JsonMapper();

  private final PluginEngine engine;
  private final PluginObject<List<TopologyManager<?, ?>>> managers;
  private final int index;
  private final Kind kind;
  private final boolean supportsStandby;

  ManagedTopology(
      PluginEngine engine, PluginObject<List<TopologyManager<?, ?>>> managers, int index) {
    this.engine = engine;
    this.managers = managers;
    this.index = index;
    this.supportsStandby = !engine.standbyModes().isEmpty();
    this.kind =
        managers.call(
            "descriptor",
            all -> {
              var descriptor = all.get(index).descriptor();
              return new Kind(descriptor.kind(), descriptor.plural(), descriptor.labelPrefix());
            });
  }

  public Kind kind() {
    return kind;
  }

  /** Whether the engine has a mode with standbys in other clusters. */
  public boolean supportsStandby() {
    return supportsStandby;
  }

  public PluginKey plugin() {
    return engine.plugin();
  }

  public PluginEngine engine() {
    return engine;
  }

  public LoadedPlugin loaded() {
    return engine.loaded();
  }

  /** Returns the client ports, with the main port first. */
  public List<Port> ports() {
    return engine.descriptor().ports().stream().filter(Port::client).toList();
  }

  /**
   * Reads a stored spec. It may have fields of another version of the plugin, which are ignored.
   */
  public Conversion<Record> read(Map<String, ?> spec) {
    Conversion<Record> strict = readStrictly(spec);
    return strict.value().isPresent() ? strict : readTree(unknownFields(spec).known());
  }

  /** Reads a spec, and refuses unknown fields. */
  Conversion<Record> readStrictly(Map<String, ?> spec) {
    return readTree(JSON.valueToTree(spec));
  }

  private Conversion<Record> readTree(JsonNode spec) {
    return call(
        "descriptor", manager -> loaded().codec().read(manager.descriptor().spec(), spec, "spec"));
  }

  /** Returns the next spec with the fields of the stored one that the plugin doesn't know. */
  public Map<String, Object> withUnknownFields(Map<String, Object> next, Map<String, ?> stored) {
    JsonNode tree = JSON.valueToTree(next);
    return JSON.convertValue(unknownFields(stored).addTo(tree), new TypeReference<>() {});
  }

  private UnknownFields unknownFields(Map<String, ?> spec) {
    JsonNode stored = JSON.valueToTree(spec);
    return new UnknownFields(
        stored,
        call(
            "descriptor",
            manager -> loaded().codec().withoutUnknownFields(manager.descriptor().spec(), stored)));
  }

  public Map<String, Object> write(Record spec) {
    return call("codec", manager -> loaded().codec().writeMap(spec));
  }

  public List<Problem> validate(Record spec) {
    return call("validate", manager -> List.copyOf(manager.validate(spec)));
  }

  public List<Endpoint> endpoints(Record spec) {
    return call("endpoints", manager -> List.copyOf(manager.endpoints(spec)));
  }

  public List<String> attendants(Record spec, Memory memory) {
    return call("attendants", manager -> List.copyOf(manager.attendants(spec, memory)));
  }

  public List<String> follows(Record spec) {
    return call("follows", manager -> List.copyOf(manager.follows(spec)));
  }

  public List<CredentialRef> credentials(Record spec) {
    return call("credentials", manager -> List.copyOf(manager.credentials(spec)));
  }

  public ServiceOptions services(Record spec) {
    return call(
        "serviceType",
        manager ->
            new ServiceOptions(
                manager.serviceType(spec),
                manager.hasReadOnlyService(),
                manager.hasServices(),
                /* standby= */ false));
  }

  public boolean isSwitchingOver(Decision next, Memory memory) {
    return call("isSwitchingOver", manager -> manager.isSwitchingOver(next, memory));
  }

  public boolean reusesObservationAfter(Decision.Remember remembered, Memory before) {
    return call(
        "reusesObservationAfter", manager -> manager.reusesObservationAfter(remembered, before));
  }

  public List<TopologyCondition> conditions(Record spec, Object observed) {
    return call("conditions", manager -> List.copyOf(manager.conditions(spec, observed)));
  }

  public Object observe(Record spec, Nodes nodes) {
    return call("observe", manager -> manager.observe(spec, nodes));
  }

  public Decision decide(Record spec, Object observed, Memory memory) {
    return call("decide", manager -> manager.decide(spec, observed, memory));
  }

  public void act(Step step, Record spec, Nodes nodes) {
    call(
        "act",
        manager -> {
          manager.act(step, spec, nodes);
          return true;
        });
  }

  public TopologyReport report(Record spec, Object observed, Memory memory) {
    return call("report", manager -> manager.report(spec, observed, memory));
  }

  public Optional<Record> specFor(SetView set, Optional<Record> current, Memory memory) {
    return call("specFor", manager -> manager.specFor(set, current, memory));
  }

  public Optional<String> replacementObstacle(
      Record spec, Object observed, Memory memory, String node, Nodes nodes) {
    return call(
        "replacementObstacle",
        manager -> manager.replacementObstacle(spec, observed, memory, node, nodes));
  }

  public Optional<String> successor(Record spec, String node, Memory memory) {
    return call("successor", manager -> manager.successor(spec, node, memory));
  }

  /**
   * The unchecked cast is safe, because every spec and observation that is passed to the manager
   * came from the same manager.
   */
  @SuppressWarnings("unchecked")
  private <R> R call(String operation, Function<TopologyManager<Record, Object>, R> use) {
    return engine.counted(
        operation,
        () ->
            managers.call(
                operation,
                all ->
                    Objects.requireNonNull(
                        use.apply((TopologyManager<Record, Object>) all.get(index)),
                        () -> operation + " returned null")));
  }
}
