package io.upm.acceptance.node.common;

import static io.upm.acceptance.node.support.Advised.remedy;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FollowsHints;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Like {@link AdviceIT}, but it taints all nodes, so it runs alone. */
@Tag("redis")
class TaintAdviceIT {
  private static final String TAINT = "acceptance=reserved:NoSchedule";

  @Test
  @FollowsHints({"TAINT", "RESTART"})
  void aTaintIsFoundAndAnOlderPodIsReplacedAsAdvised() {
    try (var cluster = Cluster.inNamespace("acceptance-advice-taint")) {
      var upm = new Advised(cluster);
      var set = new SmallRedis(cluster, "taint");
      Advised.shell("kubectl taint nodes --all --overwrite " + TAINT, "");
      try {
        set.apply("updateStrategy: {type: OnDelete}");
        assertThat(upm.await(set.name(), remedy("TAINT", "untolerated taint")).type())
            .contains(TAINT);
        // Change the spec before the Pod starts, so that the server starts only once.
        set.change("{\"env\": [{\"name\": \"NOTE\", \"value\": \"changed\"}]}");
      } finally {
        Advised.shell("kubectl taint nodes --all " + TAINT + "-", "");
      }
      upm.await(set.name(), remedy("RESTART", "OlderTemplate")).type();

      upm.awaitWell(set.name());
      assertThat(set.run("echo $NOTE")).isEqualTo("changed");
    }
  }
}
