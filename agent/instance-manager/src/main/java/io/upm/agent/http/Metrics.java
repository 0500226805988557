package io.upm.agent.http;

import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.agent.scrape.CertificateExpiry;
import io.upm.agent.scrape.EngineScrape;
import io.upm.agent.scrape.VolumeUsage;
import io.upm.host.archive.PluginKey;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.util.List;
import java.util.Optional;

/** Renders the agent's metrics in the Prometheus text format. */
public final class Metrics {
  /** The probe gauge that every plugin with replication provides. */
  private static final String LAG = "lagSeconds";

  private static final MetricFamily INFO =
      MetricFamily.gauge(
          "upm_agent_info",
          "",
          "Versions of agent and plugin.",
          "version",
          "plugin",
          "plugin_version");

  private static final MetricFamily SIZE =
      MetricFamily.gauge(
          "upm_volume_size_bytes", "bytes", "Size of a volume's file system.", "volume");

  private static final MetricFamily AVAILABLE =
      MetricFamily.gauge(
          "upm_volume_available_bytes",
          "bytes",
          "Space on a volume that is available to the engine.",
          "volume");

  private static final MetricFamily EXPIRY =
      MetricFamily.gauge(
          "upm_engine_certificate_expiry_timestamp_seconds",
          "seconds",
          "When the engine's mounted certificate or its CA expires.",
          "volume",
          "certificate");

  private Metrics() {}

  /**
   * The values of one scrape.
   *
   * @param status status of the instance
   * @param engine the engine's own metrics; empty if its plugin has none
   * @param volumes usage of the volumes
   * @param version version of the agent
   * @param certificateExpiry when its certificate expires, in seconds since the epoch; 0 without
   *     one
   * @param engineCertificates the certificates that are mounted for the engine
   * @param container the container's CPU time and memory
   */
  public record Snapshot(
      Status status,
      Optional<EngineScrape> engine,
      List<VolumeUsage> volumes,
      String version,
      long certificateExpiry,
      List<CertificateExpiry> engineCertificates,
      List<MetricSample> container) {}

  static String text(Snapshot facts) {
    var text = new Exposition();
    engine(text, facts.status());
    config(text, facts.status());
    text.gauge(
        "upm_agent_certificate_expiry_timestamp_seconds",
        "When the agent's certificate expires; 0 without one.",
        facts.certificateExpiry());
    for (CertificateExpiry expiry : facts.engineCertificates()) {
      text.sample(
          EXPIRY.sample(
              (double) expiry.at().getEpochSecond(), expiry.volume(), expiry.certificate()));
    }
    lag(facts.status())
        .ifPresent(seconds ->
            text.gauge(
                "upm_replication_lag_seconds",
                "Replication lag of the engine; absent if it does not replicate.",
                seconds));
    Optional<PluginKey> plugin = facts.status().plugin();
    text.sample(
        INFO.sample(
            1,
            facts.version(),
            plugin.map(PluginKey::id).orElse(""),
            plugin.map(PluginKey::version).orElse("")));
    facts.volumes().forEach(use -> text.sample(SIZE.sample(use.sizeBytes(), use.name())));
    facts.volumes().forEach(use -> text.sample(AVAILABLE.sample(use.availableBytes(), use.name())));
    facts.container().forEach(text::sample);
    facts.engine().ifPresent(scrape -> scrape(text, scrape));
    return text.toString();
  }

  private static void engine(Exposition text, Status status) {
    text.gauge("upm_engine_up", "Whether the engine's process is running.", up(status));
    text.gauge("upm_engine_ready", "Whether the engine serves clients.", status.ready() ? 1 : 0);
    text.gauge(
        "upm_engine_starts",
        "Starts of the engine since the container started.",
        status.process().starts());
    text.gauge(
        "upm_engine_started_timestamp_seconds",
        "When the engine was started; 0 without one.",
        status.process().startedMillis() / 1000.0);
    text.gauge(
        "upm_probe_duration_seconds",
        "How long the last probe took; 0 without one.",
        status.probe().map(probe -> probe.nanos() / 1e9).orElse(0.0));
  }

  private static void config(Exposition text, Status status) {
    text.gauge(
        "upm_config_pending_restart",
        "Whether the engine needs a restart to apply the active configuration.",
        status.config().pendingRestart() ? 1 : 0);
    text.gauge(
        "upm_config_drift",
        "Number of parameters whose value in the engine differs from its configuration.",
        status.config().drift().size());
    text.gauge(
        "upm_config_refused",
        "Whether the last configuration was refused.",
        status.config().refused().isEmpty() ? 0 : 1);
    text.gauge(
        "upm_instance_revision", "Revision of the instance document.", (double) status.revision());
  }

  private static void scrape(Exposition text, EngineScrape scrape) {
    text.gauge(
        "upm_engine_scrape_success",
        "Whether the engine's own metrics could be read; if not, they are absent.",
        scrape.success() ? 1 : 0);
    text.gauge(
        "upm_engine_scrape_duration_seconds",
        "How long reading the engine's own metrics took.",
        scrape.seconds());
    scrape.samples().forEach(text::sample);
  }

  /** Returns the lag that the plugin reports, or empty if it is missing or not a number. */
  private static Optional<Double> lag(Status status) {
    return status
        .probe()
        .map(probe -> probe.health().gauges().get(LAG))
        .filter(text -> text.matches("\\d{1,15}(\\.\\d{1,9})?"))
        .map(Double::valueOf);
  }

  private static double up(Status status) {
    Phase phase = status.process().phase();
    return status.process().pid() != 0 && phase != Phase.STOPPING ? 1 : 0;
  }
}
