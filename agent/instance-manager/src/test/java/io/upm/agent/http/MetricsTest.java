package io.upm.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.protocol.v1.ContainerReport;
import io.upm.agent.report.Status;
import io.upm.agent.scrape.CertificateExpiry;
import io.upm.agent.scrape.EngineScrape;
import io.upm.agent.scrape.VolumeUsage;
import io.upm.spi.instance.Health;
import io.upm.spi.metric.MetricFamily;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsTest {
  private static final MetricFamily COMMANDS =
      MetricFamily.counter("e_commands_total", "", "Commands \\ by kind.", "command");

  @Test
  void exportsTheReplicationLag() {
    String text = Metrics.text(facts(lag("12")));

    assertThat(text)
        .contains("\nupm_replication_lag_seconds 12\n")
        .contains("\nupm_agent_certificate_expiry_timestamp_seconds 1800000000\n");
  }

  @Test
  void reportsNoLagWhereThereIsNone() {
    assertThat(Metrics.text(facts(Status.NONE))).doesNotContain("upm_replication_lag_seconds");
    assertThat(Metrics.text(facts(lag("unknown")))).doesNotContain("upm_replication_lag_seconds");
  }

  @Test
  void exportsTheEnginesSamples() {
    var scrape =
        new EngineScrape(
            true, 0.25, List.of(COMMANDS.sample(7, "select"), COMMANDS.sample(0.5, "a\"b\\c\nd")));

    String text =
        Metrics.text(
            new Metrics.Snapshot(
                Status.NONE, Optional.of(scrape), List.of(), "1.0", 0, List.of(), List.of()));

    assertThat(text)
        .contains("\nupm_engine_scrape_success 1\n")
        .contains("\nupm_engine_scrape_duration_seconds 0.25\n")
        .endsWith(
            """
            # HELP e_commands_total Commands \\\\ by kind.
            # TYPE e_commands_total counter
            e_commands_total{command="select"} 7
            e_commands_total{command="a\\"b\\\\c\\nd"} 0.5
            """);
  }

  @Test
  void reportsThatTheEngineCouldNotBeAskedAndNothingOld() {
    var scrape = new EngineScrape(false, 4, List.of());

    assertThat(
            Metrics.text(
                new Metrics.Snapshot(
                    Status.NONE, Optional.of(scrape), List.of(), "1.0", 0, List.of(), List.of())))
        .contains("\nupm_engine_scrape_success 0\n")
        .endsWith("\nupm_engine_scrape_duration_seconds 4\n");
    assertThat(Metrics.text(facts(Status.NONE))).doesNotContain("scrape");
  }

  @Test
  void reportsHowFullTheVolumesAre() {
    var volumes =
        List.of(new VolumeUsage("data", 1L << 40, 1L << 30), new VolumeUsage("log", 10, 9));

    assertThat(
            Metrics.text(
                new Metrics.Snapshot(
                    Status.NONE, Optional.empty(), volumes, "1.0", 0, List.of(), List.of())))
        .contains("upm_volume_size_bytes{volume=\"data\"} 1099511627776\n")
        .contains("upm_volume_size_bytes{volume=\"log\"} 10\n# HELP upm_volume_available_bytes ")
        .endsWith("upm_volume_available_bytes{volume=\"log\"} 9\n");
  }

  @Test
  void reportsTheExpiryOfReadableCertificatesAndTheIssuingCa(@TempDir Path damaged)
      throws IOException {
    Path mounted = Path.of("src/test/resources/certificates");
    Files.writeString(damaged.resolve("tls.crt"), "none");
    Files.copy(mounted.resolve("ca.crt"), damaged.resolve("ca.crt"));
    var expiries =
        CertificateExpiry.readAll(
            Map.of("certificate", mounted, "upm-cluster-tls", damaged, "data", mounted));

    String text =
        Metrics.text(
            new Metrics.Snapshot(
                Status.NONE, Optional.empty(), List.of(), "1.0", 0, expiries, List.of()));

    String name = "upm_engine_certificate_expiry_timestamp_seconds";
    assertThat(text.lines().filter(line -> line.startsWith(name)))
        .containsExactly(
            name + "{volume=\"certificate\",certificate=\"server\"} 1585699200",
            name + "{volume=\"certificate\",certificate=\"ca\"} 1893456000",
            name + "{volume=\"upm-cluster-tls\",certificate=\"ca\"} 1893456000");
  }

  private static Metrics.Snapshot facts(Status status) {
    return new Metrics.Snapshot(
        status, Optional.empty(), List.of(), "0.1.0", 1_800_000_000, List.of(), List.of());
  }

  private static Status lag(String seconds) {
    var health = new Health(true, true, "replica", "", Map.of(), Map.of("lagSeconds", seconds));
    return new Status(
        Optional.empty(),
        1,
        Status.NONE.process(),
        Optional.of(new Status.Probe(health, 1, 1)),
        Status.NONE.config(),
        Status.NONE.accounts(),
        Status.NONE.fullVolumes(),
        ContainerReport.getDefaultInstance(),
        Status.NONE.probation());
  }
}
