package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.CheckedUnitSpec;
import io.upm.api.Names;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UpgradeStatus;
import io.upm.api.UpgradeStatus.Phase;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.spi.action.BackupProfile;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DecideUpgradeTest implements DecideUpgrade.Steps {
  private static final String PATCH = "spec/version=\"1.2.4\"";
  private static final String MAJOR = "spec/version=\"2.0.0\"";

  private final SetWorld world = new SetWorld();
  private final Set<String> attempts = new LinkedHashSet<>();
  private final Set<String> backups = new LinkedHashSet<>();
  private UpgradeCheckResult result = new UpgradeCheckResult(Phase.CHECKING, "it runs");
  private String backupPhase = "Running";
  private boolean hasStore;
  private Optional<UpgradeStatus> status = Optional.empty();
  private Optional<UpgradeStatus> requested = Optional.empty();

  DecideUpgradeTest() {
    world.run();
  }

  @Override
  public UpgradeCheckResult check(UpgradeCheckObjects objects) {
    attempts.add(
        objects.checkUnits(UpgradeCheckObjects.PodSize.SMALL).getFirst().getMetadata().getName());
    return result;
  }

  @Override
  public Optional<BackupStatus> backUp(Backup backup) {
    backups.add(backup.getMetadata().getName());
    return Optional.of(
        TestManifests.SERIALIZATION.convertValue(
            Map.of("phase", backupPhase, "message", "no space"), BackupStatus.class));
  }

  @Test
  void noUnitChangesOrIsCreatedUntilTheCheckHasPassed() {
    world.edit(PATCH, "spec/units=4");
    SetDecision held = DecideUnitSet.decide(world.view(), Map.of(), reconcile());
    assertThat(held.units())
        .extracting(UnitObjects::version)
        .containsExactly("1.2.3", "1.2.3", "1.2.3");
    assertThat(held.rollout().waitingFor()).isEqualTo("the check of version 1.2.4: it runs");

    result = new UpgradeCheckResult(Phase.PASSED, "");

    assertThat(reconcile()).isEmpty();
    assertThat(attempts).hasSize(1);
  }

  @Test
  void failureStaysInStatusWhileTheCheckIsRepeated() {
    result = new UpgradeCheckResult(Phase.FAILED, "account app uses a removed method");
    world.edit(PATCH);
    assertThat(reconcile().orElseThrow().message()).contains("account app");
    reconcile();
    assertThat(attempts).hasSize(1);

    world.now = world.now.plus(DecideUpgrade.RETRY_INTERVAL).plusSeconds(1);
    result = new UpgradeCheckResult(Phase.CHECKING, "it runs");
    assertThat(reconcile().orElseThrow().message()).contains("account app");
    result = new UpgradeCheckResult(Phase.PASSED, "");

    assertThat(reconcile()).isEmpty();
    assertThat(attempts).hasSize(2);
  }

  @Test
  void requestedCheckCountsOnlyWhileItIsRecentAndHasTheSameInputs() {
    result = new UpgradeCheckResult(Phase.PASSED, "");
    world.edit(PATCH);
    requested = Optional.of(new DecideUpgrade(target(), this).onRequest("1"));
    result = new UpgradeCheckResult(Phase.CHECKING, "it runs");
    assertThat(reconcile()).isEmpty();

    world.edit(PATCH, "spec/parameters={buffer: 64M}");
    assertThat(reconcile()).as("with other parameters").isPresent();

    world.edit(PATCH).now = world.now.plus(Duration.ofHours(1));
    assertThat(reconcile()).as("an hour later").isPresent();
  }

  @Test
  void irreversibleUpgradeWithoutAStoreNeedsConsentForItsVersion() {
    result = new UpgradeCheckResult(Phase.PASSED, "");
    world.edit(MAJOR, "metadata/annotations={upm.io/allow-irreversible-upgrade: \"1.2.3\"}");
    assertThat(reconcile().orElseThrow().failure()).contains("IrreversibleUpgrade");

    world.edit(MAJOR, "metadata/annotations={upm.io/allow-irreversible-upgrade: \"2.0.0\"}");

    assertThat(reconcile()).isEmpty();
  }

  @Test
  void onlyAnIrreversibleUpgradeOfAHibernatedSetWaitsForItsLiveData() {
    world.engine.checksUpgrades();
    result = new UpgradeCheckResult(Phase.PASSED, "");
    world.edit("spec/hibernate=true").run();

    world.edit(MAJOR, "spec/hibernate=true");
    assertThat(reconcile().orElseThrow().message()).contains("only while a server runs");

    world.edit(PATCH, "spec/hibernate=true");
    assertThat(reconcile()).isEmpty();
  }

  @Test
  void irreversibleUpgradeWaitsForOneBackup() {
    startBackup();
    backupPhase = "Succeeded";

    assertThat(reconcile()).isEmpty();
    assertThat(reconcile()).isEmpty();
    assertThat(backups).containsExactly(status.orElseThrow().backup());
  }

  @Test
  void backupStaysInStatusIfAUnitChangesBeforeTheStatusIsWritten() {
    startBackup();
    Optional<UpgradeStatus> outdated = status;
    String backup = outdated.orElseThrow().backup();
    assertThat(DecideUpgrade.atRest(outdated, world.view())).as("while it is unfinished").isEmpty();

    world.edit(MAJOR, "spec/updateStrategy={rollingUpdate: {partition: 2}}").run();

    assertThat(reconcile()).isEmpty();
    assertThat(List.of(status, DecideUpgrade.atRest(outdated, world.view())))
        .allSatisfy(next ->
            assertThat(next.orElseThrow())
                .extracting(UpgradeStatus::phase, UpgradeStatus::backup)
                .containsExactly(Phase.PASSED, backup));
  }

  @Test
  void failedBackupIsNotOutweighedByAPassedCheck() {
    startBackup();
    backupPhase = "Failed";
    assertThat(reconcile().orElseThrow().message()).contains("has failed: no space");

    world.now = world.now.plusSeconds(10);
    requested = Optional.of(new DecideUpgrade(target(), this).onRequest("1"));

    assertThat(reconcile()).isPresent();
    assertThat(status.orElseThrow().phase()).isEqualTo(Phase.BACKING_UP);
  }

  @Test
  void revertOfAUnitThatDoesNotStartNeedsNoCheck() {
    world.broken.add("acme:1.2.4");
    world.edit(PATCH).run();

    world.edit();

    assertThat(target().units()).isEmpty();
  }

  @Test
  void setThatHasNeverRunNeedsNoCheck() {
    var fresh = new SetWorld(PATCH);
    fresh.broken.add("acme:1.2.4");
    fresh.run();

    assertThat(target(fresh.edit().view()).units()).isEmpty();
  }

  @Test
  void checkUnitRunsOnTheNodeWithoutTheDataAndOutsideTheSet() {
    world.topology = Optional.of(new TopologyState(true, "", "db-1"));
    world.edit(PATCH, "spec/topology={mode: pair}");

    List<Unit> units =
        new UpgradeCheckObjects(target(), target().newStatus(null))
            .checkUnits(UpgradeCheckObjects.PodSize.SMALL);

    Unit unit = assertThat(units).singleElement().actual();
    PodSpec pod = unit.getSpec().template().spec();
    assertThat(pod.getNodeName()).isEqualTo("node-a");
    assertThat(pod.getContainers().getFirst().getImage()).isEqualTo("acme:1.2.4");
    assertThat(pod.getVolumes())
        .isNotEmpty()
        .allMatch(one -> one.getPersistentVolumeClaim() == null);
    assertThat(unit.getSpec().running()).isFalse();
    assertThat(unit.getMetadata().getLabels()).doesNotContainKey(Names.LABEL_SET);
    CheckedUnitSpec checked = Objects.requireNonNull(unit.getSpec().checkedUnit());
    assertThat(checked.unit().name()).isEqualTo("db-1");
    assertThat(checked.memoryBytes()).isEqualTo(4L << 30);
  }

  private void startBackup() {
    world.engine.backupProfile(new BackupProfile("copy", "", Map.of()));
    hasStore = true;
    result = new UpgradeCheckResult(Phase.PASSED, "");
    world.edit(MAJOR);
    reconcile();
    assertThat(reconcile().orElseThrow().failure()).isEmpty();
    assertThat(status.orElseThrow().phase()).isEqualTo(Phase.BACKING_UP);
  }

  private Optional<RolloutHold> reconcile() {
    var decide = new DecideUpgrade(target(), this);
    status = Optional.of(decide.onSpec(status, requested, /* isDue= */ true));
    return decide.hold(status.get());
  }

  private UpgradeTarget target() {
    return target(world.view());
  }

  private UpgradeTarget target(ObservedSet view) {
    SetPlan plan = ((SetValidation.Verdict.Valid) SetPlanning.plan(view)).plan();
    if (hasStore) {
      plan =
          new SetPlan(
              TestManifests.set(MAJOR, "spec/backup={store: s3}"),
              plan.engine(),
              plan.version(),
              plan.sharedPorts());
    }
    return UpgradeTarget.of(view, plan, _ -> true);
  }
}
