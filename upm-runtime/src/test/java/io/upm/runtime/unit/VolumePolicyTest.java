package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.StoragePolicySpec;
import io.upm.runtime.agent.ContainerFindings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumePolicyTest {
  @Test
  void aVolumeGrowsByOneStepOfItsFileSystem() {
    var policy = new StoragePolicySpec("1Ti", null, null, null);
    assertThat(
            VolumePolicy.neededSize(policy, new ContainerFindings.DiskSpace(100L << 30, 21L << 30)))
        .isEmpty();
    assertThat(
            VolumePolicy.neededSize(policy, new ContainerFindings.DiskSpace(100L << 30, 19L << 30)))
        .contains("125Gi");
    assertThat(VolumePolicy.neededSize(policy, new ContainerFindings.DiskSpace(100L << 30, 0)))
        .contains("125Gi");
  }

  @Test
  void shrinkingWaitsUntilTheAgentReportsTheDiskUsage() {
    var condition = VolumePolicy.condition(withPvc("200Gi", "standard").view()).orElseThrow();

    assertThat(condition.reason()).isEqualTo("UsageUnknown");
    assertThat(condition.message()).contains("solo-0-data", "has not reported");
  }

  @Test
  void anotherClassOfTheSameSizeNeedsNoDiskUsage() {
    assertThat(VolumePolicy.condition(withPvc("100Gi", "slow").view()).orElseThrow().reason())
        .isEqualTo(Reasons.NEEDS_REPLACEMENT);
  }

  @ParameterizedTest
  @CsvSource({
    "standard, 200, 79, waits for its replacement",
    "standard, 200, 81, would fill more than 80 %",
    "slow, 9000, 500, shares its file system",
    "standard, 9000, 500, waits for its replacement"
  })
  void aVolumeShrinksOnlyIfItsDataAreKnownToFit(
      String storageClass, long fileSystemGiB, long usedGiB, String message) {
    UnitViews views = withPvc("200Gi", storageClass);
    var space =
        new ContainerFindings.DiskSpace(fileSystemGiB << 30, (fileSystemGiB - usedGiB) << 30);
    views.agentReports(new ContainerFindings(List.of(), Optional.empty(), Map.of("data", space)));

    assertThat(VolumePolicy.condition(views.view()).orElseThrow().message()).contains(message);
  }

  /** The Unit's template asks for 100Gi of the class "standard". */
  private static UnitViews withPvc(String size, String storageClass) {
    var views = new UnitViews();
    views.runPod();
    views
        .unit
        .getMetadata()
        .setAnnotations(Map.of(Names.ANNOTATION_STORAGE_POLICY, "{\"allowReplacement\":true}"));
    views.claims =
        Map.of(
            "solo-0-data",
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("solo-0-data")
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(storageClass)
                .withNewResources()
                .addToRequests("storage", new Quantity(size))
                .endResources()
                .endSpec()
                .withNewStatus()
                .addToCapacity("storage", new Quantity(size))
                .endStatus()
                .build());
    return views;
  }
}
