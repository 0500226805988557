package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.upm.api.Names;
import io.upm.api.UnitStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a pending eviction of the primary's Pod. */
class DelayedEvictionTest {
  private final UnitViews views =
      new UnitViews("metadata/labels={unit-operator/unitset.name: solo}");

  @Test
  void saysWhatIsAwaitedAndForHowLong() {
    toBeEvicted("false");

    assertThat(views.waitingFor())
        .isEqualTo(
            new UnitStatus.WaitingFor(
                "waiting for a switchover, so that the Pod can be evicted",
                "2026-11-21T12:00:00Z",
                "the eviction is allowed from 2026-11-21T12:01:00Z at the latest; to see"
                    + " what blocks the switchover, run: upm topology solo"));
    assertThat(views.decide().recheck()).contains(Duration.ofMinutes(1));
    assertThat(views.status().phase()).isEqualTo(UnitStatus.Phase.READY);
  }

  @Test
  void awaitsNothingOnceAnotherUnitTakesThemOrTimeIsUp() {
    toBeEvicted("true");
    assertThat(views.status().waitingFor()).isNull();

    toBeEvicted("false");
    views.now = UnitViews.NOW.plusSeconds(60);

    assertThat(views.status().waitingFor()).isNull();
    assertThat(views.decide().recheck()).isEmpty();
  }

  private void toBeEvicted(String readonly) {
    views.pod = Optional.empty();
    views.runPod();
    views.agentReports();
    views.pod =
        views.pod.map(pod ->
            new PodBuilder(pod)
                .editMetadata()
                .addToAnnotations(
                    Map.of(Names.ANNOTATION_EVICTION, UnitViews.NOW.plusSeconds(60).toString()))
                .addToLabels("acme/acme-pair.readonly", readonly)
                .endMetadata()
                .build());
  }
}
