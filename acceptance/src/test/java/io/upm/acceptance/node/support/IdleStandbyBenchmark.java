package io.upm.acceptance.node.support;

import io.upm.testkit.engine.StoreRuleProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The measurements of {@code bench/standby/requests}. No tier runs this class. */
class IdleStandbyBenchmark {
  /** PostgreSQL archives a last log after its next timed checkpoint. */
  private static final Duration SETTLING_TIME = Duration.ofMinutes(7);

  /** This is a multiple of every polling interval. */
  private static final Duration PERIOD = Duration.ofMinutes(10);

  private final String engine = System.getProperty("upm.standby.engine");

  @Test
  void measure(@TempDir Path directory) throws IOException, InterruptedException {
    String kubeconfig = System.getenv("UPM_KUBECONFIG");
    try (var east = new StandbySite(kubeconfig, "idle-east-" + engine, engine, 3);
        var west = new StandbySite(kubeconfig, "idle-west-" + engine, engine, 2);
        var store = HostStore.start(east.cluster.client.getMasterUrl().getHost(), directory)) {
      StoreRuleProxy proxy = store.proxy();
      east.createSource(store);
      east.readWrite().prepare();
      west.createStandbyOf(east, store);

      Thread.sleep(SETTLING_TIME);
      var _ = proxy.takeCounts();
      Thread.sleep(PERIOD);
      Map<StoreRuleProxy.RequestKind, Long> counts = proxy.takeCounts();
      StandbyBenchmark.report("requests in ten idle minutes", counts.toString());
      StandbyBenchmark.report(
          "cost of 30 days", String.format(Locale.ROOT, "$%.2f", monthlyDollars(counts)));
      StandbyBenchmark.report(
          "largest lag of the next writes",
          StandbyBenchmark.largestLag(east, west, Duration.ofSeconds(110)));
      StandbyBenchmark.report(
          "time from the claim until the primary knows that it is fenced",
          fencingTime(east, west, store));
    }
  }

  /** These are the prices of S3 Standard for 1,000 requests. */
  private static double monthlyDollars(Map<StoreRuleProxy.RequestKind, Long> counts) {
    double dollars = 0;
    for (var count : counts.entrySet()) {
      double price =
          switch (count.getKey()) {
            case LIST, PUT -> 0.005;
            case GET, HEAD -> 0.0004;
            case DELETE -> 0;
          };
      dollars += count.getValue() * price / 1000;
    }
    return dollars * Duration.ofDays(30).dividedBy(PERIOD);
  }

  private Duration fencingTime(StandbySite source, StandbySite standby, HostStore store)
      throws IOException {
    String primary = source.primary();
    standby
        .tool
        .runInProcess("promote", StandbySite.SET, "--accept-data-loss", "--yes", "--timeout", "4m")
        .expect(0);
    source.awaitRole("Fenced");
    Instant claimed =
        Files.getLastModifiedTime(
                store.file(source.folder().replaceFirst("/$", "_standby/"), "claims"))
            .toInstant();
    String fenced =
        source.cluster.execOrFail(
            primary, engine, "date", "-r", "/DATA_MOUNT/standby.properties", "+%s%3N");
    return Duration.between(claimed, Instant.ofEpochMilli(Long.parseLong(fenced.strip())));
  }
}
