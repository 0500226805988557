package io.upm.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Owners;
import io.upm.api.TrialStatus.Phase;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.backup.TestRestoreDecision.Step;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DecideTestRestoreTest {
  private final RestoreTestWorld world = new RestoreTestWorld("verify: {}");

  @Test
  void concernsOnlyWhatSucceededAndIsToBeTried() {
    assertThat(DecideTestRestore.needsWork(world.backup)).isTrue();
    assertThat(DecideTestRestore.needsWork(new RestoreTestWorld("").backup)).isFalse();
    world.backup.setSpec(world.backup.getSpec().withDiscard());
    assertThat(DecideTestRestore.needsWork(world.backup)).isFalse();
    assertThat(DecideTestRestore.needsWork(BackupsForTest.backup("verify: {}"))).isFalse();
  }

  @Test
  void isRestoredCheckedRemovedAndVerified() {
    TestRestoreDecision begin = world.reconcile();
    assertThat(begin.step()).isEqualTo(Step.NONE);
    assertPhase(Phase.STARTING);
    assertThat(world.reconcile().step()).isEqualTo(Step.CREATE_SET);
    assertPhase(Phase.STARTING);
    world.reconcile();
    assertPhase(Phase.RESTORING);
    world.restore(GrpcCallStatus.Phase.SUCCEEDED);
    world.reconcile();
    assertPhase(Phase.CHECKING);
    assertThat(world.reconcile().step()).isEqualTo(Step.CREATE_CHECK);
    world.reconcile();
    world.check(GrpcCallStatus.Phase.SUCCEEDED);
    world.reconcile();
    assertPhase(Phase.REMOVING);
    assertThat(Conditions.find(world.status().conditions(), "Verified")).isEmpty();
    assertThat(world.reconcile().step()).isEqualTo(Step.REMOVE_SET);
    world.reconcile();
    assertPhase(Phase.REMOVING);
    world.collect();
    world.reconcile();

    assertPhase(Phase.SUCCEEDED);
    assertThat(world.made).containsExactly("set", "check", "removal");
    var trial = Objects.requireNonNull(world.trial());
    assertThat(trial.restoreSeconds()).isEqualTo(42);
    assertThat(trial.checked()).isEqualTo(Map.of("tables", "3"));
    assertThat(trial.message()).isEqualTo("restored and verified: it is said");
    assertThat(trial.completionTime()).isNotNull();
    assertThat(Conditions.isTrue(world.status().conditions(), "Verified")).isTrue();
    assertThat(Conditions.isTrue(world.status().conditions(), "Complete")).isTrue();
    assertThat(DecideTestRestore.needsWork(world.backup)).isFalse();
  }

  @Test
  void theUnitSetIsOneUnitLikeTheOthersAndNobodyElses() {
    UnitSet set =
        TestRestoreObjects.set(
            new RestoreTestWorld(
                    "verify: {storages: [{name: data, size: 20Gi}], resources: {limits: {cpu: '1'}}}")
                .backup,
            world.original.orElseThrow().getSpec());

    assertThat(set.getMetadata().getName()).isEqualTo(RestoreTestWorld.SET);
    assertThat(set.getMetadata().getLabels()).isEqualTo(Map.of("upm.io/trial-of", "nightly"));
    assertThat(Owners.controls(world.backup, set)).isTrue();
    var spec = set.getSpec();
    assertThat(spec.units()).isEqualTo(1);
    assertThat(spec.version()).isEqualTo("1.2.3");
    assertThat(spec.pluginVersion()).isEqualTo("1.0.0");
    assertThat(spec.topology()).isNull();
    assertThat(spec.externalService()).isNull();
    assertThat(spec.extraVolume()).hasSize(1);
    assertThat(spec.parameters()).containsKey("max_links");
    assertThat(spec.storages())
        .extracting(storage -> storage.name() + storage.size())
        .containsExactly("data20Gi", "log5Gi");
    assertThat(Objects.requireNonNull(spec.resources()).limits()).containsKey("cpu");
    assertThat(Objects.requireNonNull(spec.restoreFrom()).backup()).isEqualTo("nightly");
    assertThat(Objects.requireNonNull(spec.persistentVolumeClaimRetentionPolicy()).deletesWithSet())
        .isTrue();
  }

  @Test
  void theUnitSetHasTheVariablesOfARealRestore() {
    UnitSetSpec original =
        Serialization.unmarshal(
            "type: acme\nunits: 3\nenv: [{name: HTTPS_PROXY, value: proxy}, {name: ACME_CLUSTER, value: production}]",
            UnitSetSpec.class);

    assertThat(TestRestoreObjects.set(world.backup, original).getSpec().env())
        .asString()
        .contains("HTTPS_PROXY")
        .doesNotContain("ACME_CLUSTER");
  }

  @Test
  void namesFitWhateverTheBackupIsCalled() {
    world.backup.getMetadata().setName("n".repeat(40) + "." + "m".repeat(22));
    assertThat(TestRestoreObjects.setName(world.backup))
        .hasSizeLessThanOrEqualTo(50)
        .matches("[-a-z0-9]+");
  }

  @Test
  void theCheckGetsWhatTheBackupReported() {
    begun();
    world.restore(GrpcCallStatus.Phase.SUCCEEDED);
    world.reconcile();
    world.reconcile();
    GrpcCall call = world.checker.orElseThrow();
    assertThat(call.getSpec().targetUnit()).isEqualTo(RestoreTestWorld.SET + "-0");
    assertThat(call.getSpec().action()).isEqualTo("inspect");
    assertThat(call.getSpec().parameterTree().toString()).isEqualTo("{\"page\":\"9\"}");
    assertThat(call.getSpec().deadlineSeconds()).isNull();
  }

  @Test
  void whatIsWrongIsSaidAndAllIsRemoved() {
    begun();
    world.restore(GrpcCallStatus.Phase.FAILED);
    assertFails("the restore failed: it is said");
  }

  @Test
  void whatTheCheckFindsIsSaid() {
    begun();
    world.restore(GrpcCallStatus.Phase.SUCCEEDED);
    world.reconcile();
    world.reconcile();
    world.check(GrpcCallStatus.Phase.FAILED);
    assertFails("restored, but the check failed: it is said");
  }

  @Test
  void oneThatTakesTooLongFailsWithWhatItWaitedFor() {
    begun();
    world.now = BackupsForTest.NOW.plus(Duration.ofHours(6));
    assertFails("did not finish within 21600 s: waiting for UnitSet " + RestoreTestWorld.SET);
  }

  @Test
  void oneWhoseSetIsDeletedFails() {
    begun();
    world.set = Optional.empty();
    assertFails("UnitSet %s was deleted during the test restore".formatted(RestoreTestWorld.SET));
  }

  @Test
  void aUnitSetOfSomebodyElseIsNeverRemoved() {
    world.reconcile();
    UnitSet other = TestRestoreObjects.set(world.backup, world.original.orElseThrow().getSpec());
    other.getMetadata().getOwnerReferences().clear();
    world.set = Optional.of(other);
    assertThat(world.reconcile().step()).isEqualTo(Step.NONE);
    assertPhase(Phase.FAILED);
    assertThat(world.set).contains(other);
  }

  @Test
  void waitsForAnotherAndForThePlugin() {
    world.before = Optional.of("weekly");
    world.reconcile();
    assertPhase(Phase.PENDING);
    assertMessage(
        "waiting for the test restore of Backup weekly: only one runs at a time in a namespace");
    world.plugin = false;
    world.reconcile();
    assertMessage("waiting until there is a plugin for \"acme\"");
    world.plugin = true;
    world.before = Optional.empty();
    world.reconcile();
    assertPhase(Phase.STARTING);
  }

  @Test
  void oneThatCantBeTriedIsNotVerified() {
    world.original = Optional.empty();
    world.reconcile();
    assertPhase(Phase.FAILED);
    assertMessage(
        "the backup's UnitSet doesn't exist, and is needed as the template for the test restore");
    assertThat(Conditions.find(world.status().conditions(), "Verified").orElseThrow().getStatus())
        .isEqualTo("False");
  }

  @Test
  void oneWhoseBackupIsToGoEndsFirst() {
    begun();
    world.backup.setSpec(world.backup.getSpec().withDiscard());
    assertThat(DecideTestRestore.needsWork(world.backup)).isTrue();
    world.reconcile();
    assertPhase(Phase.REMOVING);
    world.reconcile();
    world.collect();
    world.reconcile();
    assertPhase(Phase.FAILED);
    assertThat(Conditions.find(world.status().conditions(), "Verified")).isEmpty();
    assertThat(DecideTestRestore.needsWork(world.backup)).isFalse();
  }

  private void begun() {
    world.reconcile();
    world.reconcile();
    world.reconcile();
    assertPhase(Phase.RESTORING);
  }

  private void assertFails(String message) {
    world.reconcile();
    assertPhase(Phase.REMOVING);
    world.reconcile();
    world.collect();
    world.reconcile();
    assertPhase(Phase.FAILED);
    assertMessage(message);
    assertThat(world.set).isEmpty();
    var verified = Conditions.find(world.status().conditions(), "Verified").orElseThrow();
    assertThat(verified.getStatus()).isEqualTo("False");
    assertThat(verified.getMessage()).isEqualTo(message);
  }

  private void assertPhase(Phase phase) {
    assertThat(Objects.requireNonNull(world.trial()).phase()).isEqualTo(phase);
  }

  private void assertMessage(String message) {
    assertThat(Objects.requireNonNull(world.trial()).message()).isEqualTo(message);
  }
}
