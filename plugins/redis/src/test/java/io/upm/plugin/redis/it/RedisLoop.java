package io.upm.plugin.redis.it;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.replication.RedisReplication;
import io.upm.plugin.redis.replication.RedisReplicationSpec;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.testkit.ForwardingNodes;
import io.upm.testkit.engine.DecisionLoop;
import io.upm.testkit.engine.LiveNodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The decision loop for a source, its replicas and their Sentinels. */
final class RedisLoop extends DecisionLoop<RedisReplicationSpec> {
  private static final RedisReplication MANAGER = new RedisReplication();

  /** The servers that steps have reported as writable, in order. */
  final List<String> reportedWritable = new ArrayList<>();

  private final List<RedisUnit> units;
  private final SetView view;
  private final Map<String, Node> sentinels = new HashMap<>();

  RedisLoop(List<RedisUnit> units) {
    this(units, RedisEngine.REPLICATION_MODE);
  }

  RedisLoop(List<RedisUnit> units, String mode) {
    SetView set = set(mode, units);
    super(MANAGER, MANAGER.specFor(set, Optional.empty()).orElseThrow());
    this.units = units;
    this.view = set;
  }

  static SetView set(String mode, List<RedisUnit> units) {
    return new SetView(
        "db",
        mode,
        units.stream().map(RedisUnit::endpoint).toList(),
        "secret",
        Map.of("admin", "admin"),
        "ClusterIP");
  }

  /** Makes the spec prefer another source, as before a restart of this unit. */
  void relieve(String unit) {
    use(MANAGER.specFor(view.withRestarting(unit), Optional.of(spec())).orElseThrow());
  }

  /** Sets {@code spec.sentinel} to these Sentinels. Those that it listed before still exist. */
  void attend(List<RedisUnit> others, Map<String, String> parameters) {
    others.forEach(unit -> sentinels.put(unit.endpoint().name(), unit.attendant(parameters)));
    RedisReplicationSpec spec = spec();
    use(
        new RedisReplicationSpec(
            spec.secret(),
            spec.aesSecret(),
            spec.source(),
            spec.replica(),
            spec.service(),
            others.stream().map(unit -> unit.endpoint().name()).toList(),
            spec.monitor()));
  }

  /** Returns the unit that is recorded as the source. */
  RedisUnit source() {
    String name = memory().source().orElseThrow();
    return units.stream()
        .filter(unit -> unit.endpoint().name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Runs the loop until it only waits for one unreachable server. */
  void settleWithoutOne() {
    until(last ->
        last instanceof Decision.WaitFor wait
            && wait.predicate().contains("is reachable")
            && !report().message().contains("no server"));
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    String password = Optional.ofNullable(units.getFirst().passwords().get("admin")).orElseThrow();
    Nodes live =
        new LiveNodes(
            Stream.concat(
                    units.stream().map(RedisUnit::node),
                    MANAGER.attendants(spec(), memory()).stream().map(sentinels::get))
                .toList(),
            Map.of("redis", new Credential("admin", Password.of(password))),
            node -> RedisUnit.killAndRestart(units, node));
    return new ForwardingNodes() {
      @Override
      public Nodes own() {
        return live;
      }

      @Override
      public void reportWritable(String node) {
        reportedWritable.add(node);
      }
    };
  }
}
