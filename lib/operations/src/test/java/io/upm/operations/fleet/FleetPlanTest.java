package io.upm.operations.fleet;

import static io.upm.operations.HaltedSets.annotated;
import static io.upm.operations.HaltedSets.halted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.api.Names;
import io.upm.api.TestManifests;
import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.operations.HaltedSets;
import io.upm.operations.Snapshot;
import io.upm.operations.Snapshots;
import io.upm.operations.planner.KnownEngine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetPlanTest {
  private static final KnownEngine ENGINE =
      KnownEngine.of(
          TestManifests.tree(
              """
              spec:
                type: engine
                series:
                - {name: '8.0', since: '8.0', until: '8.1'}
                - {name: '8.4', since: '8.4', until: '8.5'}
                - {name: fork-8, since: '8.0', until: '9.0'}
                editions: [{name: fork, series: [fork-8]}]
                traits: {}
              """));
  private static final FleetUpgrade UPGRADE = upgrade(Optional.empty());
  private static final String PATCHED = "spec: {version: 8.0.40}";
  private static final String UNREADY =
      "status: {conditions: [{type: Ready, status: 'False', message: 1 of 2}]}";
  private static final String ARGO = "metadata: {managedFields: [{manager: argocd-controller}]}";
  private static final String STANDBY_OF_A = "spec: {standbyOf: {source: 's3://b/p/shop/a'}}";
  private static final String PROXY_OF_A =
      "{metadata: {ownerReferences: [{kind: UnitSet, name: a, controller: true}]}, spec: {type: pool}}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "spec: {version: 8.4.2}                    | not in its release series",
        "spec: {version: 8.0.1+fork}               | not in its release series",
        "spec: {version: 8.0.41}                   | later version",
        "spec: {type: unknown}                     | release series is unknown",
        "spec: {image: 'own:8.0.33'}               | fixed image",
        "spec: {pause: true}                       | paused",
        "spec: {hibernate: true}                   | hibernated",
        "status: {state: Stopped}                  | stopped",
        "spec: {updateStrategy: {type: OnDelete}}  | updateStrategy",
        "metadata: {generation: 3}                 | has not observed",
        "metadata: {labels: {upm.io/trial-of: b}}  | temporary",
        "metadata: {labels: {upm.io/move-test-of: b}} | temporary",
        "metadata: {labels: {upm.io/upgrade: uid}} | copy of an online upgrade",
        "metadata: {deletionTimestamp: '2027-01-01T00:00:00Z'} | being deleted",
        UNREADY + "| not ready: 1 of 2",
        ARGO + "| Argo CD",
      })
  void skipsASetAndSaysWhy(String patch, String reason) {
    FleetPlan plan = plan(UPGRADE, set("a", patch), set("b", "spec: {image: 'own:{version}'}"));

    assertThat(plan.skipped().get(member("a"))).contains(reason);
    assertThat(names(plan.pending())).containsExactly("b");
  }

  @Test
  void aSetThatFailedWithTheChangeIsNeverSkipped() {
    FleetPlan plan =
        plan(
            UPGRADE,
            set("a", PATCHED, halted("RolledBack")),
            set("b", PATCHED, UNREADY),
            set("c", halted("RolledBack")),
            set("d", PATCHED, UNREADY, "spec: {pause: true}"));

    assertThat(names(plan.requested())).containsExactly("a", "b");
    assertThat(plan.skipped()).containsOnlyKeys(member("c"), member("d"));
  }

  @Test
  void theCanaryIsASetThatStillNeedsTheChange() {
    FleetPlan plan = plan(UPGRADE, set("a", PATCHED), set("b"), set("c"), set("d"));

    assertThat(plan.waves(WaveSizes.parse("1,100%")).stream().map(FleetPlanTest::names))
        .containsExactly(List.of("b"), List.of("c", "d"));
  }

  @Test
  void aSetWhoseCheckHasFailedIsTheNextCanary() {
    UnitSet failed =
        set(
            "b",
            annotated(Names.ANNOTATION_CHECK_UPGRADE, "id"),
            annotated(Names.ANNOTATION_CHECK_VERSION, "8.0.40"),
            "status: {upgradeCheck: {version: 8.0.40, request: id, phase: Failed}}");

    assertThat(names(plan(UPGRADE, set("a"), failed).pending())).containsExactly("b", "a");
  }

  @Test
  void aStandbyGoesBeforeItsSourceOrHoldsItBack() {
    FleetPlan plan = plan(UPGRADE, set("a"), set("b"), set("z", STANDBY_OF_A));
    assertThat(names(plan.pending())).containsExactly("z", "a", "b");
    assertThat(plan.standbysOf(set("a"))).containsExactly(member("z"));

    FleetPlan held = plan(UPGRADE, set("a"), set("b"), set("z", STANDBY_OF_A, UNREADY));
    assertThat(held.skipped().get(member("a"))).contains("standby shop/z");
    assertThat(names(held.pending())).containsExactly("b");
  }

  @Test
  void oneVersionIsNeverGivenToSeveralEnginesOrEditions() {
    UnitSet fork = set("b", "spec: {edition: fork}");

    assertThatThrownBy(() -> plan(UPGRADE, set("a"), fork))
        .hasMessageContaining("--type: engine, fork");
    assertThat(plan(upgrade(Optional.of("engine")), set("a"), fork).skipped().get(member("b")))
        .contains("--type fork");
    assertThat(names(plan(upgrade(Optional.of("fork")), fork).pending())).containsExactly("b");
  }

  @Test
  void skipsASetAndItsProxyDuringAnOnlineUpgrade() {
    Set<FleetMember> upgrading =
        FleetSelection.upgradingOnline(
            List.of(
                online("a", "Prepare", "Following"),
                online("b", "Rehearse", "Following"),
                online("c", "Prepare", "Failed")),
            List.of(set("d-next"), set("b-rehearsal")));

    assertThat(upgrading).containsExactlyInAnyOrder(member("a"), member("d"));
    var selection = new FleetSelection(List.of(), upgrading);
    assertThat(selection.exclusion(set("a"))).isPresent();
    assertThat(selection.exclusion(set("a-proxy", PROXY_OF_A))).isPresent();
    assertThat(selection.exclusion(set("b"))).isEmpty();
  }

  @Test
  void aProxyIsSelectedOnlyByItsTypeAndTheLabelsOfItsDatabase() {
    UnitSet proxy = set("a-proxy", PROXY_OF_A);
    List<UnitSet> all = List.of(set("a"), proxy);
    Optional<String> pool = Optional.of("pool");

    assertThat(names(FleetSelection.select(all, all, Optional.empty()))).containsExactly("a");
    assertThat(names(FleetSelection.select(List.of(set("a")), all, pool)))
        .containsExactly("a-proxy");
    assertThat(FleetSelection.select(List.of(proxy), all, pool)).isEmpty();
  }

  @Test
  void aRestartIncludesGitOpsSetsAndResumesFromATime() {
    FleetPlan plan =
        plan(
            new FleetRestart(Instant.parse("2027-01-02T10:00:00.5Z")),
            set("a", annotated(Names.ANNOTATION_RESTART, "2027-01-02T10:00:00Z")),
            set("b", annotated(Names.ANNOTATION_RESTART, "2027-01-02T09:59:59Z")),
            set("c", ARGO));

    assertThat(names(plan.requested())).containsExactly("a");
    assertThat(names(plan.pending())).containsExactly("b", "c");
  }

  @Test
  void anEditKnowsWhereItIsDoneAndHowToRevertIt() {
    var change =
        new FleetEdit(edit -> {
          edit.parameter("size", "9");
          edit.memory("1Gi");
        });
    String memory = "spec: {resources: {limits: {memory: %1$s}, requests: {memory: %1$s}}}";
    UnitSet done = set("a", "spec: {parameters: {size: '9'}}", memory.formatted("1Gi"));
    UnitSet other = set("b", "spec: {parameters: {SIZE: '5', kept: x}}", memory.formatted("1Gi"));

    assertThat(names(plan(change, done, other).pending())).containsExactly("b");
    assertThat(change.revertCommand(done, Snapshots.of(done))).isEmpty();
    assertThat(change.revertCommand(other, Snapshots.of(other)))
        .contains(
            "kubectl patch unitset b -n shop --type merge -p '{\"spec\":{\"parameters\":{\"size\":null,\"SIZE\":\"5\"}}}'");
  }

  @Test
  void aRepeatedUpgradeFindsThePreviousVersionInTheUnits() {
    Snapshot now = HaltedSets.with(PATCHED);
    now.units()
        .getFirst()
        .getMetadata()
        .setAnnotations(Map.of(Names.ANNOTATION_ENGINE_VERSION, "8.0.32"));

    assertThat(UPGRADE.revertCommand(set("a"), now)).contains("upm upgrade a -n shop --to 8.0.33");
    assertThat(UPGRADE.revertCommand(set("a", PATCHED), now))
        .contains("upm upgrade a -n shop --to 8.0.32");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1,10%,100% | 300 | [1, 29, 270]",
        "1,10%,100% | 6 | [1, 5]",
        "1,10%,100% | 11 | [1, 1, 9]",
        "1, 3, 100% | 2 | [1, 1]",
        "100% | 0 | []"
      })
  void eachEntryOfTheWavesIncludesTheEarlierOnes(String text, int sets, String sizes) {
    assertThat(WaveSizes.parse(text).of(sets)).hasToString(sizes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"1", "1,10%", "0,100%", "5,5,100%", "150%,100%", "1,,100%", "0.5%,100%", "''"})
  void refusesWavesThatCouldMeanSomethingElse(String text) {
    assertThatThrownBy(() -> WaveSizes.parse(text)).hasMessageContaining("such as 1,10%,100%");
  }

  private static FleetUpgrade upgrade(Optional<String> type) {
    return new FleetUpgrade(
        "8.0.40",
        type,
        set -> Optional.of(ENGINE).filter(_ -> set.getSpec().type().equals("engine")));
  }

  private static Upgrade online(String set, String stage, String phase) {
    return TestManifests.SERIALIZATION.convertValue(
        TestManifests.tree(
            "{metadata: {name: %1$s, namespace: shop}, spec: {unitSet: %1$s, version: '9', stage: %2$s}, status: {phase: %3$s}}"
                .formatted(set, stage, phase)),
        Upgrade.class);
  }

  private static FleetPlan plan(FleetChange change, UnitSet... sets) {
    return FleetPlan.of(new FleetSelection(List.of(sets), Set.of()), change, Map.of());
  }

  private static UnitSet set(String name, String... patches) {
    return HaltedSets.with(
            Stream.concat(Stream.of("metadata: {name: %s}".formatted(name)), Stream.of(patches))
                .toArray(String[]::new))
        .set()
        .orElseThrow();
  }

  private static FleetMember member(String name) {
    return new FleetMember("shop", name);
  }

  private static List<String> names(List<UnitSet> sets) {
    return sets.stream().map(set -> set.getMetadata().getName()).toList();
  }
}
