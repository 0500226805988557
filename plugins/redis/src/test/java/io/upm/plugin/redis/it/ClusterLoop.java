package io.upm.plugin.redis.it;

import io.upm.plugin.redis.cluster.RedisCluster;
import io.upm.plugin.redis.cluster.RedisClusterSpec;
import io.upm.plugin.redis.engine.RedisHealthFacts;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import io.upm.testkit.engine.DecisionLoop;
import io.upm.testkit.engine.LiveNodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The decision loop for Redis Cluster. */
final class ClusterLoop extends DecisionLoop<RedisClusterSpec> {
  private static final RedisCluster MANAGER = new RedisCluster();

  private final List<RedisUnit> units;

  /**
   * @param units the units; the caller may add more later
   */
  ClusterLoop(List<RedisUnit> units) {
    super(MANAGER, RedisLoop.set("cluster", units));
    this.units = units;
  }

  /** Runs the loop until this many units form the cluster, and the others have left it. */
  void settle(int wanted) {
    follow(RedisLoop.set("cluster", units.stream().limit(wanted).toList()));
    until(last ->
        last instanceof Decision.Nothing
            && MANAGER.endpoints(spec()).size() == wanted
            && report().ready());
  }

  /** Role of a unit, as it was observed. */
  String role(String unit) {
    return report().nodes().stream()
        .filter(node -> node.name().equals(unit))
        .map(NodeReport::role)
        .findFirst()
        .orElse("");
  }

  String id(String unit) {
    return detail(unit, "id");
  }

  /** Returns a unit's first {@code count} slots. Its first slot range must be large enough. */
  String firstSlots(String unit, int count) {
    int first = Integer.parseInt(detail(unit, "slots").split("[-,]", 2)[0]);
    return "%d-%d".formatted(first, first + count - 1);
  }

  private String detail(String unit, String name) {
    return report().nodes().stream()
        .filter(node -> node.name().equals(unit))
        .map(node -> String.valueOf(node.details().get(name)))
        .findFirst()
        .orElseThrow();
  }

  /** Migrates slots with one step of the manager, without a decision that calls for it. */
  void move(String from, String to, String slots) {
    RedisClusterSpec present = spec();
    Endpoint target =
        MANAGER.endpoints(present).stream()
            .filter(endpoint -> endpoint.name().equals(to))
            .findFirst()
            .orElseThrow();
    var arguments =
        Map.of(
            "id", id(from),
            "to", to,
            "toId", id(to),
            "toHost", target.host(),
            "toPort", String.valueOf(portForPeers(to, target)),
            "slots", slots);
    MANAGER.act(
        new Step("move-slots", from, arguments, "measured"),
        present,
        nodes(MANAGER.endpoints(present)));
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    List<String> names = endpoints.stream().map(Endpoint::name).toList();
    List<RedisUnit> listed =
        units.stream().filter(unit -> names.contains(unit.endpoint().name())).toList();
    String password = Optional.ofNullable(units.getFirst().passwords().get("admin")).orElseThrow();
    return new LiveNodes(
        listed.stream().map(RedisUnit::node).toList(),
        Map.of("redis", new Credential("admin", Password.of(password))),
        node -> RedisUnit.killAndRestart(units, node));
  }

  private int portForPeers(String name, Endpoint target) {
    return nodes(List.of(target))
        .find(name)
        .flatMap(node -> node.fact(RedisHealthFacts.REQUIRED_TLS_PORT))
        .map(Integer::valueOf)
        .orElse(target.port());
  }
}
