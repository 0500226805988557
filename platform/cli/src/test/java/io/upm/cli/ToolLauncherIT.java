package io.upm.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.cli.train.CacheTraining;
import io.upm.runtime.train.TrainingCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged tool with a real AOT cache, in bash and as a plugin of kubectl. */
@SuppressWarnings("NullAway.Init") // set before all tests
class ToolLauncherIT {
  @TempDir static Path home;
  private static TrainingCluster cluster;

  @BeforeAll
  static void install() throws Exception {
    cluster = CacheTraining.startCluster();
    cluster.writeKubeconfig(home);
    output("../../hack/package-cli ~/'my tool'");
    assertThat(output("upm get -o name & upm get -o name; wait").lines()).hasSize(6);
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> output("tail ~/cache/upm/cli/*/log; test -s ~/cache/upm/cli/*/tool.aot"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void commandsLoadTheParserAndTheClientFromTheCache() throws Exception {
    // A variable with JVM flags would select another cache.
    output(
        "sed -i 's|-Xlog:disable|& -Xlog:class+load:file=$HOME/classes|' ~/'my tool'/lib/launch.sh");

    assertThat(output("upm get >/dev/null; grep 'shared objects file' ~/classes"))
        .contains(" picocli.CommandLine ", ".KubernetesClientImpl ", ".Http2Connection ");
  }

  @Test
  void theCacheChangesNoOutput() throws Exception {
    String commands = "upm --help; upm status orders -o json";

    assertThat(output(commands)).isEqualTo(output("export UPM_AOT_CACHE=off; " + commands));
  }

  @Test
  void aTruncatedCacheIsIgnored() throws Exception {
    assertThat(
            output(
                "cd ~/cache/upm/cli/*; mv tool.aot whole; trap 'mv whole tool.aot' EXIT; head -c 9000000 whole >tool.aot; upm get"))
        .contains("orders-0");
  }

  @Test
  void bashAndKubectlCompleteNames() throws Exception {
    assertThat(
            output(
                "source <(upm completion); COMP_LINE='upm switchover --to=or' COMP_POINT=99; _upm upm or; echo \"${COMPREPLY[@]}\""))
        .isEqualTo("orders-0\n");
    assertThat(output("kubectl __complete upm logs or").lines())
        .containsExactly("orders", "orders-0", ":4");
  }

  private static String output(String script) throws Exception {
    var bash = new ProcessBuilder("bash", "-c", script);
    bash.environment().remove("UPM_AOT_CACHE");
    bash.environment()
        .putAll(
            Map.of(
                "HOME",
                home.toString(),
                "XDG_CACHE_HOME",
                home + "/cache",
                "KUBECONFIG",
                home + "/kubeconfig",
                "NO_PROXY",
                "127.0.0.1",
                "JAVA_HOME",
                System.getProperty("java.home"),
                "PATH",
                home + "/my tool/bin:" + System.getenv("PATH")));
    return ToolRun.of(bash, /* input= */ "", home).expect(0).out();
  }
}
