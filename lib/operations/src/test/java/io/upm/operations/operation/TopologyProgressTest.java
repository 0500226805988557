package io.upm.operations.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When promote, switchover and fence are done, and which unit a rebuild copies. */
class TopologyProgressTest {
  /** The source serves writes, but is not ready because it misses a replica. */
  private static final String DEGRADED =
      """
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: ToyReplication
      metadata: {name: db, namespace: shop, generation: 2}
      status:
        observedGeneration: 2
        ready: false
        message: every server is well
        source: db-1
        topology:
          db-0: {ready: false, status: Unknown}
          db-1: {ready: false, status: Failed, problem: it misses a replica}
          db-2: {ready: false, status: Healthy}
        waitingFor: {predicate: db-0 can be reached}
      """;

  private static final String STALE =
      DEGRADED.replace("observedGeneration: 2", "observedGeneration: 1");

  @Test
  void aPromotionIsDoneWhenTheNewSourceGetsTheWrites() {
    var look = progress(DEGRADED, "db-1").ofPrimaryChange("db-1");

    assertThat(look.done()).isTrue();
    assertThat(look.message()).isEqualTo("db-1 is the primary, but it misses a replica");
  }

  @Test
  void aSourceThatIsOnlyNamedDoesNotServeWrites() {
    String unreachable = DEGRADED.replace("Failed", "Unknown");
    String underWay = DEGRADED + "  intent: {kind: promote}\n";

    assertThat(progress(DEGRADED, "db-0").servesWrites("db-1")).isFalse();
    assertThat(progress(unreachable, "db-1").servesWrites("db-1")).isFalse();
    assertThat(progress(underWay, "db-1").servesWrites("db-1")).isFalse();
    assertThat(progress(STALE, "db-1").servesWrites("db-1")).isFalse();
  }

  @Test
  void progressNamesWhatIsAwaitedAndNotTheStateBeforeTheRequest() {
    String ready = DEGRADED.replace("\n  ready: false", "\n  ready: true");

    assertThat(progress(DEGRADED, "db-1").ofPrimaryChange("db-2").message())
        .isEqualTo("until db-0 can be reached");
    assertThat(progress(STALE, "db-1").ofPrimaryChange("db-2").message())
        .isEqualTo("until db-2 is the primary");
    assertThat(progress(ready, "db-1").ofPrimaryChange("db-2").message())
        .isEqualTo("until db-2 is the primary");
  }

  @Test
  void aSwitchoverEndsWhenAFailoverHasReplacedItsRequest() {
    String preferring = DEGRADED + "  epoch: 5\nspec: {source: {name: %s}}\n";
    TopologyProgress replaced = progress(preferring.formatted("db-1"), "db-1");

    assertThatThrownBy(() -> replaced.requireNotSuperseded("db-2", 3))
        .hasMessageContainingAll("made db-1 the primary", "upm switchover db --to db-2 -n shop");
    assertThatCode(() -> replaced.requireNotSuperseded("db-2", 5)).doesNotThrowAnyException();
    assertThatCode(
            () -> progress(preferring.formatted("db-2"), "db-1").requireNotSuperseded("db-2", 3))
        .doesNotThrowAnyException();
  }

  @Test
  void aSwitchoverIsPendingWhileTheSpecPrefersAnotherNodeAndTheTopologyIsNotReady() {
    String pending = DEGRADED + "spec: {primary: {name: db-2}}\n";

    assertThat(progress(pending, "db-1").hasPendingSwitchoverAwayFrom("db-1")).isTrue();
    assertThat(progress(pending, "db-1").hasPendingSwitchoverAwayFrom("db-2")).isFalse();
    assertThat(
            progress(pending.replace("\n  ready: false", "\n  ready: true"), "db-1")
                .hasPendingSwitchoverAwayFrom("db-1"))
        .isFalse();
  }

  @Test
  void fencingIsDoneWhenTheUnitGetsNoClientsOrIsUnreachable() {
    var reading =
        new TopologyProgress(topology(DEGRADED), List.of("db-1"), List.of("db-0", "db-2"));

    assertThat(reading.ofFence("db-2").done()).isFalse();
    assertThat(reading.ofFence("db-0").done()).isTrue();
    assertThat(progress(STALE, "db-1").ofFence("db-2").done()).isFalse();
    assertThat(progress(DEGRADED, "db-1").ofFence("db-2").done()).isTrue();
  }

  @Test
  void aRebuildFallsBackOnTheSourceOnlyIfItServesWrites() {
    var call = Rebuild.cloneCall(progress(DEGRADED, "db-1"), "toy", "db-2", "");
    var withoutWriter = new TopologyProgress(topology(DEGRADED), List.of(), List.of());

    assertThat(call.getSpec().parameterTree().path("donor").asText()).isEqualTo("db-1");
    assertThatThrownBy(() -> Rebuild.cloneCall(withoutWriter, "toy", "db-2", ""))
        .hasMessageContaining("--from");
  }

  private static TopologyProgress progress(String yaml, String writer) {
    return new TopologyProgress(topology(yaml), List.of(writer), List.of());
  }

  private static GenericKubernetesResource topology(String yaml) {
    return Serialization.unmarshal(yaml, GenericKubernetesResource.class);
  }

  @Test
  void aSuccessorThatIsStillReadOnlyDoesNotServeWrites() {
    assertThat(
            progress(DEGRADED.replace("status: Failed", "status: Failed, readonly: true"), "db-1")
                .servesWrites("db-1"))
        .isFalse();
  }
}
