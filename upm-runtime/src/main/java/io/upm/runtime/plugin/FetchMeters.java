package io.upm.runtime.plugin;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.upm.runtime.plugin.source.PluginRejectedException;
import java.io.IOException;
import java.time.Duration;

/** Records metrics of plugin downloads. */
final class FetchMeters {
  private final MeterRegistry registry;

  FetchMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Downloads and verifies a build. */
  interface Download {
    VerifiedBuild run() throws IOException, PluginRejectedException, InterruptedException;
  }

  VerifiedBuild measure(Download download)
      throws IOException, PluginRejectedException, InterruptedException {
    long began = System.nanoTime();
    String outcome = "failed";
    try {
      VerifiedBuild verified = download.run();
      outcome = "done";
      return verified;
    } catch (PluginRejectedException e) {
      outcome = "refused";
      throw e;
    } finally {
      Timer.builder("upm_plugin_fetch")
          .description("Attempts to download and verify a plugin build")
          .tag("outcome", outcome)
          .register(registry)
          .record(Duration.ofNanos(System.nanoTime() - began));
    }
  }
}
