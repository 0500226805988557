package io.upm.runtime.plugin;

import static io.upm.runtime.plugin.DecidePluginTest.NOW;
import static io.upm.runtime.plugin.DecidePluginTest.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.upm.api.Conditions;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.Rollout;
import io.upm.api.PluginPackageStatus.RolloutPhase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.api.RolloutSpec;
import io.upm.host.archive.PluginArchive;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.CircuitBreaker;
import io.upm.runtime.engine.PluginLoadCheck;
import io.upm.runtime.engine.ToyZip;
import io.upm.runtime.rollout.RolloutProgress;
import io.upm.runtime.rollout.UnitFinding;
import io.upm.spi.engine.EngineSeries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecideCanaryTest {
  private RolloutProgress agents = RolloutProgress.NONE;
  private static final RolloutSpec LABELLED =
      new RolloutSpec(null, null, Map.of("tier", "test"), "30m", 10);
  private static final Map<String, String> CHOSEN = Map.of("tier", "test");
  private static final List<UnitSetUse> USES =
      Stream.concat(
              IntStream.range(0, 4).mapToObj(i -> use("test-" + i, "", CHOSEN)),
              Stream.of(use("other", "", Map.of()), use("pinned", "1.0.0", CHOSEN)))
          .toList();

  @TempDir private Path directory;

  private PluginArchive archive;
  private Plugin plugin;

  private static UnitSetUse use(String name, String version, Map<String, String> labels) {
    return new UnitSetUse("ns", name, "toy", "1.2", version, labels);
  }

  @BeforeEach
  void serve() throws IOException {
    Path zip = directory.resolve("toy.zip");
    ToyZip.sound("toy", "1.1.0", "1").write(zip);
    archive = PluginArchive.read(zip);
    plugin = DecidePluginTest.plugin("1.1.0", null, null, entry("1.0.0", 1));
    spec(LABELLED);
  }

  private void spec(@Nullable RolloutSpec rollout) {
    PluginPackageSpec spec = plugin.getSpec();
    plugin.setSpec(
        new PluginPackageSpec(
            spec.source(), spec.version(), null, null, null, Map.of(), null, rollout));
  }

  /** Decides, and writes the result to the status. */
  private PluginPackageStatus reconcile(
      Duration after,
      CircuitBreaker.@Nullable Trip trip,
      CircuitBreaker.CallCounts tally,
      List<UnitSetUse> uses) {
    var findings =
        new PluginLoadCheck.Result(
            "toy",
            List.of(EngineSeries.of("1.x", "1.0", "2.0", "toy:{version}")),
            ">=0.1.0",
            List.of(),
            Set.of());
    var ready =
        new PluginDownloads.State.Ready(
            new VerifiedBuild(archive, Optional.of(findings), Optional.empty()));
    PluginView view = DecidePluginTest.view(plugin, ready, uses);
    PluginView seen =
        new PluginView(
            plugin,
            List.of(),
            view.fulfilled(),
            view.desired(),
            view.active(),
            view.engines(),
            Map.of(),
            List.of(),
            Map.of(
                archive.key().digest(),
                new PluginView.Calls(
                    Optional.ofNullable(trip), tally, CircuitBreaker.Suspicion.NONE, agents)),
            Optional.empty(),
            uses,
            NOW.plus(after));
    PluginPackageStatus status =
        new PluginReport(seen, DecidePlugin.decide(seen)).status(Optional.empty());
    plugin.setStatus(status);
    return status;
  }

  private PluginPackageStatus reconcile(Duration after) {
    return reconcile(after, null, new CircuitBreaker.CallCounts(100, 10), USES);
  }

  private static Rollout rollout(PluginPackageStatus status) {
    return Objects.requireNonNull(status.rollout());
  }

  private static String reason(PluginPackageStatus status) {
    return Conditions.find(status.conditions(), "Ready").orElseThrow().getReason();
  }

  @Test
  void servesSomeUnitSetsThenAll() {
    PluginPackageStatus begun = reconcile(Duration.ZERO);
    assertThat(begun.version()).isEqualTo("1.0.0");
    assertThat(rollout(begun).phase()).isEqualTo(RolloutPhase.CANARY);
    assertThat(reason(begun)).isEqualTo("Canary");

    PluginPackageStatus on = reconcile(Duration.ofMinutes(29));
    assertThat(on.version()).isEqualTo("1.0.0");
    assertThat(rollout(on).unitSets()).isEqualTo(4);
    assertThat(on.versions())
        .extracting(VersionStatus::version, VersionStatus::unitSets)
        .containsExactlyInAnyOrder(tuple("1.0.0", 2), tuple("1.1.0", 4));
    assertThat(Objects.requireNonNull(on.waitingFor()).predicate())
        .contains(Conditions.time(NOW.plus(Duration.ofMinutes(30))));
    assertThat(reconcile(Duration.ofMinutes(29))).as("looking again changes nothing").isEqualTo(on);

    PluginPackageStatus promoted = reconcile(Duration.ofMinutes(30));
    assertThat(promoted.version()).isEqualTo("1.1.0");
    assertThat(rollout(promoted).phase()).isEqualTo(RolloutPhase.PROMOTED);
    assertThat(Instant.parse(rollout(promoted).since()))
        .isEqualTo(NOW.plus(Duration.ofMinutes(30)));
  }

  @Test
  void isTakenBackWhenMoreCallsFailThanMay() {
    reconcile(Duration.ZERO);

    PluginPackageStatus failed =
        reconcile(Duration.ofMinutes(1), null, new CircuitBreaker.CallCounts(100, 11), USES);

    assertThat(failed.version()).isEqualTo("1.0.0");
    assertThat(rollout(failed).phase()).isEqualTo(RolloutPhase.ROLLED_BACK);
    assertThat(rollout(failed).reason()).contains("11 of its 100 calls failed", "10 percent");
    assertThat(reason(failed)).isEqualTo("RolledBack");
    assertThat(reason(reconcile(Duration.ofHours(9))))
        .as("not tried again")
        .isEqualTo("RolledBack");

    plugin.getMetadata().setGeneration(3L);
    assertThat(rollout(reconcile(Duration.ofHours(9))).phase())
        .as("but after a change of the spec")
        .isEqualTo(RolloutPhase.CANARY);
  }

  @Test
  void isTakenBackWhenItsBreakerTrips() {
    reconcile(Duration.ZERO);

    PluginPackageStatus failed =
        reconcile(
            Duration.ofMinutes(1),
            new CircuitBreaker.Trip("decide", 5, 10, "no idea"),
            new CircuitBreaker.CallCounts(1000, 5),
            USES);

    assertThat(failed.version()).isEqualTo("1.0.0");
    assertThat(rollout(failed).reason()).contains("decide failed", "no idea");
  }

  @Test
  void waitsForAUnitSetThatTriesIt() {
    List<UnitSetUse> none = List.of(use("other", "", Map.of()));
    reconcile(Duration.ZERO, null, CircuitBreaker.CallCounts.NONE, none);

    PluginPackageStatus waiting =
        reconcile(Duration.ofHours(1), null, CircuitBreaker.CallCounts.NONE, none);

    assertThat(waiting.version()).isEqualTo("1.0.0");
    assertThat(Objects.requireNonNull(waiting.waitingFor()).unblock()).contains("spec.rollout");
    PluginPackageStatus tried = reconcile(Duration.ofHours(2));
    assertThat(tried.version()).as("the pause begins with the first UnitSet").isEqualTo("1.0.0");
    assertThat(Instant.parse(rollout(tried).since())).isEqualTo(NOW.plus(Duration.ofHours(2)));
    assertThat(reconcile(Duration.ofMinutes(149)).version()).isEqualTo("1.0.0");
    assertThat(reconcile(Duration.ofMinutes(150)).version()).isEqualTo("1.1.0");
  }

  @Test
  void servesAllAtOnceWithoutStepsAndEndsWhenTheSpecWantsSomethingElse() {
    reconcile(Duration.ZERO);
    spec(null);
    assertThat(reconcile(Duration.ofSeconds(1)).version()).isEqualTo("1.1.0");

    plugin = DecidePluginTest.plugin("1.1.0", null, null, entry("1.0.0", 1));
    spec(LABELLED);
    PluginPackageStatus begun = reconcile(Duration.ZERO);
    plugin = DecidePluginTest.plugin("1.0.0", null, null, entry("1.0.0", 1));
    spec(LABELLED);
    plugin.setStatus(begun);
    PluginPackageStatus back = reconcile(Duration.ofSeconds(1));
    assertThat(back.version()).isEqualTo("1.0.0");
    assertThat(back.rollout()).isNull();
    assertThat(reason(back)).isEqualTo("Serving");
  }

  @Test
  void isNotPromotedWhileAUnitIsUnreadyAndIsRolledBackIfThatLasts() {
    reconcile(Duration.ZERO);
    List<UnitFinding> unready = List.of(finding("shop", "unit a is not ready"));
    List<UnitKey> done = List.of(new UnitKey("shop", "b"));
    agents = new RolloutProgress(Set.of("shop"), done, List.of(), unready, List.of(), List.of());
    assertThat(rollout(reconcile(Duration.ofHours(1))).phase()).isEqualTo(RolloutPhase.CANARY);

    List<UnitFinding> lost = List.of(finding("shop", "unit a stays unready"));
    agents = new RolloutProgress(Set.of("shop"), done, List.of(), unready, List.of(), lost);
    assertThat(rollout(reconcile(Duration.ofHours(1))).reason()).isEqualTo("unit a stays unready");
  }

  @Test
  void aFailureInOneOfItsNamespacesOnlyDelaysThePromotion() {
    reconcile(Duration.ZERO);
    reconcile(Duration.ZERO);
    agents = inTwoNamespaces(List.of(), List.of(finding("shop", "probe failed")));

    PluginPackageStatus delayed = reconcile(Duration.ofMinutes(39));
    assertThat(rollout(delayed).phase()).isEqualTo(RolloutPhase.CANARY);
    assertThat(delayed.conditions())
        .anySatisfy(one -> assertThat(one.getMessage()).contains("probe failed"));

    assertThat(rollout(reconcile(Duration.ofMinutes(40))).phase()).isEqualTo(RolloutPhase.PROMOTED);
  }

  @Test
  void unreadyUnitsBlockThePromotionOnlyIfTheyAreInTwoNamespaces() {
    reconcile(Duration.ZERO);
    reconcile(Duration.ZERO);
    UnitFinding unready = finding("shop", "not ready");

    agents = inTwoNamespaces(List.of(unready, finding("blog", "not ready")), List.of());
    assertThat(rollout(reconcile(Duration.ofHours(9))).phase()).isEqualTo(RolloutPhase.CANARY);

    agents = inTwoNamespaces(List.of(unready), List.of());
    assertThat(rollout(reconcile(Duration.ofHours(9))).phase()).isEqualTo(RolloutPhase.PROMOTED);
  }

  @Test
  void isRolledBackForFailuresInTwoNamespaces() {
    reconcile(Duration.ZERO);
    agents =
        new RolloutProgress(
            Set.of("shop", "blog", "wiki"),
            List.of(),
            List.of(),
            List.of(),
            List.of(finding("shop", "probe failed")),
            List.of(finding("blog", "it stays unready")));

    assertThat(rollout(reconcile(Duration.ofMinutes(1))).reason())
        .isEqualTo("it stays unready; probe failed");
  }

  private static UnitFinding finding(String namespace, String description) {
    return new UnitFinding(new UnitKey(namespace, "a"), description);
  }

  /** One unit in the namespace blog works with the canary. */
  private static RolloutProgress inTwoNamespaces(
      List<UnitFinding> unready, List<UnitFinding> failures) {
    return new RolloutProgress(
        Set.of("shop", "blog"),
        List.of(new UnitKey("blog", "b")),
        List.of(),
        unready,
        failures,
        List.of());
  }
}
