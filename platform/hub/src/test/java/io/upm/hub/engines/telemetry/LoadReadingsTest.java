package io.upm.hub.engines.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LoadReadingsTest {
  private volatile Instant now = Instant.EPOCH;
  private final LoadReadings readings = new LoadReadings(() -> now);

  private LoadReadings.Latest request(String cluster, String unit, Runnable scrape) {
    return readings.request(
        new AgentMetrics.Source(cluster, "shop", unit),
        _ -> {
          scrape.run();
          return UnitLoad.unknown(now, "read");
        });
  }

  private LoadReadings.Latest readAt(int second) {
    now = Instant.ofEpochSecond(second);
    LoadReadings.Latest latest = request("local", "a-0", () -> {});
    latest.current().join();
    return latest;
  }

  @Test
  void sharesAFreshReadingAndForgetsAnOldOne() {
    LoadReadings.Latest first = readAt(0);

    assertThat(readAt(9)).isSameAs(first);
    assertThat(readAt(11).previous()).isEqualTo(first.known());
    assertThat(readAt(200).previous()).isEmpty();
  }

  @Test
  void aClusterThatHangsGetsFewRequestsAndHoldsUpNoOther() {
    var started = new AtomicInteger();
    var answer = new CompletableFuture<Boolean>();
    Runnable hanging =
        () -> {
          started.incrementAndGet();
          answer.join();
        };
    List<LoadReadings.Latest> all =
        IntStream.range(0, 600)
            .mapToObj(index -> request("slow", "a-" + index % 300, hanging))
            .toList();

    assertThat(readAt(0).known()).isPresent();
    assertThat(started).hasValueLessThanOrEqualTo(8);
    answer.complete(true);
    all.forEach(one -> one.current().join());
    assertThat(started).hasValue(300);
  }
}
