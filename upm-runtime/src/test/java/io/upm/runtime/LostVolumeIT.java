package io.upm.runtime;

import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.agent.UnitKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the loss of a volume whose data no other unit has. */
@Tag("side-by-side")
class LostVolumeIT extends WithControllers {

  @Test
  void keepsThePodAndStartsWithoutTheDataOnlyOnRequest() {
    scene.cluster().apply("db");
    scene.awaitReady("db", 3);
    Map<String, String> pods = scene.uids();
    String had = dataPvc("db-2");
    assertThat(had).isEqualTo(pvc("db-2").get().getMetadata().getUid());

    // Kubernetes protects the PVC of a scheduled Pod in the same way.
    pvc("db-2").edit(live -> held(live, true));
    pvc("db-2").delete();
    scene.cluster().apply("db", "spec/version='1.2.4'");

    awaitCondition("db-2", "VolumesKept", "PVC db-2-data is being deleted");
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.cluster().get(Unit.class, "db-2").getStatus().waitingFor())
                .extracting(waiting -> waiting.unblock())
                .asString()
                .endsWith("kubectl delete pod db-2"));
    assertThat(scene.same("db-2", pods)).isTrue();
    empty("db-2");
    pvc("db-2").edit(live -> held(live, false));

    awaitCondition(
        "db-2",
        "Ready",
        "the unit's data is missing: the volume of PVC db-2-data is new (created ");
    scene.restart();
    awaitCondition(
        "db-2",
        "Ready",
        "the unit's data is missing: the volume of PVC db-2-data is new (created ");
    assertThat(dataPvc("db-2")).isEqualTo(had);

    giveUp("db-2", had);

    scene.awaitReady("db", 3);
    await()
        .atMost(SOON)
        .until(() -> dataPvc("db-2").equals(pvc("db-2").get().getMetadata().getUid()));
    assertThat(scene.cluster().get(Pod.class, "db-2").getMetadata().getAnnotations())
        .doesNotContainKey(Names.ANNOTATION_GIVEN_UP);
  }

  @Test
  void goesOnWithAVolumeThatHasData() {
    scene.cluster().apply("db", "spec/units=1");
    scene.awaitReady("db", 1);
    String had = dataPvc("db-0");

    pvc("db-0").delete();
    scene.cluster().client().resource(scene.cluster().get(Pod.class, "db-0")).delete();

    await().atMost(SOON).until(() -> !dataPvc("db-0").equals(had));
    scene.awaitReady("db", 1);
  }

  @Test
  void asksAsWellWhenTheDiskBelowThePvcIsAnother() {
    scene.cluster().apply("db", "spec/units=1");
    scene.awaitReady("db", 1);
    String had = dataPvc("db-0");

    empty("db-0");
    scene.cluster().client().resource(scene.cluster().get(Pod.class, "db-0")).delete();

    awaitCondition(
        "db-0",
        "Ready",
        "the unit's data is missing: the volume of PVC db-0-data had it before, and"
            + " is now empty");
    giveUp("db-0", had);
    scene.awaitReady("db", 1);
    await().atMost(SOON).until(() -> dataPvc("db-0").equals(had + "/2"));
  }

  @Test
  void asksAfterAUnitWasDeletedButNotAfterAScaleIn() {
    scene.cluster().apply("db", "spec/units=2");
    scene.awaitReady("db", 2);
    await().atMost(SOON).until(() -> remembered().size() == 2);
    String had = dataPvc("db-0");

    scene.cluster().apply("db", "spec/units=1");
    scene.awaitReady("db", 1);
    assertThat(remembered()).containsOnlyKeys("db-0");
    pvc("db-1").delete();
    empty("db-1");
    scene.cluster().apply("db", "spec/units=2");
    scene.awaitReady("db", 2);

    empty("db-0");
    pvc("db-0").delete();
    scene.cluster().client().resource(scene.cluster().get(Unit.class, "db-0")).delete();

    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() ->
            scene.condition(Unit.class, "db-0", "Ready").startsWith("the unit's data is missing"));
    giveUp("db-0", had);
    scene.awaitReady("db", 2);
  }

  private Map<String, String> remembered() {
    return scene.cluster().get(UnitSet.class, "db").getStatus().dataClaims();
  }

  private void empty(String unit) {
    scene.runtime().agents().empty(new UnitKey(scene.cluster().namespace(), unit));
  }

  private void giveUp(String unit, String claim) {
    scene
        .cluster()
        .client()
        .resource(scene.cluster().get(Unit.class, unit))
        .edit(live -> {
          live.getMetadata().getAnnotations().put(Names.ANNOTATION_GIVEN_UP, claim);
          return live;
        });
  }

  private void awaitCondition(String unit, String type, String beginning) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(scene.condition(Unit.class, unit, type)).startsWith(beginning));
  }

  private String dataPvc(String unit) {
    return String.valueOf(scene.cluster().get(Unit.class, unit).getStatus().dataClaim());
  }

  private Resource<PersistentVolumeClaim> pvc(String unit) {
    return scene
        .cluster()
        .client()
        .persistentVolumeClaims()
        .inNamespace(scene.cluster().namespace())
        .withName(unit + "-data");
  }

  private static PersistentVolumeClaim held(PersistentVolumeClaim claim, boolean held) {
    return new PersistentVolumeClaimBuilder(claim)
        .editMetadata()
        .withFinalizers(held ? List.of("upm.test/held") : List.of())
        .endMetadata()
        .build();
  }
}
