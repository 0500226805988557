package io.upm.acceptance.node.support;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** Writes numbers as znodes, with ZooKeeper's own client. */
public record ZookeeperLedger(String address, ZookeeperLogin login) implements Ledger {
  /** Creates a ledger for a set with the passwords of {@link ExampleManifests}. */
  public ZookeeperLedger(String address) {
    this(address, ZookeeperLogin.OF_EXAMPLE);
  }

  @Override
  public void prepare() {}

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    var config = login.clientConfig();
    config.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, String.valueOf(answerMillis));
    return new Znodes(new ZooKeeper(address + ":2181", 10_000, event -> {}, config));
  }

  private record Znodes(ZooKeeper session) implements Page {
    private interface Request<T> {
      T send() throws KeeperException, InterruptedException;
    }

    @Override
    public Answer write(long number) throws IOException {
      ask(() ->
          session.create(
              "/" + number, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
      return Answer.SAFE;
    }

    @Override
    public boolean has(long number) throws IOException {
      return ask(() -> session.exists("/" + number, false) != null);
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      return ask(() -> session.getChildren("/", false)).stream()
          .filter(name -> name.matches("\\d+"))
          .map(Long::valueOf)
          .filter(number -> number >= first)
          .collect(Collectors.toSet());
    }

    private static <T> T ask(Request<T> request) throws IOException {
      try {
        return request.send();
      } catch (KeeperException | InterruptedException e) {
        throw new IOException(e);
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
}
