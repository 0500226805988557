package io.upm.example.replicas;

import module java.base;

import io.upm.spi.*;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.*;
import io.upm.spi.engine.*;
import io.upm.spi.instance.*;
import io.upm.spi.topology.TopologyManager;

/**
 * The plugin's entry point, which describes the engine. Its mode names the CRD that manages the
 * servers.
 */
public final class ReplicasPlugin implements EnginePlugin {
  static final Port PORT = new Port("redis", 6379, true);
  static final String MODE = "replicas";
  static final Limits MINIMUM = new Limits(192L << 20, 50);

  /** The only account. Clients, UPM and replication all use it. */
  static final Account USER =
      new Account("admin", "ADM_USER", "default", true, "Has all privileges.");

  @Override
  public EngineDescriptor descriptor() {
    return EngineDescriptor.of("replicas", "Redis with replicas")
        .series(EngineSeries.of("7.0", "7.0.0", "7.1", "redis:{version}"))
        .port(PORT)
        .volume(new Volume("data", Volume.Purpose.DATA, true))
        .account(USER)
        .mode(new Mode(MODE, 1, Replicas.KIND, "One primary, and replicas that follow it."))
        .minimum(MINIMUM)
        .build();
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return ReplicasConfig.PARAMETERS;
  }

  @Override
  public ConfigRenderer config() {
    return new ReplicasConfig();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new ReplicasLifecycle(context.accounts());
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(ReplicasActions.PROMOTE, ReplicasActions.FOLLOW, ReplicasActions.HAND_OVER);
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new Replicas());
  }
}
