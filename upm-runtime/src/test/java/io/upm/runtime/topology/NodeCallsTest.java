package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.api.GrpcCallStatus.ProgressStatus;
import io.upm.api.GrpcCallStatus.Result;
import io.upm.api.Owners;
import io.upm.spi.topology.Decision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class NodeCallsTest {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");
  private static final Decision.Call REBUILD =
      new Decision.Call("db-1", "fill", Map.of("donor", "db-0"), "rebuild", "it lacks data");

  private final GenericKubernetesResource owner = owner();

  @Test
  void sameRequestAtTheSameEpochIsTheSameCall() {
    GrpcCall call = calls(3).call(REBUILD, "toy");

    assertThat(call.getMetadata().getName()).isEqualTo("db-1-rebuild-3-0123abcd");
    assertThat(calls(4).call(REBUILD, "toy").getMetadata().getName())
        .isEqualTo("db-1-rebuild-4-0123abcd");
    assertThat(Owners.controls(owner, call)).isTrue();
    assertThat(call.getSpec().stopsEngine()).isTrue();
  }

  @Test
  void whatWasWantedAtAnEarlierEpochAndHasNotBegunIsOutdated() {
    GrpcCall waits = calls(3).call(REBUILD, "toy");
    GrpcCall runs = calls(3).call(REBUILD, "toy");
    runs.setStatus(status(Phase.RUNNING, null, 43, "copies"));
    GrpcCall present = calls(4).call(REBUILD, "toy");

    assertThat(calls(4).outdatedCalls(List.of(waits, runs, present))).containsExactly(waits);
    assertThat(NodeCalls.findEquivalent(List.of(waits, runs), present)).contains(runs);
    assertThat(NodeCalls.findEquivalent(List.of(waits), present)).isEmpty();
  }

  @Test
  void anotherDonorIsNoReasonToFillANodeTwice() {
    GrpcCall waits = calls(3).call(REBUILD, "toy");
    var other =
        new Decision.Call("db-1", "fill", Map.of("donor", "db-2"), "rebuild-2", "it lacks data");

    assertThat(NodeCalls.findEquivalent(List.of(waits), calls(3).call(other, "toy")))
        .contains(waits);
  }

  @Test
  void saysHowFarItIsAndWhatToDoAboutOneThatFailed() {
    GrpcCall call = calls(3).call(REBUILD, "toy");
    assertThat(NodeCalls.waitForUnfinished(List.of(call), NOW).orElseThrow().unblock())
        .isEqualTo("wait: the call is about to start");

    call.setStatus(status(Phase.RUNNING, null, 43, "copies"));
    assertThat(NodeCalls.waitFor(call, NOW).predicate())
        .isEqualTo("fill of db-1 has finished (GrpcCall db-1-rebuild-3-0123abcd)");
    assertThat(NodeCalls.waitFor(call, NOW).unblock()).isEqualTo("wait: 40 % done; copies");

    call.setStatus(status(Phase.FAILED, Result.FAILED, 43, "no room"));
    assertThat(NodeCalls.waitFor(call, NOW).predicate())
        .isEqualTo("you delete GrpcCall db-1-rebuild-3-0123abcd, which failed: no room");
    assertThat(NodeCalls.waitFor(call, NOW).unblock())
        .endsWith("kubectl delete grpccall db-1-rebuild-3-0123abcd");
    assertThat(NodeCalls.waitForUnfinished(List.of(call), NOW)).isEmpty();
  }

  @Test
  void theOldestThatWasDoneGoesOnceThereAreMany() {
    var all = new ArrayList<GrpcCall>();
    for (int i = 0; i <= NodeCalls.HISTORY_LIMIT; i++) {
      GrpcCall call = calls(i).call(REBUILD, "toy");
      call.getMetadata().setCreationTimestamp(NOW.minusSeconds(i).toString());
      call.setStatus(status(Phase.SUCCEEDED, Result.SUCCESS, 100, "filled"));
      all.add(call);
    }
    GrpcCall oldest = all.getLast();
    assertThat(calls(NodeCalls.HISTORY_LIMIT + 1).nextToPrune(all)).contains(oldest);
    assertThat(calls(NodeCalls.HISTORY_LIMIT).nextToPrune(all))
        .as("one is of this epoch")
        .isEmpty();

    oldest.setStatus(status(Phase.FAILED, Result.FAILED, 43, "no room"));

    assertThat(calls(NodeCalls.HISTORY_LIMIT + 1).nextToPrune(all)).isEmpty();
  }

  /** The decision may be based on an observation from before the call ended. */
  @Test
  void oneThatHasJustEndedIsNotCalledNeededAgain() {
    GrpcCall call = calls(3).call(REBUILD, "toy");
    call.setStatus(ended(NOW.minusSeconds(2)));

    assertThat(NodeCalls.waitFor(call, NOW))
        .satisfies(awaited -> {
          assertThat(awaited.predicate())
              .isEqualTo(
                  "the effect of fill of db-1 is visible (GrpcCall db-1-rebuild-3-0123abcd)");
          assertThat(awaited.until()).isEqualTo(NOW.plusSeconds(13));
          assertThat(awaited.unblock()).startsWith("wait: the call has just finished");
        });
    assertThat(NodeCalls.waitFor(call, NOW.plusSeconds(20)).predicate())
        .isEqualTo(
            "you delete GrpcCall db-1-rebuild-3-0123abcd, which succeeded, but its"
                + " effect is gone");
  }

  private static GrpcCallStatus ended(Instant at) {
    GrpcCallStatus status = status(Phase.SUCCEEDED, Result.SUCCESS, 100, "done");
    return new GrpcCallStatus(
        status.observedGeneration(),
        status.phase(),
        status.result(),
        status.message(),
        null,
        at.toString(),
        status.attempt(),
        null,
        null,
        status.progress(),
        Map.of(),
        List.of(),
        null,
        List.of());
  }

  private NodeCalls calls(long epoch) {
    return new NodeCalls(owner, epoch);
  }

  private static GrpcCallStatus status(
      Phase phase, @Nullable Result result, int percent, String message) {
    return new GrpcCallStatus(
        1L,
        phase,
        result,
        message,
        null,
        null,
        1,
        null,
        null,
        new ProgressStatus(43L, 100L, percent, null, null),
        Map.of(),
        List.of(),
        null,
        List.of());
  }

  static GenericKubernetesResource owner() {
    var owner = new GenericKubernetesResource();
    owner.setApiVersion("upm.syntropycloud.io/v1alpha1");
    owner.setKind("ToyReplication");
    owner.setMetadata(
        new ObjectMetaBuilder()
            .withName("db")
            .withNamespace("space")
            .withUid("0123abcd-0000-0000-0000-000000000000")
            .build());
    return owner;
  }
}
