package io.upm.acceptance.node.support;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Writes numbers to a sorted set. A write counts as safe once {@code WAIT} has confirmed it. */
public record RedisLedger(String host, String password) implements Ledger {
  public static final int PORT = 6379;
  static final String NUMBERS = "numbered";

  /** How long a replica may take to confirm a number. */
  private static final int CONFIRMATION_MILLIS = 500;

  @Override
  public void prepare() {
    // The first ZADD creates the sorted set.
  }

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    try {
      return new Numbers(
          new Jedis(new HostAndPort(host, PORT), settings(password, connectMillis, answerMillis)));
    } catch (JedisException e) {
      throw new IOException(e);
    }
  }

  static JedisClientConfig settings(String password, int connectMillis, int answerMillis) {
    return DefaultJedisClientConfig.builder()
        .connectionTimeoutMillis(connectMillis)
        .socketTimeoutMillis(answerMillis)
        .password(password)
        .build();
  }

  record Numbers(Jedis connection) implements Page {
    @Override
    public Answer write(long number) throws IOException {
      try {
        connection.zadd(NUMBERS, number, String.valueOf(number));
        return connection.waitReplicas(1, CONFIRMATION_MILLIS) > 0 ? Answer.SAFE : Answer.TAKEN;
      } catch (JedisDataException e) {
        String answer = String.valueOf(e.getMessage());
        if (answer.startsWith("READONLY")
            || answer.startsWith("NOREPLICAS")
            || answer.startsWith("MOVED")
            || answer.startsWith("CLUSTERDOWN")) {
          return Answer.REFUSED;
        }
        throw new IOException(e);
      } catch (JedisException e) {
        throw new IOException(e);
      }
    }

    @Override
    public boolean has(long number) throws IOException {
      try {
        return connection.zscore(NUMBERS, String.valueOf(number)) != null;
      } catch (JedisException e) {
        throw new IOException(e);
      }
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      try {
        return connection.zrangeByScore(NUMBERS, first, Double.POSITIVE_INFINITY).stream()
            .map(Long::valueOf)
            .collect(Collectors.toSet());
      } catch (JedisException e) {
        throw new IOException(e);
      }
    }

    @Override
    public void close() {
      connection.close();
    }
  }
}
