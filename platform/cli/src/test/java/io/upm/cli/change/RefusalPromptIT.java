package io.upm.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.UnitSet;
import io.upm.cli.ScriptedUser;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tool does what the hub refuses only after a yes, on a terminal or as an option. */
@Timeout(120)
@Tag("side-by-side")
class RefusalPromptIT {
  @Test
  void changesAManagedSetOnlyIfTheUserAgrees(@TempDir Path home) throws IOException {
    try (TestCluster cluster = TestCluster.open()) {
      cluster.apply("orders");
      var set =
          cluster
              .client()
              .resources(UnitSet.class)
              .inNamespace(cluster.namespace())
              .withName("orders");
      set.patch(
          new PatchContext.Builder()
              .withPatchType(PatchType.JSON_MERGE)
              .withFieldManager("argocd-controller")
              .build(),
          "{\"spec\":{\"minReadySeconds\":7}}");
      String scale =
          "scale orders --wait=false -n %s --kubeconfig %s --units"
              .formatted(cluster.namespace(), TestCluster.kubeconfig());
      var user = new ScriptedUser(home);

      assertThat(user.run(scale, 5).failure(2)).contains("no terminal", "--yes");
      assertThat(user.types("").run(scale, 5).failure(1)).contains("nothing was changed");
      assertThat(set.get().getSpec().units()).isNotEqualTo(5);

      assertThat(user.types(" Y ").run(scale, 5).err()).containsOnlyOnce("Argo CD manages orders");
      assertThat(set.get().getSpec().units()).isEqualTo(5);

      user.run(scale, 6, "--yes").ok();
      assertThat(set.get().getSpec().units()).isEqualTo(6);

      String orders =
          " orders -n %s --kubeconfig %s".formatted(cluster.namespace(), TestCluster.kubeconfig());
      String version = set.get().getMetadata().getResourceVersion();
      for (String unchanged : List.of("resume", "stop --wait=false", "start --wait=false")) {
        user.run(unchanged + orders).ok();
        ScriptedUser.Result result = user.types().run(unchanged + orders);
        result.ok();
        assertThat(result.err()).doesNotContain("Go ahead", "Argo CD");
      }
      for (String refused :
          List.of(
              "stop --hibernate --wait=false", "pause", "set --storage-size 20Gi --wait=false")) {
        assertThat(user.run(refused + orders).failure(2)).contains("nothing was changed", "--yes");
      }
      assertThat(set.get().getMetadata().getResourceVersion()).isEqualTo(version);

      assertThat(user.types("n").run("pause" + orders).failure(1)).contains("nothing was changed");
      user.types().run("pause" + orders, "-y").ok();
      assertThat(set.get().getSpec().pause()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stop",
        "start",
        "restart",
        "pause",
        "resume",
        "fence",
        "unfence",
        "set",
        "upgrade",
        "switchover",
        "promote",
        "restore"
      })
  void eachCommandThatMayAskHasYes(String command, @TempDir Path home) {
    assertThat(new ScriptedUser(home).run(command, "--help").ok()).contains("-y, --yes");
  }
}
