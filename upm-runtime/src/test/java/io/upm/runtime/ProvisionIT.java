package io.upm.runtime;

import static io.upm.runtime.ControllerScene.QUIET;
import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Conditions;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.ProvisionStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.testing.SimulatedOperation;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests Databases and DatabaseUsers against a real API server, with simulated agents. */
@Tag("side-by-side")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProvisionIT {
  private static final String SET = "orders";

  private ControllerScene scene;

  @BeforeAll
  void open() throws IOException {
    scene = new ControllerScene();
    scene.cluster().apply(SET, "spec/units=1");
    scene.cluster().secret("keys", "app");
    scene.awaitReady(SET, 1);
  }

  /** Nothing would finish their later calls, which would block the calls of other tests. */
  @AfterEach
  void deleteDeclarations() {
    for (var kind : List.of(Database.class, DatabaseUser.class)) {
      scene.cluster().client().resources(kind).inNamespace(scene.cluster().namespace()).delete();
    }
  }

  @AfterAll
  void close() {
    if (scene != null) {
      scene.close();
    }
  }

  @Test
  void aUserIsGivenOnceFollowsItsSecretAndStaysWhenItsObjectGoes() {
    makeUser("app", "host: 10.%, grants: [{database: shelf, privileges: [READ]}]");
    SimulatedOperation invited = awaitOperation(awaitCall(DatabaseUser.class, "app", ""));
    assertThat(invited.order().action()).isEqualTo("invite");
    assertThat(invited.order().secrets()).containsKey("app");
    invited.succeed("it is invited", Map.of("account", "app@10.%"));

    ProvisionStatus status = awaitReason(DatabaseUser.class, "app", "Applied");
    assertThat(Conditions.isTrue(status.conditions(), "Ready")).isTrue();
    assertThat(status.name()).isEqualTo("app");
    assertThat(Objects.requireNonNull(status.applied()).unit()).isEqualTo("orders-0");
    assertThat(status.applied().values()).isEqualTo(Map.of("account", "app@10.%"));
    awaitNoCall(DatabaseUser.class, "app");
    scene.runtime().nudgeAll();
    assertStays(DatabaseUser.class, "app");

    changeSecret();
    // A restarted runtime has no cached Secret, but detects changes made while it was down.
    scene.restart();
    GrpcCall again = awaitCall(DatabaseUser.class, "app", "");
    awaitOperation(again).succeed("it has another one", Map.of("formerPasswordKept", "true"));
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(status(DatabaseUser.class, "app"))
                .isNotNull()
                .extracting(ProvisionStatus::formerPasswordUntil)
                .isNotNull());
    awaitNoCall(DatabaseUser.class, "app");
    assertStays(DatabaseUser.class, "app");

    object(DatabaseUser.class, "app").delete();

    awaitGone(DatabaseUser.class, "app");
    assertThat(calls(DatabaseUser.class, "app")).as("it is retained").isEmpty();
  }

  @Test
  void aRotationRecordsTheNewVersionOfItsSecret() {
    makeUser("rotated", "");
    awaitOperation(awaitCall(DatabaseUser.class, "rotated", ""))
        .succeed("It is invited.", Map.of());
    var before =
        Objects.requireNonNull(awaitReason(DatabaseUser.class, "rotated", "Applied").applied());
    awaitNoCall(DatabaseUser.class, "rotated");

    changeSecret();
    patch(
        DatabaseUser.class,
        "rotated",
        "{\"metadata\":{\"annotations\":{\"upm.io/rotate-password\":\"now\"}}}");
    awaitOperation(awaitCall(DatabaseUser.class, "rotated", ""))
        .succeed("It has changed.", Map.of());
    awaitNoCall(DatabaseUser.class, "rotated");

    var after =
        Objects.requireNonNull(awaitReason(DatabaseUser.class, "rotated", "Applied").applied());
    assertThat(after.secretVersion()).isNotEqualTo(before.secretVersion());
  }

  @Test
  void whatIsToBeDroppedIsDroppedBeforeItsObjectGoes() {
    makeDatabase("shelf", "deletionPolicy: Delete, options: {order: big}");
    awaitOperation(awaitCall(Database.class, "shelf", "")).succeed("it is there", Map.of());
    awaitReason(Database.class, "shelf", "Applied");
    awaitNoCall(Database.class, "shelf");

    object(Database.class, "shelf").delete();
    GrpcCall drop = awaitCall(Database.class, "shelf", "-drop");
    assertThat(drop.getSpec().action()).isEqualTo("unshelve");
    assertThat(drop.getSpec().parameterTree().toString()).isEqualTo("{\"name\":\"shelf\"}");
    SimulatedOperation operation = awaitOperation(drop);
    assertThat(object(Database.class, "shelf").get()).as("it waits for that").isNotNull();
    operation.succeed("it is gone", Map.of());

    awaitGone(Database.class, "shelf");
  }

  @Test
  void aRenamedObjectTakesOverInEitherOrder() {
    scene.cluster().apply("renamed", "spec/units=1");
    scene.awaitReady("renamed", 1);
    String spec = "name: pay, deletionPolicy: Delete";
    make("Database", "pay-1", "renamed", spec);
    applyDatabase("pay-1");

    make("Database", "pay-2", "renamed", spec);
    awaitReason(Database.class, "pay-2", "Invalid");
    object(Database.class, "pay-1").delete();
    applyDatabase("pay-2");

    object(Database.class, "pay-2").delete();
    make("Database", "pay-3", "renamed", spec);
    applyDatabase("pay-3");

    for (String old : List.of("pay-1", "pay-2")) {
      awaitGone(Database.class, old);
      assertThat(calls(Database.class, old))
          .noneMatch(call -> call.getSpec().action().equals("unshelve"));
    }
  }

  @Test
  void isAppliedAgainToARecreatedSet() {
    scene.cluster().apply("twice", "spec/units=1");
    scene.awaitReady("twice", 1);
    make("Database", "again", "twice", "name: again");
    applyDatabase("again");

    scene.cluster().remove(UnitSet.class, "twice");
    await()
        .atMost(SOON)
        .until(() ->
            scene.cluster().all(Unit.class).stream()
                .noneMatch(unit -> unit.getMetadata().getName().equals("twice-0")));
    awaitReason(Database.class, "again", "Waiting");
    scene.cluster().apply("twice", "spec/units=1");

    applyDatabase("again");
  }

  /** For example, a Kafka topic with three replicas fails until the third broker is up. */
  @Test
  void aFailureThatOutlastsACallsAttemptsIsRetriedSoon() {
    scene.cluster().apply("starting", "spec/units=1");
    scene.awaitReady("starting", 1);
    make("Database", "topic", "starting", "name: topic");
    GrpcCall first = awaitCall(Database.class, "topic", "");
    for (int attempt = 1; attempt <= 4; attempt++) {
      awaitOperation(first, attempt).fail("only two brokers are registered", true);
    }
    awaitReason(Database.class, "topic", "Failed");

    String firstUid = first.getMetadata().getUid();
    await()
        .alias("a new call")
        .atMost(SOON)
        .until(() ->
            calls(Database.class, "topic").stream()
                .anyMatch(call -> !call.getMetadata().getUid().equals(firstUid)));

    applyDatabase("topic");
  }

  private void applyDatabase(String name) {
    awaitOperation(awaitCall(Database.class, name, "")).succeed("it is there", Map.of());
    awaitReason(Database.class, name, "Applied");
    awaitNoCall(Database.class, name);
  }

  @Test
  void whatCannotBeIsReportedInOneMessage() {
    makeDatabase("first", "name: page");
    awaitOperation(awaitCall(Database.class, "first", "")).succeed("it is there", Map.of());
    awaitReason(Database.class, "first", "Applied");
    makeDatabase("second", "name: page");

    awaitReason(Database.class, "second", "Invalid");
    assertThat(message(Database.class, "second"))
        .isEqualTo("spec.name: \"page\" is not allowed: Database first already declares it");
    makeUser("guest", "", SET, "none");
    makeUser("guest-from-anywhere", "name: guest, host: '%'", SET, "none");
    awaitReason(DatabaseUser.class, "guest-from-anywhere", "Invalid");
    assertThat(message(DatabaseUser.class, "guest-from-anywhere"))
        .endsWith("DatabaseUser guest already declares it");
    assertThatThrownBy(() -> patch(Database.class, "first", "{\"spec\":{\"name\":\"other\"}}"))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("can't be changed: create another Database");
    assertThatThrownBy(() -> patch(Database.class, "first", "{\"spec\":{\"name\":null}}"))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("can't be changed: create another Database");
  }

  @Test
  void whatIsLackingIsSaidAndHoldsNobody() {
    makeUser("early", "deletionPolicy: Delete", "nobody", "keys");
    makeUser("locked", "", SET, "nothing");

    awaitReason(DatabaseUser.class, "early", "Waiting");
    assertThat(message(DatabaseUser.class, "early"))
        .isEqualTo("waiting until UnitSet nobody has a Unit");
    awaitReason(DatabaseUser.class, "locked", "Waiting");
    assertThat(message(DatabaseUser.class, "locked"))
        .isEqualTo("waiting until there is a Secret nothing with a value for the key app");
    assertStays(DatabaseUser.class, "locked");
    object(DatabaseUser.class, "early").delete();
    awaitGone(DatabaseUser.class, "early");

    scene.cluster().secret("nothing", "app");
    awaitOperation(awaitCall(DatabaseUser.class, "locked", "")).fail("it is full", false);

    awaitReason(DatabaseUser.class, "locked", "Failed");
    assertThat(message(DatabaseUser.class, "locked")).isEqualTo("it is full");
  }

  @Test
  void nothingIsHeldWhenTheUnitSetIsGone() {
    scene.cluster().apply("brief", "spec/units=1");
    scene.awaitReady("brief", 1);
    makeUser("left", "deletionPolicy: Delete", "brief", "keys");
    awaitOperation(awaitCall(DatabaseUser.class, "left", "")).succeed("it is invited", Map.of());
    awaitReason(DatabaseUser.class, "left", "Applied");

    scene.cluster().remove(UnitSet.class, "brief");
    object(DatabaseUser.class, "left").delete();

    awaitGone(DatabaseUser.class, "left");
  }

  @Test
  void whereEachUnitHasUsersOfItsOwnAUserIsGivenToAllAndDroppedFromAll() {
    scene.runtime().engine().usersEverywhere(true);
    try {
      givesAUserToAllAndDropsItFromAll();
    } finally {
      scene.runtime().engine().usersEverywhere(false);
    }
  }

  private void givesAUserToAllAndDropsItFromAll() {
    scene.cluster().apply("many", "spec/units=2");
    scene.awaitReady("many", 2);
    makeUser("known", "deletionPolicy: Delete, options: {rules: all}", "many", "keys");
    succeedAt("many-0");
    succeedAt("many-1");
    awaitReason(DatabaseUser.class, "known", "Applied");
    awaitNoCall(DatabaseUser.class, "known");
    assertStays(DatabaseUser.class, "known");

    scene.cluster().apply("many", "spec/units=3");
    succeedAt("many-2");
    // The new Pod may have a different volume.
    scene.cluster().remove(Pod.class, "many-0");
    succeedAt("many-0");
    awaitNoCall(DatabaseUser.class, "known");

    object(DatabaseUser.class, "known").delete();
    for (int unit = 0; unit < 3; unit++) {
      assertThat(object(DatabaseUser.class, "known").get()).isNotNull();
      succeedAt("many-" + unit);
    }
    awaitGone(DatabaseUser.class, "known");
  }

  /** Lets the call for the user "known" succeed on the given unit. */
  private void succeedAt(String unit) {
    GrpcCall due =
        await()
            .alias("call to " + unit)
            .atMost(SOON)
            .until(
                () ->
                    calls(DatabaseUser.class, "known").stream()
                        .filter(call -> unit.equals(call.getSpec().targetUnit()))
                        .filter(call -> call.getStatus() == null || !call.getStatus().ended())
                        .findFirst(),
                Optional::isPresent)
            .orElseThrow();
    awaitOperation(due).succeed("it is invited", Map.of());
  }

  private void makeDatabase(String name, String more) {
    make("Database", name, SET, more);
  }

  private void makeUser(String name, String more) {
    makeUser(name, more, SET, "keys");
  }

  private void makeUser(String name, String more, String set, String secret) {
    make(
        "DatabaseUser",
        name,
        set,
        "secretRef: {name: %s, key: app}%s".formatted(secret, more.isEmpty() ? "" : ", " + more));
  }

  private void make(String kind, String name, String set, String more) {
    scene
        .cluster()
        .client()
        .resource(
            """
            apiVersion: upm.syntropycloud.io/v1alpha1
            kind: %s
            metadata: {name: %s, namespace: %s}
            spec: {unitSet: %s, %s}
            """
                .formatted(kind, name, scene.cluster().namespace(), set, more))
        .create();
  }

  private void changeSecret() {
    scene
        .cluster()
        .client()
        .secrets()
        .inNamespace(scene.cluster().namespace())
        .withName("keys")
        .patch(
            new PatchContext.Builder().withPatchType(PatchType.JSON_MERGE).build(),
            "{\"stringData\":{\"app\":\"%s\"}}".formatted(UUID.randomUUID()));
  }

  private <T extends CustomResource<?, ProvisionStatus>> Resource<T> object(
      Class<T> kind, String name) {
    return scene
        .cluster()
        .client()
        .resources(kind)
        .inNamespace(scene.cluster().namespace())
        .withName(name);
  }

  private @Nullable ProvisionStatus status(
      Class<? extends CustomResource<?, ProvisionStatus>> kind, String name) {
    return object(kind, name).require().getStatus();
  }

  private String message(Class<? extends CustomResource<?, ProvisionStatus>> kind, String name) {
    return Conditions.find(Objects.requireNonNull(status(kind, name)).conditions(), "Ready")
        .orElseThrow()
        .getMessage();
  }

  private List<GrpcCall> calls(
      Class<? extends CustomResource<?, ProvisionStatus>> kind, String name) {
    String label = kind == Database.class ? "upm.io/database" : "upm.io/database-user";
    return scene
        .cluster()
        .client()
        .resources(GrpcCall.class)
        .inNamespace(scene.cluster().namespace())
        .withLabel(label, name)
        .list()
        .getItems();
  }

  private GrpcCall awaitCall(
      Class<? extends CustomResource<?, ProvisionStatus>> kind, String name, String end) {
    return await()
        .atMost(SOON)
        .until(
            () ->
                calls(kind, name).stream()
                    .filter(call -> call.getMetadata().getName().endsWith(end))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private void awaitNoCall(Class<? extends CustomResource<?, ProvisionStatus>> kind, String name) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(calls(kind, name)).as("those that are over").isEmpty());
  }

  private SimulatedOperation awaitOperation(GrpcCall call) {
    return awaitOperation(call, 1);
  }

  private SimulatedOperation awaitOperation(GrpcCall call, int attempt) {
    String id = call.getMetadata().getUid() + "-" + attempt;
    return await()
        .atMost(SOON)
        .until(() -> scene.runtime().agents().operation(id), Optional::isPresent)
        .orElseThrow();
  }

  private ProvisionStatus awaitReason(
      Class<? extends CustomResource<?, ProvisionStatus>> kind, String name, String reason) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(status(kind, name))
                .isNotNull()
                .extracting(ProvisionStatus::conditions)
                .satisfies(conditions ->
                    assertThat(conditions).extracting("reason").containsExactly(reason)));
    return Objects.requireNonNull(status(kind, name));
  }

  private void awaitGone(Class<? extends CustomResource<?, ProvisionStatus>> kind, String name) {
    await().atMost(SOON).until(() -> object(kind, name).get() == null);
  }

  /**
   * Waits until the object is stable and has no calls. A finished call may cause one more write.
   */
  private void assertStays(Class<? extends CustomResource<?, ProvisionStatus>> kind, String name) {
    var seen = new AtomicReference<>("");
    await()
        .during(QUIET)
        .atMost(SOON)
        .until(() -> {
          String now = object(kind, name).require().getMetadata().getResourceVersion();
          return now.equals(seen.getAndSet(now)) && calls(kind, name).isEmpty();
        });
  }

  private void patch(
      Class<? extends CustomResource<?, ProvisionStatus>> kind, String name, String patch) {
    object(kind, name)
        .patch(new PatchContext.Builder().withPatchType(PatchType.JSON_MERGE).build(), patch);
  }
}
