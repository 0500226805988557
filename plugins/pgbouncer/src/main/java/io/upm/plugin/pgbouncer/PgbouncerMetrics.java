package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.metric.MetricTable;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the metrics of both poolers. */
record PgbouncerMetrics(PoolerControl control) implements EngineMetrics {
  private static final MetricTable TABLE =
      MetricTable.read(PgbouncerMetrics.class).withWords(1, "yes").withWords(0, "no");

  @Override
  public List<MetricFamily> families() {
    return TABLE.families();
  }

  @Override
  public List<MetricSample> collect(Instance instance, Duration limit) {
    return Stream.of(Pooler.values())
        .flatMap(pooler ->
            FileWork.get(
                "PgBouncer doesn't answer",
                () -> read(control.console(instance, pooler), pooler.label()))
                .stream())
        .toList();
  }

  private static List<MetricSample> read(PoolerConsole console, String pool) throws IOException {
    List<MetricSample> samples = TABLE.samples("state", console.pairs("SHOW STATE"), pool);
    samples.addAll(TABLE.samples("config", console.pairs("SHOW CONFIG"), pool));
    for (Map<String, String> row : withoutConsole(console.run("SHOW POOLS"))) {
      samples.addAll(
          TABLE.samples(
              "pools", row, pool, row.getOrDefault("database", ""), row.getOrDefault("user", "")));
    }
    for (Map<String, String> row : withoutConsole(console.run("SHOW STATS"))) {
      samples.addAll(TABLE.samples("stats", row, pool, row.getOrDefault("database", "")));
    }
    return samples;
  }

  private static List<Map<String, String>> withoutConsole(List<Map<String, String>> rows) {
    return rows.stream().filter(row -> !"pgbouncer".equals(row.get("database"))).toList();
  }
}
