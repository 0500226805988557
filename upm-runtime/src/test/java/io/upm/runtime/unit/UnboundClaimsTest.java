package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.TypedLocalObjectReference;
import io.fabric8.kubernetes.api.model.TypedObjectReference;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UnboundClaimsTest {
  private final UnitViews views = new UnitViews();

  private final PersistentVolumeClaim live =
      new PersistentVolumeClaimBuilder()
          .withNewMetadata()
          .withManagedFields(entry("upm-unit", "f:storageClassName"))
          .endMetadata()
          .withSpec(spec("fast", "10Gi"))
          .withNewStatus()
          .withPhase("Pending")
          .endStatus()
          .build();

  @Test
  void makeWayForWhatIsAskedForNow() {
    assertThat(isObsolete(spec("fast", "10240Mi"))).isFalse();
    assertThat(isObsolete(spec("other", "10Gi"))).isTrue();
    assertThat(isObsolete(spec(null, "10Gi"))).isTrue();
    assertThat(isObsolete(spec("fast", "1Gi"))).isTrue();
  }

  @Test
  void keepTheDefaultClassThatKubernetesGaveThem() {
    live.getMetadata().setManagedFields(List.of(entry("upm-unit", "f:resources")));

    assertThat(isObsolete(spec(null, "10Gi"))).isFalse();
    assertThat(isObsolete(spec("other", "10Gi"))).isTrue();
  }

  @Test
  void areLeftAloneOnceThereIsAVolume() {
    live.getSpec().setVolumeName("pv-7");
    assertThat(isObsolete(spec("other", "1Gi"))).isFalse();

    live.getSpec().setVolumeName(null);
    live.getStatus().setPhase("Lost");
    assertThat(isObsolete(spec("other", "1Gi"))).isFalse();
  }

  @Test
  void areLeftToWhoMadeThem() {
    live.getMetadata()
        .setManagedFields(
            List.of(
                entry("kubectl-create", "f:resources"), entry("upm-unit", "f:storageClassName")));

    assertThat(isObsolete(spec("other", "1Gi"))).isFalse();
  }

  @Test
  void areLeftAloneWhereAPodRuns() {
    views.runPod();

    assertThat(isObsolete(spec("other", "1Gi"))).isFalse();
  }

  @Test
  void areLeftToAToolThatFillsThem() {
    live.getSpec().setDataSource(new TypedLocalObjectReference());
    assertThat(isObsolete(spec("other", "1Gi"))).isFalse();
    live.getSpec().setDataSource(null);
    live.getSpec().setDataSourceRef(new TypedObjectReference());
    assertThat(isObsolete(spec("other", "1Gi"))).isFalse();
    live.getSpec().setDataSourceRef(null);
    live.getMetadata().setLabels(Map.of("velero.io/restore-name", "shop"));
    assertThat(isObsolete(spec("other", "1Gi"))).isFalse();
    assertThat(views.decide().claims().getFirst().getMetadata().getLabels()).containsKey("velero.io/restore-name");
  }

  @Test
  void aNewPvcOfARestoredUnitDoesNotCountAsRestored() {
    views.unit.getMetadata().getLabels().put("velero.io/restore-name", "shop");
    assertThat(views.decide().claims().getFirst().getMetadata().getLabels()).doesNotContainKey("velero.io/restore-name");
  }

  private boolean isObsolete(PersistentVolumeClaimSpec wanted) {
    PersistentVolumeClaimSpec asked = views.unit.getSpec().volumeClaimTemplates().getFirst().spec();
    asked.setStorageClassName(wanted.getStorageClassName());
    asked.setResources(wanted.getResources());
    views.claims = Map.of("solo-0-data", live);
    return UnboundClaims.obsolete(views.view()).contains("solo-0-data");
  }

  private static PersistentVolumeClaimSpec spec(@Nullable String storageClass, String size) {
    return new PersistentVolumeClaimSpecBuilder()
        .withStorageClassName(storageClass)
        .withNewResources()
        .addToRequests("storage", new Quantity(size))
        .endResources()
        .build();
  }

  private static ManagedFieldsEntry entry(String manager, String field) {
    var fields = new FieldsV1();
    fields.setAdditionalProperty("f:spec", Map.of(field, Map.of()));
    return new ManagedFieldsEntryBuilder()
        .withManager(manager)
        .withOperation("Apply")
        .withFieldsV1(fields)
        .build();
  }
}
