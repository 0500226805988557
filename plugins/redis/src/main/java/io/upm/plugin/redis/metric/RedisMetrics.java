package io.upm.plugin.redis.metric;

import io.upm.plugin.kit.metric.MetricTable;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisKeptSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects a server's metrics with one INFO command, as the least privileged account. */
public final class RedisMetrics implements EngineMetrics, AutoCloseable {
  private static final MetricTable TABLE =
      MetricTable.read(RedisMetrics.class)
          .withWords(1, "ok", "up", "master")
          .withWords(0, "err", "down", "slave");

  private static final Pattern DATABASE = Pattern.compile("keys=(\\d+),expires=(\\d+).*");
  private static final Pattern REPLICA =
      Pattern.compile("ip=([^,]*),port=(\\d+),state=online,offset=(\\d+),.*");

  private final RedisKeptSession session;
  private final SentinelMetrics sentinel;

  public RedisMetrics(Accounts accounts) {
    this.session = new RedisKeptSession(accounts);
    this.sentinel = new SentinelMetrics(accounts);
  }

  @Override
  public List<MetricFamily> families() {
    return Stream.concat(TABLE.families().stream(), sentinel.families().stream()).toList();
  }

  @Override
  public List<MetricSample> collect(Instance instance, Duration limit) {
    try {
      if (!RedisEngine.hasSentinels(instance.mode())) {
        return samples(session.info(instance, limit));
      }
      Duration half = limit.dividedBy(2);
      List<MetricSample> samples = samples(session.info(instance, half));
      samples.addAll(sentinel.collectIfReachable(instance, half));
      return samples;
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    }
  }

  static List<MetricSample> samples(RedisInfo info) {
    var samples = new ArrayList<MetricSample>();
    samples.add(TABLE.sample("redis_version_info", 1, RedisEdition.unqualified(info.version())));
    samples.addAll(TABLE.samples("info", info.values()));
    for (String name : info.values().keySet()) {
      Matcher database = DATABASE.matcher(info.get(name));
      if (name.matches("db\\d+") && database.matches()) {
        var counts = Map.of("keys", database.group(1), "expires", database.group(2));
        samples.addAll(TABLE.samples("database", counts, name.substring(2)));
      }
      Matcher replica = REPLICA.matcher(info.get(name));
      if (name.matches("slave\\d+") && replica.matches()) {
        long lag = info.number("master_repl_offset") - Long.parseLong(replica.group(3));
        String address = replica.group(1) + ":" + replica.group(2);
        samples.add(TABLE.sample("redis_replica_lag_bytes", Math.max(0, lag), address));
      }
    }
    return samples;
  }

  @Override
  public void close() {
    session.close();
    sentinel.close();
  }
}
