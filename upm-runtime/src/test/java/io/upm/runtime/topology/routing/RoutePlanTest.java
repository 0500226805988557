package io.upm.runtime.topology.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.routing.RoutePlan.Effect;
import io.upm.runtime.topology.routing.RoutePlan.LabelledPod;
import io.upm.runtime.topology.routing.RoutePlan.Labels;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RoutePlanTest {
  private static final Labels LABELS = new Labels("toy", "demo");
  private static final List<String> PODS = List.of("demo-0", "demo-1", "demo-2");

  /** The possible observations of a node; null means that it could not be read. */
  private static final List<@Nullable Optional<Route>> FOUND = new ArrayList<>();

  private static final List<Optional<Route>> HAD =
      List.of(Optional.empty(), Optional.of(Route.READONLY), Optional.of(Route.READWRITE));

  static {
    FOUND.addAll(HAD);
    FOUND.add(null);
  }

  /** Checks every labelling of three Pods against every combination of observations. */
  @Test
  void writesNeverLeadToTwoPodsUnlessBothWereSeenToTakeThem() {
    int cases = 0;
    for (int had = 0; had < 27; had++) {
      for (int found = 0; found < 64; found++) {
        check(had, found, Optional.empty());
        for (String next : PODS) {
          check(had, found, Optional.of(next));
        }
        cases++;
      }
    }
    assertThat(cases).isEqualTo(1728);
  }

  /**
   * @param source the Pod that is recorded as the primary
   */
  private static void check(int had, int found, Optional<String> source) {
    var pods = new TreeMap<String, Map<String, String>>();
    var observed = new HashMap<String, Route>();
    var unread = new ArrayList<String>();
    for (int index = 0; index < PODS.size(); index++) {
      pods.put(PODS.get(index), labels(HAD.get(had / (int) Math.pow(3, index) % 3)));
      Optional<Route> seen = FOUND.get(found / (int) Math.pow(4, index) % 4);
      if (seen == null) {
        unread.add(PODS.get(index));
      } else if (seen.isPresent()) {
        observed.put(PODS.get(index), seen.get());
      }
    }
    long writersSeen = observed.values().stream().filter(Route.READWRITE::equals).count();
    var routes =
        new Routes(
            observed,
            Set.copyOf(unread),
            unread.size() == PODS.size(),
            source.filter(name -> writersSeen == 0));
    long writersBefore = writers(pods);
    Optional<String> known =
        routes
            .nextPrimary()
            .filter(name -> pods.getOrDefault(name, Map.of()).containsKey("toy.name"));
    if (known.isPresent()) {
      assertThat(plan(routes, pods).writeTarget()).as("%s had %d", routes, had).isEqualTo(known);
    }
    for (RoutePlan.Change change : plan(routes, pods).changes()) {
      apply(pods, change);
      assertThat(writers(pods))
          .as("%s had %d", routes, had)
          .isLessThanOrEqualTo(Math.max(Math.max(writersSeen, writersBefore), 1));
      if (change.effect() == Effect.GRANTS_WRITES) {
        assertThat(writers(pods)).isLessThanOrEqualTo(writersSeen);
      }
    }
    observed.forEach((name, route) ->
        assertThat(LABELS.current(pods.getOrDefault(name, Map.of())))
            .isEqualTo(Optional.of(route)));
    assertThat(plan(routes, pods).changes()).isEmpty();
    known.ifPresent(name ->
        assertThat(pods.get(name))
            .as("the Service for writes, which names it, finds it")
            .containsEntry("toy.name", "demo"));
    if (routes.noneReachable() && source.isEmpty()) {
      assertThat(writers(pods)).isEqualTo(writersBefore);
    }
  }

  @Test
  void aNodeWithoutARouteLosesItsLabels() {
    var change = plan(routes(Map.of()), Map.of("demo-0", labels(Optional.of(Route.READONLY))));
    assertThat(change.changes()).hasSize(1);
    assertThat(change.changes().getFirst().labels())
        .containsEntry("toy.name", null)
        .containsEntry("toy.readonly", null);
    assertThat(change.changes().getFirst().uid()).isEqualTo("uid-demo-0");
  }

  @Test
  void writesLeadToWhoTookThemLastOrIsToTakeThemNext() {
    var none = Map.<String, Route>of();
    assertThat(next(none, Set.of(), true)).as("it is being opened").contains("demo-0");
    assertThat(next(none, Set.of("demo-0"), false)).as("it doesn't answer").contains("demo-0");
    assertThat(next(none, Set.of(), false)).as("it answers and isn't to be opened").isEmpty();
    assertThat(next(Map.of("demo-1", Route.READWRITE), Set.of("demo-0"), true))
        .as("another one takes them")
        .isEmpty();
  }

  private static Optional<String> next(
      Map<String, Route> observed, Set<String> unread, boolean underWay) {
    List<NodeReport> nodes =
        PODS.stream()
            .map(name ->
                new NodeReport(
                    name,
                    "None",
                    false,
                    "",
                    OptionalLong.empty(),
                    "",
                    Optional.ofNullable(observed.get(name)),
                    Map.of()))
            .toList();
    var report = new TopologyReport(nodes, false, "");
    assertThat(Routes.of(report, unread, Optional.of("gone"), underWay).nextPrimary()).isEmpty();
    return Routes.of(report, unread, Optional.of("demo-0"), underWay).nextPrimary();
  }

  @Test
  void writesLeadToTheSuccessorThatAnIntentNamesUnlessItIsPaused() {
    Memory led = Memory.EMPTY.withSource("a");
    Memory unnamed = led.withIntent(failover(Map.of()));
    Memory named = led.withIntent(failover(Map.of(Intent.SUCCESSOR, "c")));

    assertThat(Routes.intendedPrimary(unnamed, false)).contains("a");
    assertThat(Routes.intendedPrimary(named, false)).contains("c");
    assertThat(Routes.intendedPrimary(named, true)).contains("a");
  }

  private static Intent failover(Map<String, String> notes) {
    return new Intent("failover", "b", 1, Instant.EPOCH, Instant.EPOCH, notes);
  }

  @Test
  void anAddressStaysWhileItsNodeIsToTakeWritesNext() {
    var routes = new Routes(Map.of(), Set.of(), false, Optional.of("a"));
    assertThat(routes.ofExternal("a", Optional.of(Route.READWRITE))).contains(Route.READWRITE);
    assertThat(routes.ofExternal("b", Optional.of(Route.READWRITE))).isEmpty();
  }

  @Test
  void onlyWhatDiffersIsChanged() {
    var change =
        plan(
            routes(Map.of("demo-0", Route.READWRITE)),
            Map.of("demo-0", labels(Optional.of(Route.READONLY))));
    assertThat(change.changes().getFirst().labels()).isEqualTo(Map.of("toy.readonly", "false"));
  }

  @Test
  void aPodOfAnotherTopologyIsLeftAlone() {
    var pods =
        List.of(
            new LabelledPod("demo-0", "1", Map.of("toy.name", "other", "toy.readonly", "true")));
    var wanted = routes(Map.of("demo-0", Route.READWRITE));
    var plan = RoutePlan.of(LABELS, wanted, pods, List.of("other", "demo"));
    assertThat(plan.changes()).isEmpty();
    assertThat(plan.foreign()).containsExactly("demo-0");
    assertThat(RoutePlan.of(LABELS, routes(Map.of()), pods, List.of("other", "demo")).foreign())
        .isEmpty();
    assertThat(RoutePlan.of(LABELS, routes(Map.of()), pods, List.of()).changes()).isEmpty();
    assertThat(RoutePlan.of(LABELS, wanted, pods, List.of("demo")).changes()).hasSize(1);
  }

  @Test
  void aNodeOutsideLosesItsReadsUnlessTheObserverIsCutOff() {
    var one = new Routes(Map.of("b", Route.READONLY), Set.of("a"), false, Optional.empty());
    assertThat(one.ofExternal("a", Optional.of(Route.READONLY))).isEmpty();
    assertThat(one.ofExternal("a", Optional.of(Route.READWRITE))).contains(Route.READWRITE);
    var all = new Routes(Map.of(), Set.of("a", "b"), true, Optional.empty());
    assertThat(all.ofExternal("a", Optional.of(Route.READONLY))).contains(Route.READONLY);
    assertThat(all.ofExternal("a", Optional.empty())).isEmpty();
  }

  private static Routes routes(Map<String, Route> observed) {
    return new Routes(observed, Set.of(), false, Optional.empty());
  }

  private static RoutePlan plan(Routes routes, Map<String, Map<String, String>> pods) {
    List<LabelledPod> list =
        pods.entrySet().stream()
            .map(pod -> new LabelledPod(pod.getKey(), "uid-" + pod.getKey(), pod.getValue()))
            .toList();
    return RoutePlan.of(LABELS, routes, list, List.of("demo"));
  }

  private static Map<String, String> labels(Optional<Route> route) {
    return route.map(LABELS::selector).orElse(Map.of());
  }

  private static void apply(Map<String, Map<String, String>> pods, RoutePlan.Change change) {
    var labels = new TreeMap<>(pods.getOrDefault(change.pod(), Map.of()));
    change
        .labels()
        .forEach((key, value) -> {
          if (value == null) {
            labels.remove(key);
          } else {
            labels.put(key, value);
          }
        });
    pods.put(change.pod(), labels);
  }

  private static long writers(Map<String, Map<String, String>> pods) {
    return pods.values().stream()
        .filter(labels -> LABELS.current(labels).equals(Optional.of(Route.READWRITE)))
        .count();
  }
}
