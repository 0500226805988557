package io.upm.plugin.proxysql.engine;

import io.upm.plugin.kit.metric.MetricTable;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Reads metrics from ProxySQL's statistics tables. */
record ProxysqlMetrics(LocalAdmin local) implements EngineMetrics {
  private static final MetricTable TABLE = MetricTable.read(ProxysqlMetrics.class);

  @Override
  public List<MetricFamily> families() {
    return TABLE.families();
  }

  @Override
  public List<MetricSample> collect(Instance instance, Duration limit) {
    return local.use(
        instance,
        admin -> {
          List<MetricSample> samples =
              TABLE.samples("global", admin.pairs("SELECT * FROM stats_mysql_global"));
          samples.addAll(
              TABLE.samples(
                  "variables",
                  admin.pairs(
                      "SELECT * FROM GLOBAL_VARIABLES WHERE variable_name = 'mysql-max_connections'")));
          for (Map<String, String> row :
              admin.run(
                  "SELECT *, status = 'ONLINE' AS online FROM stats_mysql_connection_pool WHERE status <> 'OFFLINE_HARD'")) {
            samples.addAll(
                TABLE.samples(
                    "pool",
                    row,
                    row.getOrDefault("hostgroup", ""),
                    row.get("srv_host") + ":" + row.get("srv_port")));
          }
          return samples;
        });
  }
}
