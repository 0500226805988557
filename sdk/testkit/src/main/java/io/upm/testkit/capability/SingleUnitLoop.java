package io.upm.testkit.capability;

import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.Mode;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.TopologyManager;
import io.upm.testkit.ForwardingNodes;
import io.upm.testkit.engine.DecisionLoop;
import io.upm.testkit.engine.LiveNodes;
import io.upm.testkit.engine.TestUnit;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs the plugin's topology manager for a set of one unit, which makes that unit writable. */
final class SingleUnitLoop<S extends Record> extends DecisionLoop<S> {
  private final TopologyManager<S, ?> manager;
  private final ContractBench bench;
  private final TestUnit unit;

  private SingleUnitLoop(TopologyManager<S, ?> manager, ContractBench bench, TestUnit unit) {
    super(manager, viewOf(unit));
    this.manager = manager;
    this.bench = bench;
    this.unit = unit;
  }

  /** Reconciles from this state until the set is ready. Does nothing in a mode without topology. */
  static void settle(ContractBench bench, TestUnit unit, Memory initial) {
    String kind =
        unit.plugin().descriptor().mode(unit.instance().mode()).map(Mode::topologyKind).orElse("");
    for (TopologyManager<?, ?> manager : unit.plugin().topologies(Clock::systemUTC)) {
      if (manager.descriptor().kind().equals(kind)) {
        var loop = new SingleUnitLoop<>(manager, bench, unit);
        loop.startFrom(initial);
        loop.settle();
      }
    }
  }

  private static SetView viewOf(TestUnit unit) {
    Instance instance = unit.instance();
    Instance.Identity identity = instance.identity();
    var endpoint = new Endpoint(identity.unit(), identity.host(), unit.port());
    return SetView.of(identity.set(), instance.mode(), List.of(endpoint))
        .users(
            unit.plugin().descriptor().accounts().stream()
                .collect(Collectors.toMap(Account::purpose, instance::user)))
        .build();
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    Health health = unit.lifecycle().awaits(unit.instance()).orElseGet(unit::probe);
    var credentials = new HashMap<String, Credential>();
    for (CredentialRef reference : manager.credentials(spec())) {
      credentials.put(
          reference.purpose(), new Credential(reference.key(), Password.of(TestUnit.PASSWORD)));
    }
    var live =
        new LiveNodes(
            endpoints.stream()
                .map(endpoint -> new Node(endpoint, /* managed= */ true, Optional.of(health)))
                .toList(),
            credentials,
            _ -> {
              unit.stop();
              unit.keepRunning();
            });
    return new ForwardingNodes() {
      @Override
      public Nodes own() {
        return live;
      }

      @Override
      public Map<String, String> control(Node node, Map<String, String> request) {
        return unit.lifecycle().control(unit.instance(), request);
      }
    };
  }

  @Override
  protected void call(Decision.Call call) {
    try {
      bench.call(unit, call.action(), call.parameters());
    } finally {
      unit.keepRunning();
    }
  }
}
