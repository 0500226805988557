package io.upm.plugin.postgresql.it;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.plugin.postgresql.replication.PostgresReplication;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec;
import io.upm.plugin.postgresql.replication.ReleaseStart;
import io.upm.plugin.postgresql.replication.RestartAsStandby;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyManager;
import io.upm.testkit.ForwardingNodes;
import io.upm.testkit.engine.DecisionLoop;
import io.upm.testkit.engine.LiveNodes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** The decision loop for the units of one set. It stands in for the runtime and the agents. */
public final class PostgresLoop extends DecisionLoop<PostgresReplicationSpec>
    implements AutoCloseable {
  private final List<PostgresUnit> units;
  private final List<ActionResult> results = new CopyOnWriteArrayList<>();
  private final Set<String> disconnected = new HashSet<>();
  private CompletableFuture<?> armedRestart = CompletableFuture.completedFuture(null);

  /** Creates the loop without starting the units. */
  public PostgresLoop(List<PostgresUnit> units) {
    super(new PostgresReplication(), set(units));
    this.units = units;
  }

  public static SetView set(List<PostgresUnit> units) {
    return SetView.of(
            "pg",
            units.getFirst().instance().mode(),
            units.stream().map(PostgresUnit::endpoint).toList())
        .build();
  }

  public PostgresUnit unit(String name) {
    return units.stream()
        .filter(one -> one.endpoint().name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  public PostgresUnit primary() {
    return unit(memory().source().orElseThrow());
  }

  public List<PostgresUnit> standbys() {
    return units.stream().filter(one -> !one.equals(primary())).toList();
  }

  /** The loop gets no reports of that unit's agent from now on, as if its Pod were gone. */
  public void disconnectAgent(PostgresUnit unit) {
    disconnected.add(unit.endpoint().name());
  }

  public void connectAgents() {
    disconnected.clear();
  }

  /** Returns the results of the actions that were called. */
  public List<ActionResult> results() {
    return results;
  }

  /** Returns the messages of the plugin's conditions. */
  public String warnings() {
    return warnings(new PostgresReplication());
  }

  private <O> String warnings(TopologyManager<PostgresReplicationSpec, O> manager) {
    return manager.conditions(spec(), manager.observe(spec(), nodes(spec().endpoints()))).stream()
        .map(TopologyCondition::message)
        .collect(Collectors.joining(" "));
  }

  /** Asks as the runtime does before it deletes a unit's volumes. Returns "" if it may. */
  public String replacementObstacle(PostgresUnit unit) {
    return replacementObstacle(new PostgresReplication(), unit.endpoint().name());
  }

  private <O> String replacementObstacle(
      TopologyManager<PostgresReplicationSpec, O> manager, String name) {
    Nodes nodes = nodes(spec().endpoints());
    return manager
        .replacementObstacle(spec(), manager.observe(spec(), nodes), memory(), name, nodes)
        .orElse("");
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    if (!journal().isEmpty() && journal().getLast().startsWith("shut-down ")) {
      armedRestart.join();
    }
    var login =
        PostgresLogin.administrator(
            units.getFirst().instance(), units.getFirst().agent().accounts());
    var live =
        new LiveNodes(
            endpoints.stream()
                .map(at ->
                    disconnected.contains(at.name())
                        ? new Node(at, true, Optional.empty())
                        : node(unit(at.name())))
                .toList(),
            Map.of(
                PostgresReplicationSpec.MANAGEMENT, new Credential(login.user(), login.password())),
            name -> {
              unit(name).kill();
              unit(name).start();
            });
    return new ForwardingNodes() {
      @Override
      public Nodes own() {
        return live;
      }

      @Override
      public Map<String, String> control(Node node, Map<String, String> request) {
        PostgresUnit unit = unit(node.name());
        return unit.lifecycle().control(unit.instance(), request);
      }
    };
  }

  /** A unit without a mode stands for a host outside of Kubernetes, which has no agent. */
  private static Node node(PostgresUnit unit) {
    if (!PostgresEngine.isReplicated(unit.instance().mode())) {
      return new Node(unit.endpoint(), false, Optional.empty());
    }
    Health health = unit.lifecycle().awaits(unit.instance()).orElseGet(unit::probe);
    var node = new Node(unit.endpoint(), true, Optional.of(health));
    return node.fact(NodeTls.CAS_FACT)
        .map(cas -> new NodeTls("db", cas, unit.certificate().toString(), /* required= */ false))
        .map(node::withTls)
        .orElse(node);
  }

  @Override
  protected void call(Decision.Call call) {
    if (!"true".equals(call.parameters().get("armed"))) {
      run(call);
    } else if (armedRestart.isDone()) {
      // This call waits for a step of the loop.
      armedRestart.join();
      armedRestart = CompletableFuture.runAsync(() -> run(call), Thread::startVirtualThread);
    }
  }

  private void run(Decision.Call call) {
    PostgresUnit unit = unit(call.node());
    Map<String, String> given = call.parameters();
    Record wanted =
        call.action().equals(ActionDescriptor.CLONE)
            ? new CloneStandby.Parameters(
                given.get("donor"),
                given.get("overwrite"),
                given.get("host"),
                given.get("port"),
                given.get("former"),
                given.get("epoch"))
            : call.action().equals(ReleaseStart.NAME)
                ? new ReleaseStart.Parameters(
                    given.getOrDefault("position", ""), given.get("primaryUntil"))
                : new RestartAsStandby.Parameters(given.get("lower"), given.get("armed"));
    try {
      results.add(unit.run(call.action(), wanted));
    } catch (PluginException e) {
      throw new AssertionError(this + "\n" + unit.log(), e);
    }
    unit.startUnlessHeld();
  }

  @Override
  public void close() {
    units.parallelStream().forEach(PostgresUnit::close);
  }
}
