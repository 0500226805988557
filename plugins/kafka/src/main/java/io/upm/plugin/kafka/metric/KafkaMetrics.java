package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.metric.MetricTable;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Collects the MBeans that {@code metrics.table} lists, and the consumer group lag. */
public record KafkaMetrics(
    Accounts accounts, ConsumerAudit consumers, Supplier<Map<String, String>> archive)
    implements EngineMetrics {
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
    samples.addAll(TABLE.samples("archive", archive.get()));
    PemStore.ends(instance)
        .ifPresent(end ->
            samples.add(
                TABLE.sample(
                    "kafka_certificate_expiry_timestamp_seconds", (double) end.getEpochSecond())));
    if (node.isRunningBroker()) {
      try {
        TopicLag.of(GroupLags.within(limit, node).read()).stream()
            .limit(MAX_LAG_SAMPLES)
            .forEach(lag -> addLagSamples(lag, samples));
      } catch (PluginException e) {
        // The other metrics matter most while the broker can't list its groups.
      }
    }
    return samples;
  }

  private void addLagSamples(TopicLag lag, List<MetricSample> samples) {
    if (lag.hasMeasuredLag()) {
      samples.add(
          TABLE.sample(
              "kafka_consumer_group_lag_records", lag.records(), lag.group(), lag.topic()));
    }
    lag.unknownPartitions()
        .forEach((reason, partitions) ->
            samples.add(
                TABLE.sample(
                    "kafka_consumer_group_unknown_lag_partitions",
                    partitions.size(),
                    lag.group(),
                    lag.topic(),
                    reason.label)));
    long stuck = lag.partitions().stream().filter(consumers::isStuck).count();
    if (stuck > 0) {
      samples.add(
          TABLE.sample("kafka_consumer_group_stuck_partitions", stuck, lag.group(), lag.topic()));
    }
  }
}
