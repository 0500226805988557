package io.upm.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.upm.api.Names;
import io.upm.api.Unit;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumeAgeTest {
  private static final Instant OLD = Instant.parse("2026-11-01T02:00:00Z");
  private static final Instant NEW = OLD.plusSeconds(3600);

  @Test
  void oneUnitWithRetainedVolumesIsEnough() {
    assertThat(creationTime(pvc("db-0", NEW), pvc("db-1", OLD))).isEqualTo(OLD);
  }

  @Test
  void ignoresLeftoversOfThePreviousSet() {
    assertThat(creationTime(pvc("db-0", NEW), pvc("db-0", OLD), pvc("db-1", NEW), pvc("db-2", OLD)))
        .isEqualTo(NEW);
  }

  @Test
  void usesTheUnitsIfTheyHaveNoPvcs() {
    assertThat(creationTime()).isEqualTo(NEW);
  }

  private static Instant creationTime(PersistentVolumeClaim... claims) {
    return VolumeAge.creationTime(List.of(unit("db-0"), unit("db-1")), List.of(claims))
        .orElseThrow();
  }

  private static Unit unit(String name) {
    var unit = new Unit();
    unit.setMetadata(
        new ObjectMetaBuilder().withName(name).withCreationTimestamp(NEW.toString()).build());
    return unit;
  }

  private static PersistentVolumeClaim pvc(String unit, Instant created) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .addToLabels(Names.LABEL_UNIT, unit)
        .withCreationTimestamp(created.toString())
        .endMetadata()
        .build();
  }
}
