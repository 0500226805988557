package io.upm.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.upm.api.BackupStore;
import io.upm.operations.coverage.Coverage;
import io.upm.operations.coverage.SetCoverage;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuntimeMetricsTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final RuntimeMetrics metrics = new RuntimeMetrics(registry);

  @Test
  void servesOneSeriesForTheCoverageOfEachSet() {
    var noBackup = new Coverage.Finding(Coverage.Reason.NO_BACKUP, "It has no backup.");
    metrics.coverage(List.of(orders(Coverage.State.UNPROTECTED, List.of(noBackup))));
    assertThat(registry.scrape())
        .contains(
            "upm_backup_coverage{reason=\"NoBackup\",set=\"orders\",set_namespace=\"shop\",state=\"Unprotected\"} 1");

    metrics.coverage(List.of(orders(Coverage.State.PROTECTED, List.of())));
    assertThat(registry.scrape()).contains("state=\"Protected\"} 1").doesNotContain("Unprotected");
  }

  private static SetCoverage orders(Coverage.State state, List<Coverage.Finding> findings) {
    return new SetCoverage(
        "shop", "orders", "acme", new Coverage(state, findings, null, null, null, null));
  }

  @Test
  void servesTheMetricsOfUnsafeDefaultsOnlyWhileTheyLast() {
    var store = new BackupStore();
    store.setMetadata(new ObjectMetaBuilder().withNamespace("shop").withName("s3").build());

    metrics.unprotectedBackups(List.of(store), List.of());
    metrics.unsafeDefaults(
        List.of(new RuntimeMetrics.UnsafeDefault("shop", "orders", "RequireTls")));
    assertThat(registry.scrape())
        .contains(
            "upm_backup_unprotected{kind=\"BackupStore\",name=\"s3\",object_namespace=\"shop\"} 1",
            "upm_unsafe_default{name=\"RequireTls\",set=\"orders\",set_namespace=\"shop\"} 1");

    metrics.unprotectedBackups(List.of(), List.of());
    metrics.unsafeDefaults(List.of());
    assertThat(registry.scrape()).doesNotContain("upm_backup_unprotected{", "upm_unsafe_default{");
  }
}
