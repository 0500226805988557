package io.upm.acceptance.node.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The measurements of {@code bench/standby/run}. No tier runs this class. */
class StandbyBenchmark {
  private static final int MEGABYTES_PER_STATEMENT = 50;
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  private final String engine = System.getProperty("upm.standby.engine");

  @Test
  void measure(@TempDir Path directory) throws IOException {
    try (var east =
            new StandbySite(System.getenv("UPM_KUBECONFIG"), "bench-east-" + engine, engine, 2);
        var west =
            new StandbySite(
                System.getenv("UPM_SECOND_KUBECONFIG"), "bench-west-" + engine, engine, 2);
        var store = HostStore.start(east.cluster.client.getMasterUrl().getHost(), directory)) {
      east.createSource(store);
      east.readWrite().prepare();
      west.createStandbyOf(east, store);
      report("largest lag through the bucket", largestLag(east, west, Duration.ofSeconds(110)));
      west.setStandbyOf(Map.of("source", east.folder(), "address", addressOf(east)));
      west.awaitStreaming();
      report("largest lag when streaming", largestLag(east, west, Duration.ofSeconds(30)));
      int loaded = 0;
      for (String size : System.getProperty("upm.standby.sizes").split(",", -1)) {
        for (; loaded < Integer.parseInt(size); loaded += MEGABYTES_PER_STATEMENT) {
          east.tool.connect(loadStatement(loaded), StandbySite.SET).expect(0);
        }
        west.awaitStreaming();
        report("switchover with %s MB when streaming".formatted(size), pause(east, west));
        report(
            "switchover with %s MB through the bucket".formatted(size),
            pause(west, east, "--to-address", addressOf(east)));
      }
    }
  }

  private static String addressOf(StandbySite site) {
    return site.address(StandbySite.SET + "-readwrite");
  }

  /** Each row has about 1 kB. */
  private String loadStatement(int table) {
    return (engine.equals("mysql")
            ? "SET cte_max_recursion_depth = 1000000; CREATE TABLE acceptance.load%1$d (id INT PRIMARY KEY, body TEXT); INSERT INTO acceptance.load%1$d WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %2$d) SELECT i, REPEAT(SHA2(i, 256), 15) FROM n;"
            : "CREATE TABLE load%1$d AS SELECT i, repeat(md5(i::text), 30) FROM generate_series(1, %2$d) i;")
        .formatted(table, MEGABYTES_PER_STATEMENT * 1000);
  }

  /**
   * Returns the longest time from a row's acknowledgement until a client of the standby sees it.
   */
  static Duration largestLag(StandbySite source, StandbySite standby, Duration period)
      throws IOException {
    var pending = new TreeMap<Long, Instant>();
    Duration largest = Duration.ZERO;
    try (var writer = NumberedWriter.start(source.readWrite(), 5000);
        var reader =
            standby.ledgerAt(standby.address(StandbySite.SET + "-readonly")).open(5000, 5000)) {
      source.cluster.await("the first write", () -> writer.acknowledgedSoFar() > 0);
      for (Instant end = Instant.now().plus(period); Instant.now().isBefore(end); ) {
        pending.putIfAbsent(writer.newest(), Instant.now());
        largest =
            Collections.max(
                List.of(largest, Duration.between(pending.firstEntry().getValue(), Instant.now())));
        try {
          pending.keySet().removeAll(reader.from(pending.firstKey()));
        } catch (IOException tableNotReplicatedYet) {
          // The rows stay pending, so this counts as lag.
        }
        LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
      }
    }
    return largest.plus(SAMPLE_INTERVAL);
  }

  private static Duration pause(StandbySite source, StandbySite standby, String... options) {
    source.awaitReady();
    standby.awaitReady();
    try (var writer =
        NumberedWriter.start(
            new AlternatingLedger(List.of(source.readWrite(), standby.readWrite())), 1000)) {
      source.cluster.await("the first write", () -> writer.acknowledgedSoFar() > 0);
      writer.countFromNow();
      source.switchTo(standby, options).expect(0);
      int before = writer.acknowledgedSoFar();
      standby.cluster.await("writes on the new primary", () -> writer.acknowledgedSoFar() > before);
      standby.awaitRowsOnAllUnits(writer.stop());
      return writer.longestPause();
    }
  }

  static void report(String what, Duration time) throws IOException {
    report(what, String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0));
  }

  static void report(String what, String value) throws IOException {
    Files.writeString(
        Path.of(System.getProperty("upm.standby.results")),
        "| %s | %s | %s |%n".formatted(System.getProperty("upm.standby.engine"), what, value),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
