package io.upm.plugin.elasticsearch.metric;

import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.NodeCertificates;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.kit.metric.MetricTable;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.time.Duration;
import java.util.List;

/**
 * Collects the node's statistics and its view of the cluster. The resource {@code metrics.table}
 * maps them to metrics.
 */
public final class ElasticsearchMetrics implements EngineMetrics {
  private static final MetricTable TABLE = MetricTable.read(ElasticsearchMetrics.class);

  @Override
  public List<MetricFamily> families() {
    return TABLE.families();
  }

  @Override
  public List<MetricSample> collect(Instance instance, Duration limit) {
    RestApi api = LocalServer.of(instance).connect().withTimeout(limit);
    var audit = new NodeAudit(api);
    JsonValue stats =
        audit.stats(
            "jvm,fs,thread_pool,breaker,process,indices/docs,store,indexing,search,segments,merge,translog");
    List<MetricSample> samples = TABLE.samples("node", stats.flatten());
    for (String layer : List.of("http", "transport")) {
      samples.add(
          TABLE.sample(
              "elasticsearch_certificate_expiry_timestamp_seconds",
              (double) new NodeCertificates(new NodeFiles(instance)).expiry(layer).getEpochSecond(),
              layer));
    }
    boolean hasMaster = LocalClusterState.read(api, instance.version()).hasMaster();
    samples.add(TABLE.sample("elasticsearch_has_master", hasMaster ? 1 : 0));
    if (hasMaster) {
      JsonValue health = api.get("/_cluster/health?local=true");
      samples.addAll(TABLE.samples("health", health.flatten()));
      for (String color : List.of("green", "yellow", "red")) {
        samples.add(
            TABLE.sample(
                "elasticsearch_cluster_health_status",
                health.text("status").equals(color) ? 1 : 0,
                color));
      }
      samples.add(
          TABLE.sample("elasticsearch_read_only_indices", audit.blocks().fields("indices").size()));
      DiskWatermarks disk = DiskWatermarks.of(audit.diskSettings(), stats);
      DiskWatermarks.LEVELS.forEach(level ->
          samples.add(
              TABLE.sample(
                  "elasticsearch_disk_watermark_exceeded", disk.exceeds(level) ? 1 : 0, level)));
    }
    return samples;
  }
}
