package io.upm.plugin.redis.metric;

import io.upm.plugin.kit.metric.MetricTable;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.Info;
import io.upm.plugin.redis.client.RedisFailure;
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

  private static final Pattern WATCHED =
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
      throw e.unanswered("Sentinel");
    }
  }

  /** An unreachable Sentinel must not fail the collection for the server in the same Pod. */
  List<MetricSample> beside(Instance instance, Duration limit) {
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
  public static Stream<Matcher> watched(Info info) {
    return info.values().values().stream().map(WATCHED::matcher).filter(Matcher::matches);
  }

  static List<MetricSample> samples(Info info) {
    var samples = new ArrayList<>(List.of(TABLE.sample(UP, 1)));
    watched(info)
        .forEach(watched -> {
          var figures =
              Map.of(
                  "up",
                  watched.group("status").equals("ok") ? "1" : "0",
                  "replicas",
                  watched.group("replicas"),
                  "sentinels",
                  watched.group("sentinels"));
          samples.addAll(TABLE.samples("watched", figures, watched.group("name")));
        });
    return samples;
  }

  @Override
  public void close() {
    session.close();
  }
}
