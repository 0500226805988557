package io.upm.runtime.plugin;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.time.Duration;

/** Records metrics of plugin downloads. */
final class FetchMeters {
  private final MeterRegistry registry;

  FetchMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Downloads and verifies a build. */
  interface Work {
    Staged run() throws IOException, Refusal, InterruptedException;
  }

  Staged measure(Work work) throws IOException, Refusal, InterruptedException {
    long began = System.nanoTime();
    String outcome = "failed";
    try {
      Staged staged = work.run();
      outcome = "done";
      return staged;
    } catch (Refusal e) {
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
