package io.upm.plugin.zookeeper.it;

import java.io.IOException;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper's own client, without a login. */
public final class ZnodeClient implements AutoCloseable {
  private final ZooKeeper session;

  public ZnodeClient(ZookeeperUnit unit) throws IOException {
    session =
        new ZooKeeper(unit.endpoint().host() + ":" + unit.endpoint().port(), 60_000, event -> {});
  }

  /** Creates a znode, and returns whether the write was acknowledged. */
  public boolean create(String name) {
    return create(name, 100);
  }

  boolean create(String name, int bytes) {
    return create(name, bytes, CreateMode.PERSISTENT);
  }

  /** Creates an ephemeral znode. */
  boolean lock(String name) {
    return create(name, 0, CreateMode.EPHEMERAL);
  }

  private boolean create(String name, int bytes, CreateMode mode) {
    try {
      session.create("/" + name, new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
      return true;
    } catch (KeeperException e) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  ZooKeeper session() {
    return session;
  }

  public boolean isAlive() {
    return session.getState().isAlive();
  }

  /** Returns the top-level znodes of one server, after it has synced with the leader. */
  public static List<String> names(ZookeeperUnit unit) throws Exception {
    try (var client = new ZnodeClient(unit)) {
      client.session.sync("/", (code, path, context) -> {}, null);
      return client.session.getChildren("/", false);
    }
  }

  @Override
  public void close() {
    try {
      session.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
