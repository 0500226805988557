package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.TestManifests;
import io.upm.host.document.InstanceDocument;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.unit.UnitDecision.RestoreStep;
import io.upm.spi.instance.Health;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LostDataTest {
  private static final String BEFORE = "2026-11-21T10:59:00Z";
  private static final String FROM =
      "spec/restoreFrom={action: polish, parameters: {source: shelf}}";

  private final UnitViews views = new UnitViews();

  @Test
  void waitsOnAnEmptyVolumeAfterItHadDataOnAnother() {
    assertThat(awaitsData()).as("before it has any").isFalse();
    serveOn("first");

    loseVolume();
    assertThat(awaitsData()).as("before there is another claim").isTrue();
    comeBackEmpty("second");

    assertThat(awaitsData()).isTrue();
    assertThat(views.decide().restore()).containsInstanceOf(RestoreStep.AskUser.class);
    assertThat(views.waitingFor().predicate())
        .isEqualTo(
            "the unit's data is missing: the volume of PVC solo-0-data is new (created"
                + " %s) and empty".formatted(BEFORE));
    assertThat(views.waitingFor().unblock())
        .isEqualTo(
            "restore a backup with a GrpcCall with action polish, or start without"
                + " data: upm start unit/solo-0 --accept-data-loss");
    assertThat(Conditions.find(views.status().conditions(), ConditionTypes.READY))
        .get()
        .satisfies(ready -> assertThat(ready.getReason()).isEqualTo(Reasons.DATA_LOST));
    assertThat(views.status().dataClaim()).isEqualTo("first");
  }

  /** This happens when a local disk is reset, or the PVC's PersistentVolume is recreated. */
  @Test
  void waitsWhenTheDiskBelowThePvcIsAnother() {
    serveOn("first");
    assertThat(awaitsData()).as("whatever the next start finds").isTrue();
    assertThat(document().revision())
        .as("nothing for who runs")
        .isEqualTo(UnitDocuments.stored(views.view()).orElseThrow().revision());
    assertThat(views.decide().restore()).isEmpty();

    comeBackEmpty("first");

    assertThat(views.waitingFor().predicate())
        .isEqualTo(
            "the unit's data is missing: the volume of PVC solo-0-data had it before,"
                + " and is now empty");
    assertThat(Conditions.find(views.status().conditions(), ConditionTypes.READY))
        .get()
        .satisfies(ready -> assertThat(ready.getReason()).isEqualTo(Reasons.DATA_LOST));

    giveUp("first");
    assertThat(awaitsData()).isFalse();
    serveOn("first");
    assertThat(views.status().dataClaim()).as("other data").isEqualTo("first/2");
    comeBackEmpty("first");
    assertThat(views.decide().restore())
        .as("lost again")
        .containsInstanceOf(RestoreStep.AskUser.class);

    giveUp("first/2");
    serveOn("first");

    assertThat(views.status().dataClaim()).isEqualTo("first/3");
    assertThat(views.status().dataClaim()).as("at rest").isEqualTo("first/3");
    assertThat(awaitsData()).isTrue();
  }

  @Test
  void aRecreatedUnitWaitsForTheDataThatItsSetRemembers() {
    views.unit.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_PREVIOUS_DATA, "first"));
    assertThat(awaitsData()).as("before its first Pod").isTrue();
    comeBackEmpty("second");

    views.unit.getMetadata().setAnnotations(Map.of());

    assertThat(views.decide().restore()).containsInstanceOf(RestoreStep.AskUser.class);
    assertThat(views.status().dataClaim()).isEqualTo("first");
  }

  @Test
  void aUnitThatWasRestoredWithoutItsStatusWaitsOnAnEmptyVolume() {
    views
        .unit
        .getMetadata()
        .setAnnotations(Map.of(Names.ANNOTATION_HAD_DATA, views.unit.getMetadata().getUid()));
    assertThat(awaitsData()).as("the original").isFalse();

    views.unit.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_HAD_DATA, "original"));
    comeBackEmpty("second");
    assertThat(views.decide().restore()).containsInstanceOf(RestoreStep.AskUser.class);

    giveUp("original");
    assertThat(awaitsData()).isFalse();
  }

  @Test
  void goesOnWithAVolumeThatCameWithData() {
    serveOn("first");
    loseVolume();

    serveOn("second");

    assertThat(views.decide().restore()).isEmpty();
    assertThat(views.status().dataClaim()).isEqualTo("second");
  }

  @Test
  void beginsWithoutThemOnceWhenTheUserSaysSo() {
    serveOn("first");
    loseVolume();
    comeBackEmpty("second");

    giveUp("first");

    assertThat(awaitsData()).isFalse();
    assertThat(views.decide().restore()).isEmpty();

    serveOn("second");
    loseVolume();

    assertThat(awaitsData()).isTrue();
  }

  @Test
  void takesNoOlderBackupByItself() {
    views.unit = TestManifests.unit(UnitViews.BY_HAND, FROM);
    serveOn("first");
    loseVolume();
    comeBackEmpty("second");

    assertThat(views.decide().restore()).containsInstanceOf(RestoreStep.AskUser.class);
    assertThat(views.waitingFor().unblock())
        .contains("start from spec.restoreFrom, which is older than the lost data");

    giveUp("first");

    assertThat(awaitsData()).isTrue();
    assertThat(views.decide().restore()).containsInstanceOf(RestoreStep.Create.class);
  }

  @Test
  void holdsNobodyUpOfWhomNothingIsKnown() {
    comeBackEmpty("second");

    assertThat(awaitsData()).isFalse();
    assertThat(views.status().dataClaim()).isNull();
  }

  @Test
  void holdsNoCacheUp() {
    serveOn("first");
    loseVolume();

    views.engine.keepsData(false);

    assertThat(awaitsData()).isFalse();
  }

  @Test
  void leavesUnitsToTheirTopology() {
    views.unit = TestManifests.unit(UnitViews.BY_HAND, "spec/mode=pair");
    serveOn("first");
    assertThat(views.status().dataClaim()).isNull();

    views.unit = TestManifests.unit(UnitViews.BY_HAND);
    serveOn("first");
    assertThat(views.status().dataClaim()).isEqualTo("first");
    views.pod.orElseThrow().getMetadata().getLabels().put("acme-pair.readonly", "true");
    assertThat(views.status().dataClaim()).isNull();
  }

  @Test
  void holdsAMemberUntilACopyHasItsData() {
    views.unit = TestManifests.unit(UnitViews.BY_HAND, "spec/mode=quorum");
    views.unit.getMetadata().setLabels(Map.of(Names.LABEL_SET, "solo", Names.LABEL_COUNT, "4"));
    serveAsMemberOn("first", withData(false));
    assertThat(views.status().dataClaim()).as("before its first sync").isNull();
    serveAsMemberOn("first", withData(true));
    assertThat(awaitsData()).as("whatever the next start finds").isTrue();

    loseVolume();
    comeBackEmpty("second");
    views.copies = List.of(withData(false));

    assertThat(awaitsData()).isTrue();
    assertThat(views.waitingFor().predicate()).endsWith("and no running unit has a copy");
    assertThat(views.waitingFor().unblock())
        .startsWith("start solo-1 if it still has the data")
        .endsWith("upm start solo --accept-data-loss");
    assertThat(views.decide().recheck()).as("copies trigger nothing").isPresent();

    views.copies = List.of(withData(true));
    assertThat(awaitsData()).isFalse();
    assertThat(views.decide().restore()).isEmpty();

    views.copies = List.of();
    serveAsMemberOn("second", withData(false));
    assertThat(views.status().dataClaim()).isEqualTo("first");
    serveAsMemberOn("second", withData(true));
    assertThat(views.status().dataClaim()).isEqualTo("second");
  }

  private static Health withData(boolean hasData) {
    return new Health(true, true, "", "", Map.of(Health.HAS_DATA, "" + hasData), Map.of());
  }

  private void serveAsMemberOn(String claim, Health health) {
    views.pod = Optional.empty();
    views.claims = Map.of("solo-0-data", pvc(claim, BEFORE));
    views.runPod();
    views.agentReports(health);
    views.unit.setStatus(views.status());
  }

  /** Someone has removed the finalizer from the PVC of a running Pod. */
  @Test
  void doesNotTakeTheNextPvcForTheOneInUse() {
    serveOn("first");

    views.claims = Map.of("solo-0-data", pvc("second", "2026-11-21T11:30:00Z"));

    assertThat(views.status().dataClaim()).isEqualTo("first");
    assertThat(awaitsData()).isTrue();
  }

  @Test
  void remembersNothingOfAUnitWithoutPvcs() {
    views.unit = TestManifests.unit(UnitViews.BY_HAND, "spec/volumeClaimTemplates=[]");
    serveOn("first");

    assertThat(views.status().dataClaim()).isNull();
    assertThat(awaitsData()).isFalse();
  }

  private void serveOn(String claim) {
    views.pod = Optional.empty();
    views.claims = Map.of("solo-0-data", pvc(claim, BEFORE));
    views.runPod();
    views.agentReports();
    views.unit.setStatus(views.status());
  }

  private void giveUp(String data) {
    views.unit.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_GIVEN_UP, data));
  }

  private void loseVolume() {
    views.pod = Optional.empty();
    views.agent = Optional.empty();
    views.claims = Map.of();
    views.unit.setStatus(views.status());
  }

  private void comeBackEmpty(String claim) {
    views.pod = Optional.empty();
    views.claims = Map.of("solo-0-data", pvc(claim, BEFORE));
    views.runPod();
    views.agent =
        Optional.of(
            new AgentView(
                true,
                UnitViews.NOW,
                "",
                Optional.of(views.report(AgentView.Process.AWAITING_RESTORE, false))));
    views.unit.setStatus(views.status());
  }

  private boolean awaitsData() {
    return document().awaitsRestore();
  }

  private InstanceDocument document() {
    return UnitDocuments.read(views.decide().configMap().orElseThrow().getData()).orElseThrow();
  }

  private static PersistentVolumeClaim pvc(String uid, String made) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName("solo-0-data")
        .withUid(uid)
        .withCreationTimestamp(made)
        .endMetadata()
        .withNewSpec()
        .endSpec()
        .build();
  }
}
