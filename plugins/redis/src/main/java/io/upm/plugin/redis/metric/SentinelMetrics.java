package io.upm.plugin.redis.metric;

import io.upm.plugin.kit.metric.MetricTable;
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

/** Collects a Sentinel's metrics about the source that it monitors. */
public final class SentinelMetrics implements EngineMetrics, AutoCloseable {
  private static final MetricTable TABLE =
      MetricTable.read(SentinelMetrics.class, "sentinel-metrics.table");
  private static final String UP = "redis_sentinel_up";

  private static final Pattern MASTER_LINE =
      Pattern.compile(
          "name=(?<name>[^,]+),status=(?<status>[^,]+),address=(?<address>[^,]+),"
              + "slaves=(?<replicas>\\d+),sentinels=(?<sentinels>\\d+)");

  private final RedisKeptSession session;

  public SentinelMetrics(Accounts accounts) {
    this.session = new RedisKeptSession(accounts, RedisEngine::sentinelPort);
  }

  @Override
  public List<MetricFamily> families() {
    return TABLE.families();
  }

  @Override
  public List<MetricSample> collect(Instance instance, Duration limit) {
    try {
      return samples(session.info(instance, limit));
    } catch (RedisFailure e) {
      throw e.toRetryable("Sentinel");
    }
  }

  /** An unreachable Sentinel must not fail the collection for the server in the same Pod. */
  List<MetricSample> collectIfReachable(Instance instance, Duration limit) {
    try {
      return samples(session.info(instance, limit));
    } catch (RedisFailure e) {
      return List.of(TABLE.sample(UP, 0));
    }
  }

  /**
   * The INFO lines about monitored sources, with the groups name, status, address, replicas and
   * sentinels.
   */
  public static Stream<Matcher> monitoredMasters(RedisInfo info) {
    return info.values().values().stream().map(MASTER_LINE::matcher).filter(Matcher::matches);
  }

  static List<MetricSample> samples(RedisInfo info) {
    var samples = new ArrayList<>(List.of(TABLE.sample(UP, 1)));
    monitoredMasters(info)
        .forEach(master -> {
          var figures =
              Map.of(
                  "up",
                  master.group("status").equals("ok") ? "1" : "0",
                  "replicas",
                  master.group("replicas"),
                  "sentinels",
                  master.group("sentinels"));
          samples.addAll(TABLE.samples("watched", figures, master.group("name")));
        });
    return samples;
  }

  @Override
  public void close() {
    session.close();
  }
}
