package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * A {@link RedisLedger} for Redis Cluster. One shard holds the numbers, and the client follows
 * MOVED redirects to it.
 *
 * @param host the server that the client connects to first
 */
record ShardLedger(String host, String password) implements Ledger {
  private static final int SLOT = JedisClusterCRC16.getSlot(RedisLedger.NUMBERS);

  @Override
  public void prepare() {
    // The first ZADD creates the sorted set.
  }

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    JedisClientConfig config = RedisLedger.settings(password, connectMillis, answerMillis);
    try {
      return new RedisLedger.Numbers(connect(new HostAndPort(host, RedisLedger.PORT), config));
    } catch (JedisException e) {
      throw new IOException(e);
    }
  }

  /** After READONLY, a replica of the shard serves reads too, and redirects only writes. */
  private static Jedis connect(HostAndPort at, JedisClientConfig config) {
    var jedis = new Jedis(at, config);
    try {
      jedis.readonly();
      jedis.zcard(RedisLedger.NUMBERS);
      return jedis;
    } catch (JedisMovedDataException e) {
      try (jedis) {
        return connect(withAddress(e.getTargetNode(), jedis.clusterNodes()), config);
      }
    } catch (JedisException e) {
      jedis.close();
      throw e;
    }
  }

  /** The tests run outside Kubernetes, where the Pods' host names don't resolve. */
  private static HostAndPort withAddress(HostAndPort target, String nodes) {
    return nodes
        .lines()
        .map(line -> line.split(" ", 3)[1])
        .filter(address -> address.contains("," + target.getHost()))
        .map(address -> new HostAndPort(address.replaceFirst(":\\d+@.*", ""), target.getPort()))
        .findFirst()
        .orElse(target);
  }

  /** Returns the name of the unit that serves the hash slot of the numbers. */
  static String source(GenericKubernetesResource topology) {
    return nodes(topology).entrySet().stream()
        .filter(node -> serves(String.valueOf(((Map<?, ?>) node.getValue()).get("slots"))))
        .map(node -> String.valueOf(node.getKey()))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the names of that shard's source and replicas. */
  static List<String> copies(GenericKubernetesResource topology) {
    String source = source(topology);
    return nodes(topology).entrySet().stream()
        .filter(node ->
            node.getKey().equals(source)
                || source.equals(((Map<?, ?>) node.getValue()).get("masterRef")))
        .map(node -> String.valueOf(node.getKey()))
        .collect(Collectors.toList());
  }

  private static Map<?, ?> nodes(GenericKubernetesResource topology) {
    return (Map<?, ?>) Cluster.at(topology, "status", "topology");
  }

  /** Whether a list of slots such as {@code 0-5460,10923} contains the slot of the numbers. */
  private static boolean serves(String slots) {
    return Arrays.stream(slots.split(",", -1))
        .filter(range -> range.matches("\\d+(-\\d+)?"))
        .map(range -> range.split("-", 2))
        .anyMatch(range ->
            Integer.parseInt(range[0]) <= SLOT
                && SLOT <= Integer.parseInt(range[range.length - 1]));
  }
}
