package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Programs;
import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.DataSafety;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Patches six sets in waves of 1, 2 and 3. The node gets its one image of Redis under the name of
 * the new version too. The last set of wave 2 has an own image, which lacks that version.
 */
@Tag("side-by-side")
@Tag("redis")
class FleetPatchIT {
  private static final String OLD = "8.8.0";
  private static final String NEW = "8.8.1";
  private static final String BROKEN = "cache-c";
  private static final String UPGRADE =
      "upgrade -l tier=prod --type redis --to " + NEW + " --waves 1,3,100% --soak 5s";

  @Test
  void haltsAtABrokenImageAndResumesOnceThatIsFixed() {
    loadRedisAs("upm.local/redis:" + NEW);
    loadRedisAs("upm.local/own-redis:" + OLD);
    try (Cluster cluster = Cluster.inNamespace("acceptance-fleet")) {
      List<SmallRedis> sets =
          Stream.of("a", "b", "c", "d", "e", "f")
              .map(letter -> create(cluster, "cache-" + letter))
              .toList();
      var upm = new Tool(cluster.namespace);
      sets.forEach(SmallRedis::awaitReady);
      sets.forEach(set -> assertThat(set.ask("SET", "owner", set.name())).isEqualTo("OK"));
      cluster.await(
          "no set is skipped",
          () -> upm.runInProcess(UPGRADE, "--dry-run").out().contains("6 to change"));
      List<String> first = pods(sets);

      Tool.Result halted = upm.runInProcess(UPGRADE, "--yes", "--parallel", "1").expect(1);

      assertThat(halted.err()).contains("halted in wave 2", BROKEN, "redis:" + NEW);
      assertThat(versions(sets)).containsExactly(NEW, NEW, OLD, OLD, OLD, OLD);
      List<String> second = pods(sets);
      assertThat(second.subList(0, 2)).doesNotContainAnyElementsOf(first);
      assertThat(second.subList(2, 6)).isEqualTo(first.subList(2, 6));

      assertThat(upm.runInProcess(UPGRADE, "--yes").expect(1).err()).contains("halted", BROKEN);
      assertThat(pods(sets)).isEqualTo(second);

      upm.runInProcess("set", BROKEN, "--image", "").expect(0);
      assertThat(upm.runInProcess(UPGRADE, "--yes").expect(0).out())
          .contains("Done: 6 passed, 0 skipped.");

      assertThat(versions(sets)).containsOnly(NEW);
      assertThat(pods(sets).subList(0, 2)).isEqualTo(second.subList(0, 2));
      assertThat(upm.status("-l", "tier=prod").out()).contains("6 sets");
      DataSafety.verify(
          "each patched set has its key",
          () -> sets.forEach(set -> assertThat(set.ask("GET", "owner")).isEqualTo(set.name())));
    }
  }

  private static void loadRedisAs(String name) {
    Programs.Result result =
        Programs.run(
            Path.of("..").toAbsolutePath(),
            Duration.ofMinutes(5),
            List.of(
                Path.of("../images/build").toAbsolutePath().toString(),
                "redis-8",
                "--load",
                "--as",
                name));
    assertThat(result.code()).as(result.output()).isZero();
  }

  private static SmallRedis create(Cluster cluster, String name) {
    var set = new SmallRedis(cluster, name);
    set.apply(
        name.equals(BROKEN) ? "image: 'upm.local/own-redis:{version}'" : "",
        "}\nspec:",
        ", labels: {tier: prod}}\nspec:");
    return set;
  }

  private static List<String> versions(List<SmallRedis> sets) {
    return sets.stream()
        .map(set -> set.cluster().find("UnitSet", set.name()).orElseThrow())
        .map(set -> String.valueOf(Cluster.at(set, "spec", "version")))
        .toList();
  }

  private static List<String> pods(List<SmallRedis> sets) {
    return sets.stream()
        .map(set -> set.cluster().pod(set.unit()).orElseThrow().getMetadata().getUid())
        .toList();
  }
}
