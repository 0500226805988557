package io.upm.operations.operation;

import static io.upm.operations.HaltedSets.annotated;
import static io.upm.operations.HaltedSets.halted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.upm.api.FailedTemplateSpec;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.operations.HaltedSets;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.ViewException;
import io.upm.operations.advice.ProblemFinder;
import io.upm.operations.status.StatusAssembly;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HaltedRolloutTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final String RESTARTED = annotated(Names.ANNOTATION_RESTART, NOW.toString());

  @ParameterizedTest
  @ValueSource(strings = {"UpgradeCheckFailed", "IrreversibleUpgrade", "RolledBack", "StartFailed"})
  void endsEveryWaitWithItsCause(String reason) {
    Snapshot snapshot = HaltedSets.with(halted(reason));
    Target target = Target.of(snapshot, "shop", "orders", /* whole= */ true);

    assertThatThrownBy(() -> SetChangeProgress.isDone(snapshot))
        .isInstanceOf(ViewException.class)
        .hasMessage("The rollout of orders has stopped. the cause");
    assertThatThrownBy(() -> Restart.of(target, /* force= */ false).checkProgress(target))
        .hasMessageContaining("the cause");
    assertThat(SetRollout.of(snapshot))
        .extracting(SetRollout::done, SetRollout::failed)
        .containsExactly(false, true);
    assertThat(StatusAssembly.assemble(snapshot).concerns())
        .singleElement()
        .satisfies(concern ->
            assertThat(concern.advice()).contains("edit unitset orders").doesNotContain("Wait"));
  }

  @Test
  void aStatusFromBeforeTheUsersAnswerIsNeitherFailureNorSuccess() {
    List<Snapshot> answered =
        List.of(
            HaltedSets.with(halted("RolledBack"), "metadata: {generation: 3}"),
            HaltedSets.with(halted("RolledBack"), RESTARTED),
            HaltedSets.with(halted("StartFailed"), RESTARTED),
            HaltedSets.with(
                halted("UpgradeCheckFailed"),
                RESTARTED,
                "status: {upgrade: {version: '8.0.33', phase: Failed, checkedAt: '2026-01-01T00:00:00Z'}}"),
            HaltedSets.with(
                halted("IrreversibleUpgrade"),
                annotated(Names.ANNOTATION_ALLOW_IRREVERSIBLE, "8.0.33")),
            HaltedSets.with(
                halted("UpgradeCheckFailed"),
                annotated(Names.ANNOTATION_SKIP_UPGRADE_CHECK, "8.0.33")));

    assertThat(answered).noneMatch(SetChangeProgress::isDone);
    assertThat(answered).map(SetRollout::of).noneMatch(one -> one.done() || one.failed());
  }

  @Test
  void aRetryThatFailsAgainEndsTheWait() {
    Snapshot again = HaltedSets.with(halted("RolledBack"), RESTARTED);
    Unit unit = again.units().getFirst();
    unit.setSpec(
        unit.getSpec()
            .withFailedTemplate(
                new FailedTemplateSpec(
                    "hash", "2.0.0", "db-0", "the cause", null, NOW.toString())));

    assertThatThrownBy(() -> SetChangeProgress.isDone(again)).hasMessageContaining("the cause");
  }

  @Test
  void progressShowsTheCheckAndTheBackupOnce() {
    var messages = new WaitMessages("orders");
    String upgrade = "status: {upgrade: {version: '8.0.33', phase: %s, message: '%s'}}";
    Snapshot checking = HaltedSets.with(upgrade.formatted("Checking", "the image is pulled"));

    assertThat(messages.next(checking, NOW))
        .isEqualTo("checking version 8.0.33: the image is pulled");
    assertThat(messages.next(checking, NOW)).isEmpty();
    assertThat(
            messages.next(
                HaltedSets.with(upgrade.formatted("BackingUp", "Backup b: starting")), NOW))
        .endsWith("a backup comes first. Backup b: starting");
  }

  @Test
  void aFailedStartStaysVisibleDuringTheNextAttempt() {
    var unit = new ProblemFinder.Subject("Unit", "shop", "orders-1");
    Condition starting = condition("EngineRunning", "False", "Starting");

    assertThat(
            ProblemFinder.inConditions(
                unit, List.of(starting, condition("StartFailed", "True", "Crashed")), false))
        .map(StatusView.Concern::advice)
        .containsExactly("Check the engine's log: upm logs orders-1 -n shop --tail 50");
    assertThat(
            ProblemFinder.inConditions(
                unit,
                List.of(starting, condition("StartFailed", "Unknown", "ContainerFailed")),
                false))
        .map(StatusView.Concern::reason)
        .containsExactly("Starting");
  }

  private static Condition condition(String type, String status, String reason) {
    return new ConditionBuilder().withType(type).withStatus(status).withReason(reason).build();
  }
}
