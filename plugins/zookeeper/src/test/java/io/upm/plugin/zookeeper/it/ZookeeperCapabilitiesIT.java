package io.upm.plugin.zookeeper.it;

import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.ZookeeperPlugin;
import io.upm.spi.capability.Capability.Kind;
import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.capability.Workload;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.UnitPlan;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Runs the capabilities' contracts. */
class ZookeeperCapabilitiesIT extends CapabilityContracts {
  ZookeeperCapabilitiesIT() {
    super(ZookeeperPlugin::new);
  }

  @Override
  protected Optional<Workload> workload() {
    return Optional.of(new ZnodeWorkload());
  }

  @Override
  protected List<String> images(Kind kind) {
    return new LocalImages("zookeeper").newestUnlessLong();
  }

  @Override
  protected UnitPlan adjust(UnitPlan plan, Kind kind) {
    return plan.withFixedPorts(
        Set.of(ZookeeperEngine.QUORUM.name(), ZookeeperEngine.ELECTION.name()));
  }

  /** Each record is a znode. */
  private static final class ZnodeWorkload implements Workload {
    private static final String PARENT = "/records";

    @Override
    public void prepare(TestUnit unit) throws Exception {
      create(unit, PARENT);
    }

    @Override
    public void write(TestUnit unit, int number) throws Exception {
      create(unit, PARENT + "/" + number);
    }

    @Override
    public List<Integer> read(TestUnit unit) throws Exception {
      try (ZooKeeper client = connect(unit)) {
        return client.getChildren(PARENT, /* watch= */ false).stream()
            .map(Integer::valueOf)
            .toList();
      }
    }

    private static void create(TestUnit unit, String path) throws Exception {
      try (ZooKeeper client = connect(unit)) {
        client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
    }

    private static ZooKeeper connect(TestUnit unit) throws IOException {
      return new ZooKeeper("127.0.0.1:" + unit.port(), 60_000, _ -> {});
    }
  }
}
