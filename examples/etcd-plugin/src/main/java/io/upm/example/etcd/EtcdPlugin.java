package io.upm.example.etcd;

import module java.base;

import io.upm.plugin.kit.snapshot.FileBackups;
import io.upm.spi.*;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.*;
import io.upm.spi.engine.*;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.instance.*;
import io.upm.spi.topology.TopologyManager;
import java.util.Optional;

/** The plugin's entry point. It describes etcd, and creates the classes that manage it. */
public final class EtcdPlugin implements EnginePlugin {
  static final Port CLIENT = new Port("client", 2379, true);
  static final Port PEER = new Port("peer", 2380, false);
  static final String CLUSTER = "cluster";
  static final Limits MINIMUM = new Limits(256L << 20, 100);

  static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("etcd", "etcd")
          .series(EngineSeries.of("3.6", "3.6.0", "3.7", "etcd:v{version}"))
          .port(CLIENT)
          .port(PEER)
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          .mode(
              new Mode(
                  CLUSTER,
                  1,
                  EtcdCluster.KIND,
                  "One etcd cluster. 3 members tolerate one failure, and 5 tolerate two."))
          .minimum(MINIMUM)
          .build();

  @Override
  public EngineDescriptor descriptor() {
    return DESCRIPTOR;
  }

  /**
   * With these, a manifest needs only the type, the number of units and the size of the volumes.
   */
  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults("3.6.5", CLUSTER, CLUSTER, new Limits(512L << 20, 100), /* tls= */ false));
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return EtcdConfig.PARAMETERS;
  }

  @Override
  public ConfigRenderer config() {
    return new EtcdConfig();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new EtcdLifecycle();
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of(FileBackups.of(DESCRIPTOR, new EtcdSnapshot(), context.clock()));
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new EtcdCluster());
  }
}
