package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.TestManifests;
import io.upm.runtime.unit.UnitDecision.PodStep;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TerminatingClaimsTest {
  private static final String OTHER_IMAGE = "spec/template/spec/containers/0/image=acme:1.2.4";

  private final UnitViews views = new UnitViews();

  @BeforeEach
  void runs() {
    views.runPod();
    views.agentReports();
    views.claims = Map.of("solo-0-data", pvc(null));
  }

  @Test
  void saysThatAVolumeIsBeingReplacedAndGivesNoAdviceToKeepIt() {
    PersistentVolumeClaim replaced = pvc("2026-11-21T11:59:00Z");
    replaced.getMetadata().setAnnotations(Map.of("upm.io/replacing", "true"));
    views.claims = Map.of("solo-0-data", replaced);

    assertThat(Conditions.find(views.status().conditions(), ConditionTypes.VOLUMES_KEPT))
        .get()
        .satisfies(condition -> {
          assertThat(condition.getReason()).isEqualTo("Replacing");
          assertThat(condition.getMessage())
              .startsWith("UPM is replacing PVC solo-0-data")
              .doesNotContain("kubectl");
        });

    views.unit = TestManifests.unit(UnitViews.BY_HAND, OTHER_IMAGE);
    assertThat(views.decide().pod()).isInstanceOf(PodStep.Keep.class);
    assertThat(views.waitingFor().predicate()).startsWith("UPM is replacing PVC solo-0-data");
  }

  @Test
  void reportsThatAVolumeGoesWithThePodAndHowToKeepIt() {
    assertThat(Conditions.find(views.status().conditions(), ConditionTypes.VOLUMES_KEPT)).isEmpty();

    views.claims = Map.of("solo-0-data", pvc("2026-11-21T11:59:00Z"));

    assertThat(Conditions.find(views.status().conditions(), ConditionTypes.VOLUMES_KEPT))
        .get()
        .satisfies(condition -> {
          assertThat(condition.getStatus()).isEqualTo("False");
          assertThat(condition.getMessage())
              .startsWith("PVC solo-0-data is being deleted")
              .contains("kubectl patch pv pv-7 ");
        });
    assertThat(UnitConditions.eventTypes()).contains(ConditionTypes.VOLUMES_KEPT);
    assertThat(views.status().persistentVolumeClaim().getFirst().phase()).isEqualTo("Terminating");
  }

  @Test
  void replacesNoPodWhoseVolumeWouldGoWithIt() {
    views.unit = TestManifests.unit(UnitViews.BY_HAND, OTHER_IMAGE);
    assertThat(views.decide().pod()).isInstanceOf(PodStep.Delete.class);

    views.claims = Map.of("solo-0-data", pvc("2026-11-21T11:59:00Z"));

    assertThat(views.decide().pod()).isInstanceOf(PodStep.Keep.class);
    assertThat(views.waitingFor().predicate())
        .contains("the template changed", "PVC solo-0-data is being deleted");
    assertThat(views.waitingFor().unblock()).endsWith("kubectl delete pod solo-0");
  }

  @Test
  void leavesAPodThatEndedToTheUser() {
    views.pod =
        views.pod.map(
            pod -> new PodBuilder(pod).editStatus().withPhase("Failed").endStatus().build());
    assertThat(views.decide().pod()).isInstanceOf(PodStep.Delete.class);

    views.claims = Map.of("solo-0-data", pvc("2026-11-21T11:59:00Z"));

    assertThat(views.decide().pod()).isInstanceOf(PodStep.Keep.class);
  }

  @Test
  void makesTheNextPodWhenThePvcIsGone() {
    views.pod = Optional.empty();
    views.claims = Map.of("solo-0-data", pvc("2026-11-21T11:59:00Z"));
    assertThat(views.decide().pod()).isInstanceOf(PodStep.Wait.class);

    views.claims = Map.of();

    assertThat(views.decide().pod()).isInstanceOf(PodStep.Create.class);
  }

  private static PersistentVolumeClaim pvc(@Nullable String deleted) {
    return new PersistentVolumeClaimBuilder(new UnitViews().decide().claims().getFirst())
        .editMetadata()
        .withDeletionTimestamp(deleted)
        .endMetadata()
        .editSpec()
        .withVolumeName("pv-7")
        .endSpec()
        .withNewStatus()
        .withPhase("Bound")
        .endStatus()
        .build();
  }
}
