package io.upm.runtime.backup;

import static io.upm.runtime.backup.BackupsForTest.NOW;
import static io.upm.runtime.backup.BackupsForTest.REPLICA;
import static io.upm.runtime.backup.BackupsForTest.SOURCE;
import static io.upm.runtime.backup.BackupsForTest.backup;
import static io.upm.runtime.backup.BackupsForTest.call;
import static io.upm.runtime.backup.BackupsForTest.view;
import static io.upm.runtime.backup.BackupsForTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.TestManifests;
import io.upm.runtime.backup.BackupDecision.Step;
import io.upm.runtime.backup.BackupView.Candidate;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DecideBackupTest {
  private static final Map<String, String> VALUES =
      Map.of("backup", "s3://b/x/", "bytes", "200", "storedBytes", "50", "gtidExecuted", "a:1-9");
  private static final Candidate FENCED =
      new Candidate("orders-2", "orders", 2, true, false, "", false, false, false);

  @Test
  void aReplicaIsTakenBeforeTheSource() {
    assertThat(picked("", SOURCE, REPLICA)).isEqualTo("orders-1");
    assertThat(picked("", SOURCE, REPLICA, new Candidate("orders-2", "orders", 2, true, false, "")))
        .isEqualTo("orders-2");
    assertThat(picked("", SOURCE, new Candidate("orders-1", "orders", 1, false, false, "")))
        .isEqualTo("orders-0");
    assertThat(picked("unit: orders-0", SOURCE, REPLICA)).isEqualTo("orders-0");
  }

  @Test
  void aSetOfIndependentUnitsIsBackedUpFromTheOneThatClientsUse() {
    var first = new Candidate("orders-0", "orders", 0, true, false, "", true, true, true);
    var second = new Candidate("orders-1", "orders", 1, true, false, "", false, true, true);

    assertThat(picked("", first, second)).isEqualTo("orders-0");
    assertThat(picked("unit: orders-1", first, second)).isEqualTo("orders-1");
    assertThat(DecideBackup.decide(view(backup(""), Optional.empty(), second)).message())
        .contains("the first Unit of UnitSet orders is ready");
  }

  @Test
  void aReplicaWithoutCurrentDataIsPassedOver() {
    assertThat(picked("", SOURCE, REPLICA, FENCED)).isEqualTo("orders-1");
    assertThat(picked("", SOURCE, FENCED)).isEqualTo("orders-0");
  }

  @Test
  void waitsWhileNoUnitHasCurrentData() {
    var emptied = new Candidate("orders-0", "orders", 0, true, true, "", false, false, false);

    BackupDecision decision =
        DecideBackup.decide(view(backup(""), Optional.empty(), emptied, FENCED));

    assertThat(decision.step()).isEqualTo(Step.NONE);
    assertThat(decision.message())
        .contains("a Unit of UnitSet orders is the primary, or a healthy");
    assertThat(decision.blocker().orElseThrow().unblock()).isEqualTo("upm status orders");
  }

  @Test
  void aUserMayNameAUnitWithoutCurrentDataButAScheduleMayNot() {
    assertThat(picked("unit: orders-2", SOURCE, FENCED)).isEqualTo("orders-2");

    Backup scheduled = backup("unit: orders-2");
    scheduled.getMetadata().setLabels(Map.of(Names.LABEL_BACKUP_SCHEDULE, "nightly"));
    assertThat(DecideBackup.decide(view(scheduled, Optional.empty(), SOURCE, FENCED)).step())
        .isEqualTo(Step.NONE);
  }

  @Test
  void theCallNeedsCurrentDataUnlessAUserNamedTheUnit() {
    assertThat(BackupCalls.backupCall(backup(""), "orders-1", NOW).getMetadata().getAnnotations())
        .containsKey(Names.ANNOTATION_CURRENT_DATA);
    assertThat(
            BackupCalls.backupCall(backup("unit: orders-1"), "orders-1", NOW)
                .getMetadata()
                .getAnnotations())
        .isEmpty();
  }

  /** The unit may lack something that backups need, so the next backup would fail too. */
  @Test
  void whoseLastBackupFailedIsTakenWhenThereIsNoOther() {
    Backup backup = backup("");
    GrpcCall call = call(backup, GrpcCallStatus.Phase.FAILED, Map.of());
    BackupView view = view(backup, Optional.of(call), SOURCE, REPLICA);
    with(backup, BackupReport.status(view, DecideBackup.decide(view)));
    var failed = new Candidate("orders-1", "orders", 1, true, false, "", true, true, false);

    assertThat(BackupUnitSelector.unitsWhoseLastBackupFailed(backup.getSpec(), Stream.of(backup)))
        .containsExactly(failed.name());
    assertThat(picked("", SOURCE, failed)).isEqualTo("orders-0");
    assertThat(picked("", failed)).isEqualTo("orders-1");
  }

  @Test
  void withoutAReadyUnitItWaitsAndAtTheDeadlineItHasFailed() {
    var other = new Candidate("bills-0", "bills", 0, true, true, "1");
    Backup backup = backup("deadlineSeconds: 60");

    BackupDecision waiting = DecideBackup.decide(view(backup, Optional.empty(), other));
    BackupDecision late =
        DecideBackup.decide(view(backup, Optional.empty(), NOW.plusSeconds(60), other));

    assertThat(waiting.step()).isEqualTo(Step.NONE);
    assertThat(waiting.message()).isEqualTo("waiting until a Unit of UnitSet orders is ready");
    assertThat(waiting.recheck()).contains(DecideBackup.POLL_INTERVAL);
    assertThat(late.phase()).isEqualTo(Phase.FAILED);
    assertThat(late.message()).isEqualTo("its deadline of 60 s has expired");
  }

  @Test
  void whatIsWrongFailsWithOneMessage() {
    BackupDecision decision =
        DecideBackup.decide(
            new BackupView(
                backup(""),
                List.of(new Problem("spec.action", "sing", "a backup action: copy")),
                true,
                Optional.empty(),
                List.of(SOURCE),
                Optional.empty(),
                Optional.empty(),
                NOW));

    assertThat(decision.phase()).isEqualTo(Phase.FAILED);
    assertThat(decision.message())
        .isEqualTo("spec.action: \"sing\" is not allowed: a backup action: copy");
  }

  @Test
  void oneCallMakesItAndOneThatIsGoneIsNotMadeAgain() {
    Backup backup = backup("");
    BackupView view = view(backup, Optional.empty(), SOURCE, REPLICA);
    BackupDecision decision = DecideBackup.decide(view);
    assertThat(decision.step()).isEqualTo(Step.CREATE_CALL);

    // After a crash before the status write, the decision is the same call with the same name.
    assertThat(DecideBackup.decide(view)).isEqualTo(decision);
    BackupStatus status = BackupReport.status(view, decision);
    assertThat(status.call()).isEqualTo("nightly-01234567");
    assertThat(status.unit()).isEqualTo("orders-1");
    assertThat(status.engineVersion()).isEqualTo("1.2.3");

    BackupDecision gone =
        DecideBackup.decide(view(with(backup, status), Optional.empty(), SOURCE, REPLICA));

    assertThat(gone.phase()).isEqualTo(Phase.FAILED);
    assertThat(gone.message())
        .contains("nightly-01234567 was deleted before its result was recorded");
  }

  @Test
  void whatTheCallReportedIsKept() {
    Backup backup = backup("");
    BackupStatus status = succeed(backup);

    assertThat(status.phase()).isEqualTo(Phase.SUCCEEDED);
    assertThat(status.location()).isEqualTo("s3://b/x/");
    assertThat(status.bytes()).isEqualTo(200);
    assertThat(status.storedBytes()).isEqualTo(50);
    assertThat(status.values()).isEqualTo(Map.of("gtidExecuted", "a:1-9"));
    assertThat(status.plugin()).isEqualTo("1.0.0");
    assertThat(status.completionTime()).isEqualTo(NOW.plusSeconds(60).toString());
    assertThat(status.conditions()).extracting("type").containsExactly("Complete");

    // The database, the plugin and the call are gone.
    var later = view(with(backup, status), Optional.empty(), NOW.plusSeconds(999));
    BackupDecision decision = DecideBackup.decide(later);
    assertThat(decision.step()).isEqualTo(Step.NONE);
    assertThat(BackupReport.status(later, decision)).isEqualTo(status);
  }

  @Test
  void whatIsDiscardedIsCancelledWhileItIsMade() {
    Backup backup = backup("discard: true");
    GrpcCall running = call(backup, GrpcCallStatus.Phase.RUNNING, Map.of());

    assertThat(DecideBackup.decide(view(backup, Optional.empty(), REPLICA)).step())
        .isEqualTo(Step.DELETE);
    assertThat(DecideBackup.decide(view(backup, Optional.of(running), REPLICA)).step())
        .isEqualTo(Step.CANCEL);
    running.setSpec(
        TestManifests.SERIALIZATION.convertValue(
            TestManifests.tree("{targetUnit: orders-1, type: acme, action: copy, cancel: true}"),
            GrpcCallSpec.class));
    assertThat(DecideBackup.decide(view(backup, Optional.of(running), REPLICA)).step())
        .isEqualTo(Step.NONE);
  }

  @Test
  void whatIsStoredGoesBeforeTheObject() {
    Backup backup = backup("discard: true");
    BackupStatus status = succeed(backup);
    with(backup, status);
    var elsewhere = new Candidate("bills-0", "bills", 0, true, true, "1");

    BackupDecision remove = DecideBackup.decide(view(backup, Optional.empty(), elsewhere));
    BackupDecision waits = DecideBackup.decide(view(backup, Optional.empty()));
    GrpcCall call = call(backup, GrpcCallStatus.Phase.FAILED, Map.of());
    BackupDecision failed =
        DecideBackup.decide(view(backup, Optional.of(call), NOW.plusSeconds(61), elsewhere));
    BackupDecision again =
        DecideBackup.decide(
            view(
                backup,
                Optional.of(call),
                NOW.plusSeconds(60).plus(DecideBackup.REMOVE_RETRY_DELAY),
                elsewhere));
    BackupDecision done =
        DecideBackup.decide(
            view(
                backup,
                Optional.of(call(backup, GrpcCallStatus.Phase.SUCCEEDED, Map.of())),
                elsewhere));

    assertThat(remove.step()).isEqualTo(Step.REMOVE);
    assertThat(remove.phase()).isEqualTo(Phase.DISCARDING);
    assertThat(remove.unit()).contains(elsewhere);
    assertThat(waits.message())
        .isEqualTo("waiting until a Unit of acme is ready to delete the stored data");
    assertThat(failed.step()).isEqualTo(Step.NONE);
    assertThat(failed.message()).isEqualTo("cannot delete the stored data, will retry: it is said");
    assertThat(again.step()).isEqualTo(Step.RETRY_REMOVE);
    assertThat(done.step()).isEqualTo(Step.DELETE);
  }

  @Test
  void theRemoverGetsThePlaceAndWhatItTakesOfTheParameters() {
    GrpcCall call =
        BackupCalls.discardCall(backup(""), "orders-1", "s3://b/x/", BackupsForTest.REMOVAL);

    assertThat(call.getMetadata().getName()).isEqualTo("nightly-01234567-discard");
    assertThat(call.getSpec().action()).isEqualTo("shred");
    assertThat(call.getSpec().secretName()).contains("keys");
    assertThat(call.getSpec().parameterTree().toString())
        .isEqualTo("{\"shelf\":\"top\",\"source\":\"s3://b/x/\"}");
  }

  @Test
  void aScheduledBackupStopsWaitingForALostUnit() {
    Backup backup = backup("");
    backup.getMetadata().setLabels(Map.of(Names.LABEL_BACKUP_SCHEDULE, "nightly"));
    Optional<GrpcCall> queued = Optional.of(call(backup, GrpcCallStatus.Phase.PENDING, Map.of()));

    assertThat(DecideBackup.decide(view(backup, queued, NOW, SOURCE)).step()).isEqualTo(Step.NONE);
    assertThat(
            DecideBackup.decide(view(backup, queued, NOW.plusSeconds(3600), SOURCE, REPLICA))
                .step())
        .isEqualTo(Step.NONE);
    assertThat(DecideBackup.decide(view(backup, queued, NOW.plusSeconds(3600), SOURCE)).step())
        .isEqualTo(Step.CANCEL);
  }

  private static BackupStatus succeed(Backup backup) {
    var view =
        view(backup, Optional.of(call(backup, GrpcCallStatus.Phase.SUCCEEDED, VALUES)), REPLICA);
    return BackupReport.status(view, DecideBackup.decide(view));
  }

  private static String picked(String more, Candidate... units) {
    return DecideBackup.decide(view(backup(more), Optional.empty(), units))
        .unit()
        .map(Candidate::name)
        .orElse("none");
  }
}
