package io.upm.runtime;

import static io.upm.runtime.ControllerScene.QUIET;
import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.api.GrpcCallStatus.Result;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.runtime.testing.SimulatedOperation;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests GrpcCalls against a real API server, with simulated agents. */
@Tag("side-by-side")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GrpcCallsIT {
  private ControllerScene scene;
  private int units;
  private String unit = "";

  @BeforeAll
  void open() throws IOException {
    scene = new ControllerScene();
  }

  /** Each test gets its own unit, so that a call left open doesn't block the next test's calls. */
  @BeforeEach
  void applyUnit() {
    unit = "solo-" + ++units;
    scene.cluster().applyUnit(unit);
  }

  @AfterAll
  void close() {
    if (scene != null) {
      scene.close();
    }
  }

  @Test
  void aCallStartsOnceAndCausesNoWritesAfterItsReport() {
    scene.cluster().secret("keys", "access");
    make("shine", "secretRef: {name: keys}, parameters: {cloth: soft}");

    SimulatedOperation operation = awaitOperation("shine", 1);
    assertThat(operation.order().action()).isEqualTo("polish");
    assertThat(operation.order().parameters()).isEqualTo("{\"cloth\":\"soft\"}");
    assertThat(operation.order().secrets())
        .isEqualTo(Map.of("access", ByteString.copyFromUtf8("a access")));
    GrpcCallStatus running = awaitPhase("shine", Phase.RUNNING);
    assertThat(Objects.requireNonNull(running.progress()).percent()).isEqualTo(10);
    assertThat(running.message()).isEqualTo("polishes");

    operation.succeed("it shines");

    GrpcCallStatus last = awaitPhase("shine", Phase.SUCCEEDED);
    assertThat(last.result()).isEqualTo(Result.SUCCESS);
    assertThat(last.message()).isEqualTo("it shines");
    assertThat(last.values()).isEqualTo(Map.of("shine", "much"));
    assertThat(last.log()).containsExactly("looked");
    assertThat(last.startTime()).isNotNull();
    assertThat(last.completionTime()).isNotNull();
    assertThat(last.plugin()).isEqualTo("1.0.0");
    assertThat(Conditions.isTrue(last.conditions(), "Complete")).isTrue();
    assertThat(call("shine").require().toString()).doesNotContain("a access");
    assertStays("shine");
    scene.restart();
    assertStays("shine");
  }

  @Test
  void oneAfterTheOtherTheOldestFirst() {
    make("first", "");
    SimulatedOperation first = awaitOperation("first", 1);
    make("second", "");

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(message("second"))
                .isEqualTo(
                    "waiting until GrpcCall first has ended: a Unit runs one call at a time"));
    assertThat(operation("second", 1)).isEmpty();

    first.succeed("done");

    awaitOperation("second", 1).succeed("done too");
    awaitPhase("second", Phase.SUCCEEDED);
  }

  @Test
  void aTopologysCallPassesOneThatCannotBegin() {
    make("held", "secretRef: {name: absent}");
    awaitPhase("held", Phase.PENDING);
    make("place", "");
    patch(
        "place",
        "{\"metadata\":{\"labels\":{\"%s\":\"Acme\"}}}".formatted(Names.LABEL_TOPOLOGY_KIND));

    awaitOperation("place", 1).succeed("done");

    awaitPhase("place", Phase.SUCCEEDED);
    scene.cluster().secret("absent", "access");
    awaitOperation("held", 1);
  }

  @Test
  void waitsForItsUnit() {
    make("early", "targetUnit: later");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(message("early")).isEqualTo("waiting until there is a Unit later"));

    scene.cluster().applyUnit("later");

    awaitOperation("early", 1);
  }

  @Test
  void aFailureThatMayPassIsTriedAgain() {
    make("tries", "retries: 1");
    awaitOperation("tries", 1).fail("no cloth", true);

    SimulatedOperation again = awaitOperation("tries", 2);
    again.fail("no cloth at all", true);

    GrpcCallStatus last = awaitPhase("tries", Phase.FAILED);
    assertThat(last.result()).isEqualTo(Result.FAILED);
    assertThat(last.message()).isEqualTo("no cloth at all");
    assertThat(last.attempt()).isEqualTo(2);
    assertThat(Conditions.isTrue(last.conditions(), "Failed")).isTrue();
  }

  @Test
  void isCancelledWhenTheUserWantsThatOrItsTimeIsOver() {
    make("unwanted", "");
    SimulatedOperation unwanted = awaitOperation("unwanted", 1);

    patch("unwanted", "{\"spec\":{\"cancel\":true}}");

    awaitPhase("unwanted", Phase.CANCELLED);
    assertThat(unwanted.cancelled()).isTrue();

    make("late", "deadlineSeconds: 10");
    awaitOperation("late", 1);
    GrpcCallStatus late = awaitPhase("late", Phase.FAILED);
    assertThat(late.message()).isEqualTo("its deadline of 10 s has expired");
  }

  /** The call is deleted and recreated just before its result is written. */
  @Test
  void whatBecameOfOneIsNotSaidOfTheNextOfItsName() {
    for (int time = 0; time < 5; time++) {
      make("again", "");
      awaitOperation("again", 1).fail("it is worn out", false);
      call("again").delete();
    }

    make("again", "");
    awaitOperation("again", 1).succeed("it shines");
    assertThat(awaitPhase("again", Phase.SUCCEEDED).message()).isEqualTo("it shines");
  }

  @Test
  void isDeletedWhenItsTimeIsOver() {
    make("brief", "ttlSecondsAfterFinished: 1");
    awaitOperation("brief", 1).succeed("done");

    await().atMost(SOON).until(() -> call("brief").get() == null);
  }

  @Test
  void whatIsBadFailsWithOneMessageAndWhatHasBegunCannotBecomeAnother() {
    make("bad", "action: sing");
    assertThat(awaitPhase("bad", Phase.FAILED).message())
        .isEqualTo("spec.action: \"sing\" is not allowed: one of copy, inspect, polish, shred");

    make("foreign", "type: other");
    assertThat(awaitPhase("foreign", Phase.FAILED).message())
        .isEqualTo(
            "spec.type: \"other\" is not allowed: \"acme\", the type of Unit %s".formatted(unit));

    assertThatThrownBy(() -> patch("bad", "{\"spec\":{\"action\":\"polish\"}}"))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("can't be changed: create another GrpcCall");
  }

  /**
   * The agent may have lost its volume. The progress is unknown, so the call isn't started again.
   */
  @Test
  void oneThatNobodyKnowsAnyMoreHasFailed() {
    make("lost", "");
    awaitOperation("lost", 1);
    awaitPhase("lost", Phase.RUNNING);

    scene.restart();

    assertThat(awaitPhase("lost", Phase.FAILED).message()).contains("its progress is unknown");
    assertThat(operation("lost", 1)).isEmpty();
  }

  private void make(String name, String more) {
    scene
        .cluster()
        .client()
        .resource(
            """
            apiVersion: upm.syntropycloud.io/v1alpha1
            kind: GrpcCall
            metadata: {name: %s, namespace: %s}
            spec: {%s}
            """
                .formatted(name, scene.cluster().namespace(), withDefaults(more)))
        .create();
  }

  private String withDefaults(String more) {
    return (more.contains("targetUnit:") ? "" : "targetUnit: %s, ".formatted(unit))
        + (more.contains("type:") ? "" : "type: acme, ")
        + (more.contains("action:") ? "" : "action: polish, ")
        + more;
  }

  private Resource<GrpcCall> call(String name) {
    return scene
        .cluster()
        .client()
        .resources(GrpcCall.class)
        .inNamespace(scene.cluster().namespace())
        .withName(name);
  }

  private @Nullable GrpcCallStatus status(String name) {
    return call(name).require().getStatus();
  }

  private @Nullable String message(String name) {
    GrpcCallStatus status = status(name);
    return status == null ? null : status.message();
  }

  private Optional<SimulatedOperation> operation(String call, int attempt) {
    return scene
        .runtime()
        .agents()
        .operation(call(call).require().getMetadata().getUid() + "-" + attempt);
  }

  private SimulatedOperation awaitOperation(String call, int attempt) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(operation(call, attempt)).as(() -> situation(call)).isPresent());
    return operation(call, attempt).orElseThrow();
  }

  private GrpcCallStatus awaitPhase(String name, Phase phase) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(status(name))
                .as(() -> situation(name))
                .isNotNull()
                .extracting(GrpcCallStatus::phase)
                .isEqualTo(phase));
    return Objects.requireNonNull(status(name));
  }

  /** Describes the call and its unit, so that a failure can be diagnosed from its message alone. */
  private String situation(String call) {
    Unit target = scene.cluster().get(Unit.class, call(call).require().getSpec().targetUnit());
    return "%s of %s".formatted(status(call), target.getStatus());
  }

  private void assertStays(String name) {
    String before = call(name).require().getMetadata().getResourceVersion();
    await()
        .during(QUIET)
        .atMost(SOON)
        .until(() -> call(name).require().getMetadata().getResourceVersion().equals(before));
  }

  private void patch(String name, String patch) {
    call(name).patch(new PatchContext.Builder().withPatchType(PatchType.JSON_MERGE).build(), patch);
  }
}
