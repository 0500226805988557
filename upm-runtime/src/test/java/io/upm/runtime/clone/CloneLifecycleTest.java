package io.upm.runtime.clone;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.CloneStatus;
import io.upm.api.CloneStatus.CopiedData;
import io.upm.api.CloneStatus.Phase;
import io.upm.api.CloneStatus.Step;
import io.upm.api.RestoreFromSpec;
import io.upm.api.UnitSet;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.snapshot.SnapshotSupport;
import io.upm.runtime.testing.AcmeEngine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CloneLifecycleTest {
  private static final Instant CREATED = Instant.parse("2026-11-21T12:00:00Z");
  private static final CopiedData OLD =
      new CopiedData(CloneSpec.Method.SNAPSHOT, "old", true, "1.2", null);
  private static final CopiedData NEW =
      new CopiedData(CloneSpec.Method.SNAPSHOT, "new", true, "2.0", null);

  private final Clone resource =
      Serialization.unmarshal(
          """
          {"metadata": {"name": "dev", "namespace": "shop", "uid": "0123456789abcdef", "generation": 1, "creationTimestamp": "%s"}, "spec": {"unitSet": "orders"}}
          """
              .formatted(CREATED),
          Clone.class);
  private Instant now = CREATED;

  @Test
  void onlyAChangeOfWhatIsCopiedOrTheScheduleReplacesTheData() {
    becomeReady();

    setSpec("\"expiresAfter\": \"3d\", \"refreshSchedule\": \"0 2 * * *\"");
    assertThat(lifecycle().run()).isEmpty();
    resource.setStatus(lifecycle().idle());
    assertThat(resource.getStatus().nextRefreshTime()).isEqualTo("2026-11-22T02:00:00Z");

    now = Instant.parse("2026-11-22T02:00:00Z");
    assertThat(lifecycle().run().orElseThrow().attempt().number()).isEqualTo(2);

    setSpec("\"refresh\": \"again\"");
    assertThat(lifecycle().run()).isPresent();
  }

  @Test
  void scheduleCopiesThePresentAfterARefreshToAnEarlierTime() {
    setSpec("\"until\": \"2026-11-20T00:00:00Z\", \"refreshSchedule\": \"@daily\"");
    assertThat(lifecycle().run().orElseThrow().spec().until()).isNotNull();
    becomeReady();
    now = CREATED.plus(Duration.ofDays(1));

    assertThat(after(lifecycle().run().orElseThrow().stay("")).spec().until()).isNull();
  }

  @Test
  void newScheduleOfAnOldCloneCountsFromNow() {
    becomeReady();
    now = CREATED.plus(Duration.ofDays(3));
    setSpec("\"refreshSchedule\": \"@daily\"");

    assertThat(lifecycle().run()).isEmpty();
    assertThat(lifecycle().idle().nextRefreshTime()).isEqualTo("2026-11-25T00:00:00Z");
  }

  @Test
  void invalidSpecNeitherRefreshesNorExpiresIt() {
    becomeReady();
    setSpec("\"expiresAfter\": \"3\", \"refresh\": \"again\"");
    now = CREATED.plus(Duration.ofDays(30));

    assertThat(lifecycle().run()).isEmpty();
    assertThat(lifecycle().hasExpired()).isFalse();
    assertThat(lifecycle().idle().message()).contains("spec.expiresAfter");
    assertThat(lifecycle().idle().data()).isEqualTo(OLD);
  }

  @Test
  void refreshThatFailsAfterTheRemovalBringsThePreviousDataBack() {
    CloneRun reverting = after(restoringRefresh().fail("The pool is full."));
    assertThat(reverting.attempt().step()).isEqualTo(Step.REMOVAL);
    assertThat(reverting.restoreFrom().snapshot()).isEqualTo("clone-0123456789ab-2-previous");
    assertThat(reverting.copy().version()).isEqualTo("1.2");

    CloneStatus status =
        lifecycle().after(after(after(reverting.enter(Step.RESTORE)).serve()).enter(Step.DONE));

    assertThat(status.phase()).isEqualTo(Phase.READY);
    assertThat(status.data()).isEqualTo(OLD);
    assertThat(status.hasFailed()).isTrue();
    assertThat(status.message()).contains("has kept its data", "The pool is full.");
  }

  @Test
  void failedWayBackNamesTheSnapshotWithThePreviousData() {
    CloneRun reverting =
        after(after(restoringRefresh().fail("The pool is full.")).enter(Step.RESTORE));

    CloneStatus status =
        lifecycle().after(after(reverting.fail("It is still full.")).enter(Step.DONE));

    assertThat(status.phase()).isEqualTo(Phase.FAILED);
    assertThat(status.message()).contains("VolumeSnapshot clone-0123456789ab-2-previous");
  }

  @Test
  void neverTakesTheNameOfAnotherSetOrItsVolumes() {
    var step = new DecideReplacement(lifecycle().run().orElseThrow());
    var other = new UnitSet();
    var claim =
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withName("dev-0-data")
            .endMetadata()
            .build();

    for (CloneDecision decision :
        List.of(
            step.remove(
                new TemporarySet(Optional.of(other), Optional.empty(), List.of(), List.of()),
                List.of(),
                List.of()),
            step.remove(TemporarySet.NONE, List.of(claim), List.of()))) {
      assertThat(decision.attempt().failure()).contains("another name");
      assertThat(decision.writes()).isEmpty();
    }
  }

  @Test
  void onlyAMaskedCloneThatNamesANamespaceAllowsIt() {
    setSpec("\"allowedNamespaces\": [\"team\"]");
    assertThat(CloneSource.allows(Optional.of(resource), "team")).isFalse();

    setSpec("\"allowedNamespaces\": [\"team\"], \"mask\": \"DELETE FROM users\"");
    assertThat(CloneSource.allows(Optional.of(resource), "team")).isTrue();
    assertThat(CloneSource.allows(Optional.of(resource), "other")).isFalse();
  }

  @Test
  void maskedCloneIsNotRefreshedFromAnUnmaskedNamesakeOfItsSource() {
    becomeReady();
    setSpec("\"refresh\": \"again\"");
    var namesake =
        new CloneSource(
            new UnitSet(),
            Optional.empty(),
            new AcmeEngine(),
            List.of(),
            List.of(),
            new SnapshotSupport.Missing("none"));

    CloneDecision decision =
        new DecideCloneSource(
                lifecycle().run().orElseThrow(),
                namesake,
                /* replacesVolume= */ true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            .decide();

    assertThat(decision.attempt().failure()).contains("is not masked");
    assertThat(decision.data()).contains(OLD);
  }

  private CloneRun restoringRefresh() {
    becomeReady();
    setSpec("\"refresh\": \"again\"");
    return after(
        lifecycle()
            .run()
            .orElseThrow()
            .enter(Step.RESTORE, NEW, RestoreFromSpec.ofSnapshot("new", null)));
  }

  private void becomeReady() {
    CloneRun restoring = after(lifecycle().run().orElseThrow().enter(Step.RESTORE, OLD, null));
    resource.setStatus(lifecycle().after(after(restoring.serve()).enter(Step.DONE)));
    assertThat(resource.getStatus().phase()).isEqualTo(Phase.READY);
  }

  private CloneRun after(CloneDecision decision) {
    resource.setStatus(lifecycle().after(decision));
    return lifecycle().run().orElseThrow();
  }

  private void setSpec(String fields) {
    resource.setSpec(
        Serialization.unmarshal(
            "{\"unitSet\": \"orders\", %s}".formatted(fields), CloneSpec.class));
  }

  private CloneLifecycle lifecycle() {
    return new CloneLifecycle(resource, Optional.of(new UnitSet()), now);
  }
}
