package io.upm.acceptance.node.postgresql;

import static io.upm.acceptance.node.support.Advised.remedy;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FollowsHints;
import io.upm.acceptance.node.support.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a set with one synchronous standby by the commands, with a mistyped version first. */
@Tag("side-by-side")
@Tag("postgresql")
@FollowsHints("UPGRADE")
class PostgresUpgradeCommandIT {
  private static final String SET = "pair";

  @Test
  void theCommandsCheckFirstAndSayWhenCommitsWait() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-upgrade-command")) {
      var upm = new Tool(cluster.namespace);
      upm.run("create", "postgresql", SET, "--version", "17.10", "--units", "2", "--cpu", "50m")
          .expect(0);

      assertThat(upm.run("upgrade", SET, "--to", "17.99").expect(1).err())
          .contains("checking version 17.99", "nothing was changed");
      assertThat(Cluster.at(cluster.find("UnitSet", SET).orElseThrow(), "spec", "version"))
          .isEqualTo("17.10");

      upm.run("upgrade", SET, "--to", "17.99", "--wait=false").expect(0);
      var advised = new Advised(cluster);
      Advised.Line hint = advised.await(SET, remedy("UPGRADE", "17.99"));
      assertThat(upm.run("scale", SET, "--units", "2").expect(1).err()).contains("has stopped");
      upm.connect("", SET, "--command", "CREATE TABLE notes (id int)").expect(0);
      hint.type("edit", "s/17.99/17.10/");
      advised.awaitWell(SET);

      Tool.Result upgrade = upm.run("upgrade", SET, "--to", "17.12").expect(0);
      assertThat(upgrade.err()).contains("Warning: Commits wait while pair-0 or pair-1 is down");
      assertThat(upgrade.out()).contains("has passed", "postgresql 17.12");

      // The primary is pair-1 now, because it was switched over before its restart.
      String eviction =
          "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"pair-0\"}}";
      assertThat(
              Advised.shell(
                  "echo '%s' | kubectl create --raw /api/v1/namespaces/%s/pods/pair-0/eviction -f - 2>&1"
                      .formatted(eviction, cluster.namespace),
                  /* edit= */ ""))
          .contains("Warning: Commits wait while pair-0 is down");
      assertThat(upm.runKubectl("get", "events").expect(0).out()).contains("EvictionBlocksCommits");
    }
  }
}
