package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.api.Names;
import io.upm.api.TestManifests;
import io.upm.host.document.InstanceDocument;
import io.upm.runtime.snapshot.SampleSnapshots;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VolumeOriginTest {
  private final UnitViews views =
      new UnitViews(
          "spec/restoreFrom={action: polish, parameters: {source: shelf}, snapshot: noon}");

  @Test
  void newVolumeIsCreatedFromTheSnapshotAndIsAtLeastAsLarge() {
    views.snapshot = Optional.of(SampleSnapshots.ready("noon", "standard", "150Gi"));

    PersistentVolumeClaim claim = desiredClaim(/* hadData= */ false);

    assertThat(claim.getSpec().getDataSource().getName()).isEqualTo("noon");
    assertThat(ClaimObjects.request(claim.getSpec())).isEqualTo(new Quantity("150Gi"));
    assertThat(claim.getMetadata().getAnnotations())
        .containsEntry(Names.ANNOTATION_VOLUME_ORIGIN, "uid-noon");
  }

  @Test
  void existingVolumeKeepsItsOriginWhateverTheSpecNames() {
    views.snapshot = Optional.of(SampleSnapshots.ready("noon", "standard", "1Gi"));
    PersistentVolumeClaim created = desiredClaim(/* hadData= */ false);
    views.snapshot = Optional.of(SampleSnapshots.ready("evening", "standard", "1Gi"));

    views.claims = Map.of("solo-0-data", created);
    assertThat(desiredClaim(/* hadData= */ true).getSpec().getDataSource())
        .isEqualTo(created.getSpec().getDataSource());
    assertThat(originInDocument()).contains("uid-noon");

    views.claims =
        Map.of(
            "solo-0-data",
            created.edit().editMetadata().withAnnotations(Map.of()).endMetadata().build());
    assertThat(originInDocument()).isEmpty();
  }

  @Test
  void lostVolumeIsNotReplacedByTheOldSnapshot() {
    views.snapshot = Optional.of(SampleSnapshots.ready("noon", "standard", "1Gi"));

    assertThat(desiredClaim(/* hadData= */ true).getSpec().getDataSource()).isNull();
  }

  @Test
  void unusableSnapshotDelaysOnlyARestoreThatNeedsIt() {
    views.snapshot = Optional.of(SampleSnapshots.ready("noon", "slow", "1Gi"));

    assertThat(desiredClaim(/* hadData= */ false).getSpec().getDataSource()).isNull();
    assertThat(VolumeOrigin.awaited(views.view(), views.engine, /* hadData= */ false)).isEmpty();

    views.unit = TestManifests.unit(UnitViews.BY_HAND, "spec/restoreFrom={snapshot: noon}");
    assertThat(
            VolumeOrigin.awaited(views.view(), views.engine, /* hadData= */ false)
                .orElseThrow()
                .predicate())
        .contains("needs the StorageClass slow, not standard");
    views.snapshot = Optional.empty();
    assertThat(
            VolumeOrigin.awaited(views.view(), views.engine, /* hadData= */ false)
                .orElseThrow()
                .predicate())
        .isEqualTo("VolumeSnapshot noon doesn't exist");
  }

  private PersistentVolumeClaim desiredClaim(boolean hadData) {
    return VolumeOrigin.of(views.view(), views.engine, hadData)
        .addTo(ClaimObjects.claims(views.unit, views.claims, Set.of()).getFirst());
  }

  private Optional<String> originInDocument() {
    InstanceDocument plain =
        UnitDocuments.read(new UnitViews().decide().configMap().orElseThrow().getData())
            .orElseThrow();
    return VolumeOrigin.of(views.view(), views.engine, /* hadData= */ false)
        .addTo(plain)
        .volumeOrigin();
  }
}
