package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.metric.MetricTable;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Collects the MBeans that {@code metrics.table} lists, and the consumer group lag. */
public record KafkaMetrics(Accounts accounts) implements EngineMetrics {
  private static final MetricTable TABLE = MetricTable.read(KafkaMetrics.class);

  /** Only the largest lags are reported, because clients can create any number of groups. */
  private static final int MAX_LAG_SAMPLES = 500;

  @Override
  public List<MetricFamily> families() {
    return TABLE.families();
  }

  @Override
  public List<MetricSample> collect(Instance instance, Duration limit) {
    var node = new LocalNode(instance, accounts);
    List<MetricSample> samples = TABLE.samples("beans", node.beans(TABLE.names("beans")));
    PemStore.ends(instance)
        .ifPresent(end ->
            samples.add(
                TABLE.sample(
                    "kafka_certificate_expiry_timestamp_seconds", (double) end.getEpochSecond())));
    if (node.isRunningBroker()) {
      new GroupLags(node, limit.dividedBy(3))
          .read().entrySet().stream()
              .sorted(Map.Entry.<List<String>, Long>comparingByValue().reversed())
              .limit(MAX_LAG_SAMPLES)
              .forEach(lag ->
                  samples.add(
                      TABLE.sample(
                          "kafka_consumer_group_lag_records",
                          lag.getValue(),
                          lag.getKey().toArray(String[]::new))));
    }
    return samples;
  }
}
