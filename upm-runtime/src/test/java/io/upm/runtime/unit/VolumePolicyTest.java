package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.runtime.agent.ContainerFindings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumePolicyTest {
  @Test
  void aVolumeGrowsByOneStepOfItsFileSystem() {
    UnitViews views = withPvc("100Gi", "standard");
    views
        .unit
        .getMetadata()
        .setAnnotations(Map.of(Names.ANNOTATION_STORAGE_POLICY, "{\"growUpTo\":\"1Ti\"}"));
    reportSpace(views, 100, 21);
    assertThat(VolumePolicy.neededSize(views.view(), "solo-0-data")).isEmpty();
    reportSpace(views, 100, 19);
    assertThat(VolumePolicy.neededSize(views.view(), "solo-0-data")).contains("125Gi");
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
    reportSpace(views, fileSystemGiB, fileSystemGiB - usedGiB);

    assertThat(VolumePolicy.condition(views.view()).orElseThrow().message()).contains(message);
  }

  @Test
  void aFailedExpansionNamesTheErrorAndNeedsNoReplacement() {
    UnitViews views = withPvc("200Ti", "standard");
    pvc(views)
        .setStatus(
            new PersistentVolumeClaimStatusBuilder()
                .addToCapacity("storage", new Quantity("50Gi"))
                .addNewCondition()
                .withType("Resizing")
                .withStatus("True")
                .endCondition()
                .addNewCondition()
                .withType("ControllerResizeError")
                .withStatus("True")
                .withMessage("too large")
                .endCondition()
                .build());
    reportSpace(views, 50, 40);

    assertThat(VolumeSizeCondition.of(views.view(), List.of()).message())
        .contains("too large", "Kubernetes 1.34");
    assertThat(views.decide().claims().getFirst().getSpec().getResources().getRequests())
        .as("an older API server would refuse a lower request")
        .containsEntry("storage", new Quantity("200Ti"));
  }

  @Test
  void dataThatOutgrewTheirRequestDoNotMoveToAnotherClass() {
    UnitViews views = withPvc("100Gi", "slow");
    pvc(views).getStatus().setCapacity(Map.of("storage", new Quantity("500Gi")));
    reportSpace(views, 500, 300);
    assertThat(VolumePolicy.condition(views.view()).orElseThrow().reason()).isEqualTo("TooSmall");
  }

  @ParameterizedTest
  @CsvSource({
    "1, null, 125Gi 188Gi 376Gi 1128Gi",
    "25, null, 125Gi 157Gi 197Gi 247Gi",
    "1, 25, 125Gi 157Gi 197Gi 247Gi"
  })
  void theDefaultStepDoublesWithEachExpansionOfADay(int hoursApart, String step, String expected) {
    UnitViews views = withPvc("100Gi", "standard");
    views
        .unit
        .getMetadata()
        .setAnnotations(
            Map.of(
                Names.ANNOTATION_STORAGE_POLICY,
                "{\"growUpTo\":\"9Ti\",\"stepPercent\":%s}".formatted(step)));
    long gibibytes = 100;
    for (String size : expected.split(" ", -1)) {
      reportSpace(views, gibibytes, 1);
      assertThat(VolumePolicy.neededSize(views.view(), "solo-0-data")).contains(size);

      Map<String, Quantity> storage = Map.of("storage", new Quantity(size));
      views
          .unit
          .getSpec()
          .volumeClaimTemplates()
          .getFirst()
          .spec()
          .getResources()
          .setRequests(storage);
      for (int reconciliation = 0; reconciliation < 2; reconciliation++) {
        views.claims =
            Map.of(
                "solo-0-data",
                views
                    .decide()
                    .claims()
                    .getFirst()
                    .edit()
                    .withStatus(pvc(views).getStatus())
                    .build());
      }
      pvc(views).getStatus().setCapacity(storage);
      assertThat(VolumePolicy.neededSize(views.view(), "solo-0-data"))
          .as("until the file system has grown")
          .contains(size);

      gibibytes = Long.parseLong(size.replace("Gi", ""));
      views.now = views.now.plus(Duration.ofHours(hoursApart));
    }
  }

  private static PersistentVolumeClaim pvc(UnitViews views) {
    return views.claims.values().iterator().next();
  }

  private static void reportSpace(UnitViews views, long sizeGiB, long freeGiB) {
    var space = new ContainerFindings.DiskSpace(sizeGiB << 30, freeGiB << 30);
    views.agentReports(
        new ContainerFindings(
            List.of(),
            Optional.empty(),
            Map.of("data", space),
            /* hasUnmaskedOutput= */ false,
            Optional.empty()));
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
