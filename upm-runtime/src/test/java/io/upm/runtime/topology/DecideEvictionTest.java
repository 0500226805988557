package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.api.TestManifests;
import io.upm.runtime.topology.DecideEviction.Verdict;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecideEvictionTest {
  private static final Instant NOW = Instant.parse("2026-12-24T10:31:10Z");
  private static final Instant DEADLINE = NOW.plus(DecideEviction.MAX_DELAY);

  private static final String OBJECT =
      """
      kind: Pair
      metadata: {name: db, namespace: demo}
      spec:
        source: {name: db-0, host: a}
        replica: [{name: db-1, host: b}, {name: db-2, host: c}]
      status:
        source: db-0
        epoch: 4
        topology: {db-0: {ready: true}, db-1: {ready: true}, db-2: {ready: true}}
      """;

  private static final String UNDER_WAY =
      """
      status/intent={kind: switchover, target: db-1, epoch: 5, began: '2026-12-24T10:31:00Z',
      deadline: '2026-12-24T10:31:20Z'}
      """;

  private UnitPod pod = evicted("db-0", Optional.empty());
  private final List<UnitPod> others = new ArrayList<>(List.of(unit("db-1"), unit("db-2")));
  private boolean refused;

  @Test
  void hasAnotherUnitTakeTheWritesBefore() {
    Verdict.Delay putOff = putOff();

    assertThat(putOff.deadline()).isEqualTo(DEADLINE);
    assertThat(putOff.message())
        .isEqualTo(
            "Pair db: db-0 is the primary; switching over to db-1 first. The eviction"
                + " is allowed from 2026-12-24T10:32:10Z at the latest");
    assertThat(preferred(putOff)).contains("db-1");
  }

  @Test
  void asksForItOnce() {
    pod = evicted("db-0", Optional.of(DEADLINE.minusSeconds(5)));

    Verdict.Delay putOff =
        putOff(
            "spec/source/name=db-2", "spec/replica=[{name: db-0, host: a}, {name: db-1, host: b}]");

    assertThat(putOff.spec()).isEmpty();
    assertThat(putOff.message()).contains("switching over to db-2 first");
    assertThat(putOff.deadline()).isEqualTo(DEADLINE.minusSeconds(5));
  }

  @Test
  void letsAnyOtherUnitGo() {
    assertThat(DecideEviction.mayDelay(object(), "db-1")).isFalse();
    assertThat(DecideEviction.mayDelay(object(), "db-0")).isTrue();
    assertThat(DecideEviction.mayDelay(object("status/source="), "db-0")).isFalse();
  }

  @Test
  void keepsEverybodyWhileWritesChangeHands() {
    pod = evicted("db-1", Optional.empty());

    assertThat(DecideEviction.mayDelay(object(UNDER_WAY), "db-1")).isTrue();
    assertThat(putOff(UNDER_WAY).message()).contains("db-1 is about to become the primary");
    assertThat(putOff(UNDER_WAY).spec()).isEmpty();
  }

  @Test
  void prefersAUnitWhoseNodeStays() {
    others.set(0, unit("db-1", true, false, Optional.empty()));

    assertThat(preferred(putOff())).contains("db-2");
    others.set(1, unit("db-2", true, false, Optional.empty()));
    assertThat(preferred(putOff())).as("better than nobody").contains("db-1");
  }

  @Test
  void handsOverToNobodyWhoIsToBeEvictedItself() {
    others.set(0, unit("db-1", true, true, Optional.of(NOW.plusSeconds(1))));
    assertThat(preferred(putOff())).contains("db-2");

    others.set(1, unit("db-2", true, true, Optional.of(NOW.plusSeconds(1))));

    assertThat(putOff().spec()).isEmpty();
    assertThat(putOff().message()).contains("no other unit can take over yet");
  }

  @Test
  void waitsForOneThatHasEverything() {
    Verdict.Delay putOff =
        putOff("status/topology/db-1/ready=false", "status/topology/db-2/ready=false");

    assertThat(putOff.spec()).isEmpty();
    assertThat(putOff.message()).contains("no other unit can take over yet");
  }

  @Test
  void saysThatNobodyTakesOverInAPausedTopology() {
    Verdict.Delay putOff = putOff("metadata/annotations={compose-operator/skip-reconcile: 'true'}");

    assertThat(putOff.spec()).isEmpty();
    assertThat(putOff.message()).contains("and the annotation compose-operator/skip");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "status/topology/db-1/ready=false", UNDER_WAY})
  void isNeverInTheWayForLong(String change) {
    String[] changes = change.isEmpty() ? new String[0] : new String[] {change};
    pod = evicted("db-0", Optional.of(NOW.plusSeconds(1)));
    assertThat(decide(changes)).isInstanceOf(Verdict.Delay.class);

    for (Duration ago : List.of(Duration.ZERO, DecideEviction.COOLDOWN.minusSeconds(1))) {
      pod = evicted("db-0", Optional.of(NOW.minus(ago)));
      assertThat(decide(changes)).isInstanceOf(Verdict.Allow.class);
    }
    pod = evicted("db-0", Optional.of(NOW.minus(DecideEviction.COOLDOWN)));

    assertThat(putOff(changes).deadline()).as("another drain").isEqualTo(DEADLINE);
  }

  @Test
  void leavesToTheBudgetWhatThatRefuses() {
    refused = true;

    assertThat(decide()).isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void movesNothingForANodeThatStays() {
    pod = unit("db-0");

    assertThat(decide()).isInstanceOf(Verdict.Allow.class);
    assertThat(decide(UNDER_WAY)).isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void letsAUnitGoThatServesNobody() {
    pod = unit("db-0", false, false, Optional.empty());

    assertThat(decide()).isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void letsTheOnlyUnitGo() {
    others.clear();
    assertThat(decide()).isInstanceOf(Verdict.Allow.class);

    others.add(unit("db-1", false, true, Optional.empty()));
    assertThat(decide()).as("nobody else serves").isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void letsUnitsGoWhoseKindKnowsNoSwitchover() {
    assertThat(decide("spec/source=")).isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void putsOffAUnitThatIsNeededWhateverItsRoleUntilTheDeadline() {
    String needed = "status/topology/db-2={ready: true, needed: it has the last copy}";
    pod = evicted("db-2", Optional.empty());

    assertThat(DecideEviction.mayDelay(object(), "db-2")).isFalse();
    assertThat(DecideEviction.mayDelay(object(needed), "db-2")).isTrue();
    assertThat(putOff(needed, "spec/source=").message())
        .contains("db-2 is needed: it has the last copy");
    pod = unit("db-2", false, false, Optional.empty());
    assertThat(decide(needed)).as("though it isn't ready").isInstanceOf(Verdict.Delay.class);
    pod = evicted("db-2", Optional.of(NOW));
    assertThat(decide(needed)).isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void delaysAReadyUnitWhileTheTopologyCannotBeObserved() {
    String spare = "status/topology/db-2={ready: true, needed: ''}";
    String failed = "status/conditions=" + conditionsAfterFailedObservation();
    pod = evicted("db-2", Optional.empty());

    assertThat(DecideEviction.mayDelay(object(spare, failed), "db-2")).isTrue();
    assertThat(putOff(spare, failed, "spec/source=").message())
        .contains("db-2 may be needed", "can't be observed");
    assertThat(DecideEviction.mayDelay(object(failed), "db-2")).as("it has no guard").isFalse();
    pod = unit("db-2", false, false, Optional.empty());
    assertThat(decide(spare, failed)).as("it is broken").isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void trustsTheObservationOfATopologyWhoseStepFailed() {
    TopologyResource object =
        object(
            "status/topology/db-2={ready: true, needed: ''}",
            "status/conditions=[{type: TopologyReady, status: 'False', reason: SyncTopologyFailed},"
                + " {type: ResourceReady, status: 'True'}]");

    assertThat(DecideEviction.mayDelay(object, "db-2")).isFalse();
  }

  private static String conditionsAfterFailedObservation() {
    var failure = new TopologyFailure(TopologyFailure.Kind.FAULT, "a bug", Optional.empty());
    TopologyResource before = object("status/conditions=[{type: ResourceReady, status: 'True'}]");
    TopologyStatus status = TopologyConditions.unobserved(before, Memory.EMPTY, failure);
    return StatusDocument.render(status, before.status(), NOW).path("conditions").toString();
  }

  private static Optional<String> preferred(Verdict.Delay putOff) {
    return new PrimaryPreference(putOff.spec().orElseThrow(), 0).preferredNode();
  }

  private Verdict.Delay putOff(String... changes) {
    return (Verdict.Delay) decide(changes);
  }

  private Verdict decide(String... changes) {
    return DecideEviction.decide(
        new DecideEviction.View(object(changes), pod, others, refused, NOW));
  }

  private static TopologyResource object(String... changes) {
    return new TopologyResource(
        TestManifests.SERIALIZATION.convertValue(
            TestManifests.tree(OBJECT, changes), GenericKubernetesResource.class));
  }

  private static UnitPod evicted(String name, Optional<Instant> deadline) {
    return unit(name, true, false, deadline);
  }

  private static UnitPod unit(String name) {
    return unit(name, true, true, Optional.empty());
  }

  private static UnitPod unit(
      String name, boolean ready, boolean staying, Optional<Instant> deadline) {
    return new UnitPod(name, ready, staying, deadline);
  }

  @Test
  void refusesToEvictAPrimaryWithUnreplicatedDataAlsoAfterTheDeadline() {
    String data = "status/topology/db-0/unreplicated=Rows would be lost.";
    pod = evicted("db-0", Optional.of(NOW.minusSeconds(1)));

    assertThat(decide(data))
        .isEqualTo(
            new Verdict.Refuse("db-0 is the primary, and is not evicted. Rows would be lost."));

    others.clear();
    assertThat(decide(data)).as("no failover can lose them").isEqualTo(new Verdict.Allow());
  }
}
