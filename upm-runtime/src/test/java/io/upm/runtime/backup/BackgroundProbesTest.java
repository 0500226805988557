package io.upm.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BackgroundProbesTest {
  private final CompletableFuture<String> answer = new CompletableFuture<>();

  @Test
  void aResultIsCollectedOnce() {
    var probes = new BackgroundProbes<String>(Duration.ofHours(1));
    assertThat(probes.poll("store/1", answer::join)).isEmpty();
    answer.complete("first");

    assertThat(await().until(() -> probes.poll("store/1", () -> "second"), Optional::isPresent))
        .contains("first");
    assertThat(probes.isEmpty()).isTrue();
  }

  @Test
  void theResultForAChangedOrDeletedStoreExpires() {
    var probes = new BackgroundProbes<String>(Duration.ofMillis(1));
    assertThat(probes.poll("store/1", answer::join)).isEmpty();
    answer.complete("unwanted");

    await().until(probes::isEmpty);
  }
}
