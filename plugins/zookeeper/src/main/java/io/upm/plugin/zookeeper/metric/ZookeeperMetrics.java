package io.upm.plugin.zookeeper.metric;

import io.upm.plugin.kit.metric.MetricTable;
import io.upm.plugin.zookeeper.client.FourLetterWords;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Collects the values of {@code mntr} that {@code metrics.table} lists. */
public final class ZookeeperMetrics implements EngineMetrics {
  private static final MetricTable TABLE = MetricTable.read(ZookeeperMetrics.class);

  @Override
  public List<MetricFamily> families() {
    return TABLE.families();
  }

  @Override
  public List<MetricSample> collect(Instance instance, Duration limit) {
    Map<String, String> figures =
        FourLetterWords.pairs(
            FourLetterWords.local(instance, limit.dividedBy(2)).sendOrThrow("mntr"), "\t");
    String state = figures.getOrDefault("zk_server_state", "");
    List<MetricSample> samples = TABLE.samples("mntr", figures);
    samples.add(TABLE.sample("zookeeper_serving", state.isEmpty() ? 0 : 1));
    samples.add(TABLE.sample("zookeeper_leader", state.equals("leader") ? 1 : 0));
    return samples;
  }
}
