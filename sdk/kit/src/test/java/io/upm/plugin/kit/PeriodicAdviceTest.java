package io.upm.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PeriodicAdviceTest {
  private static final Health READY = new Health(true, true, "", "", Map.of(), Map.of());

  private Instant now = Instant.EPOCH;
  private final PeriodicAdvice advice = new PeriodicAdvice(() -> now);

  @Test
  void findingsOutlastAFailedCheckAndEndWithAPassedOne() throws Exception {
    assertThat(factsAfter(() -> Map.of("disk", "It is full")))
        .containsEntry("advice.disk", "It is full");
    assertThat(
            factsAfter(() -> {
              throw PluginException.retryable("no answer", null);
            }))
        .containsKey("advice.disk");
    assertThat(factsAfter(Map::of)).isEmpty();
  }

  @Test
  void aProbeDoesNotWaitForTheCheck() {
    var result = new CompletableFuture<Map<String, String>>().orTimeout(1, TimeUnit.MINUTES);

    assertThat(advice.addTo(READY, result::join)).isEqualTo(READY);
    assertThat(result.complete(Map.of())).isTrue();
  }

  private Map<String, String> factsAfter(Supplier<Map<String, String>> check) throws Exception {
    now = now.plusSeconds(30);
    var thread = new CompletableFuture<Thread>();
    advice.addTo(
        READY,
        () -> {
          thread.complete(Thread.currentThread());
          return check.get();
        });
    thread.get(1, TimeUnit.MINUTES).join();
    return advice.addTo(READY, () -> Map.of("early", "It isn't due")).facts();
  }
}
