package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.records.standby.FolderCodec;
import io.upm.runtime.agent.ContainerFindings;
import io.upm.spi.instance.Health;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageConditionsTest {
  private final UnitViews views = new UnitViews();

  ImageConditionsTest() {
    annotate(Names.ANNOTATION_ENGINE_VERSION, "1.2.3");
    views.runPod();
  }

  @ParameterizedTest
  @CsvSource({"1.2.9-log, 1.2.9", "1.4 (Debian 1.4-1), 1.4", "unknown,", "0,", "'',"})
  void showsAVersionOfTheSameSeriesWithoutAProblem(String reported, @Nullable String shown) {
    serverReports(reported);

    assertThat(shownVersion()).isEqualTo(Optional.ofNullable(shown));
    assertThat(problem()).isEmpty();
  }

  @Test
  void anotherSeriesIsAProblemBesideThePluginsAdvice() {
    views.agentReports(ready("2.0.1").withFact(Health.ADVICE + "disk", "The disk is slow"));

    assertThat(problem())
        .startsWith("VersionMismatch: The server runs version 2.0.1, but spec.version is 1.2.3")
        .endsWith(". The disk is slow");
  }

  @Test
  void sharedBackupFolderHasItsOwnReason() {
    views.agentReports(FolderCodec.withConflict(ready("1.2.3"), "There is a copy."));
    views.unit.setStatus(views.status());

    assertThat(problem()).isEqualTo("BackupFolderShared: There is a copy.");
    assertThat(EngineAdvice.sharesBackupFolder(views.unit)).isTrue();
  }

  @Test
  void podThatAwaitsItsUpgradeIsNoProblem() {
    serverReports("1.2.3");
    annotate(Names.ANNOTATION_ENGINE_VERSION, "2.0.0");
    assertThat(problem()).as("with the same image").startsWith("VersionMismatch");

    views.unit.getSpec().template().spec().getContainers().getFirst().setImage("acme:2.0.0");

    assertThat(problem()).isEmpty();
  }

  @Test
  void versionSurvivesRestartsOfEngineAndRuntimeButNotThePod() {
    serverReports("1.2.9");
    assertThat(shownVersion()).contains("1.2.9");
    views.agentReports(Health.down("it is starting"));
    assertThat(shownVersion()).contains("1.2.9");
    views.agent = Optional.empty();
    assertThat(shownVersion()).contains("1.2.9");

    views.pod = Optional.empty();

    assertThat(shownVersion()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"logs, spec.backup", "restore, a restore of its backups"})
  void namesAMissingProgramOnceBackupsAreTurnedOn(String action, String feature) {
    imageLacksTar("", action);
    assertThat(problem()).isEmpty();

    annotate(Names.ANNOTATION_BACKUP_ACTIONS, "full,logs");

    assertThat(problem())
        .isEqualTo("ProgramMissing: The image lacks tar, which %s needs. Add it.", feature);
  }

  @Test
  void namesAProgramOfAnotherActionOnlyIfAFeatureNeedsIt() {
    annotate(Names.ANNOTATION_BACKUP_ACTIONS, "full");
    imageLacksTar("", "clone");
    assertThat(problem()).isEmpty();

    imageLacksTar("replication", "clone");

    assertThat(problem()).contains("tar, which replication needs");
  }

  private void imageLacksTar(String feature, String action) {
    var tar =
        new ContainerFindings.Missing(
            "tar", feature, List.of(action), action.equals("restore"), "Add it.");
    views.agentReports(new ContainerFindings(List.of(tar), Optional.empty()));
  }

  private void serverReports(String version) {
    views.agentReports(ready(version));
  }

  private static Health ready(String version) {
    return new Health(true, true, "", "", Map.of(Health.RUNNING_VERSION, version), Map.of());
  }

  private void annotate(String key, String value) {
    views.unit.getMetadata().getAnnotations().put(key, value);
  }

  private Optional<String> shownVersion() {
    views.unit.setStatus(views.status());
    return Optional.ofNullable(views.unit.getStatus().runningVersion());
  }

  private String problem() {
    return Conditions.find(views.status().conditions(), ConditionTypes.HEALTHY)
        .map(found -> found.getReason() + ": " + found.getMessage())
        .orElse("");
  }
}
