package io.upm.acceptance.node.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.scenario.EngineAdapter;
import io.upm.testkit.scenario.ScenarioSet;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/**
 * Has each kind of znode that outlives its session, extreme values, ACLs and a history of versions.
 */
final class ZookeeperAwkwardData implements EngineAdapter.AwkwardData {
  private static final String ROOT = "/awkward";
  private static final List<ACL> OPEN = ZooDefs.Ids.OPEN_ACL_UNSAFE;

  @Override
  public void create(ScenarioSet set) throws Exception {
    var large = new byte[900_000];
    new Random(1).nextBytes(large);
    try (ZooKeeper session = connect(set)) {
      session.create(ROOT, null, OPEN, CreateMode.PERSISTENT);
      session.create(ROOT + "/empty 'größe' 数据", new byte[0], OPEN, CreateMode.PERSISTENT);
      session.create(ROOT + "/large", large, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
      session.create(ROOT + "/queue", new byte[] {0, -1}, OPEN, CreateMode.CONTAINER);
      session.create(ROOT + "/queue/item-", null, OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
      String taken =
          session.create(ROOT + "/queue/item-", null, OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
      session.multi(
          List.of(Op.delete(taken, 0), Op.setData(ROOT + "/queue", new byte[] {-128}, 0)));
      session.setACL(
          ROOT,
          Arrays.asList(
              new ACL(ZooDefs.Perms.READ, ZooDefs.Ids.ANYONE_ID_UNSAFE),
              new ACL(ZooDefs.Perms.ALL, new Id("ip", "192.0.2.0/24"))),
          0);
    }
  }

  @Override
  public List<String> fingerprint(ScenarioSet set) throws Exception {
    var lines = new TreeSet<String>();
    try (ZooKeeper session = connect(set)) {
      for (String path : ZKUtil.listSubTreeBFS(session, ROOT)) {
        var stat = new Stat();
        int content = Arrays.hashCode(session.getData(path, false, stat));
        lines.add("%s %d %s %s".formatted(path, content, stat, session.getACL(path, null)));
      }
    }
    assertThat(lines).hasSize(5);
    return List.copyOf(lines);
  }

  private static ZooKeeper connect(ScenarioSet set) throws IOException {
    var session = ZookeeperScenariosIT.connect(set);
    session.addAuthInfo("digest", "owner:its-password".getBytes(UTF_8));
    return session;
  }
}
