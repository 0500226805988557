package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.spi.instance.Health;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ReadOnlyVolumeTest {
  private final UnitViews views = new UnitViews();

  @Test
  void recreatesThePodButNotAgainAtOnce() {
    views.runPod();
    views.agentReports(Health.down("it can't write"));
    assertThat(views.decide().pod()).isInstanceOf(PodStep.Keep.class);

    views.agentReports(Health.down("it can't write").withFact(Health.READ_ONLY_VOLUME, "data"));
    assertThat(((PodStep.Delete) views.decide().pod()).reason())
        .isEqualTo("volume data is read-only");

    views.now =
        Instant.parse(views.pod.orElseThrow().getMetadata().getCreationTimestamp()).plusSeconds(60);
    assertThat(views.decide().pod()).isInstanceOf(PodStep.Keep.class);
    assertThat(views.waitingFor().predicate()).contains("volume data is read-only");
  }
}
