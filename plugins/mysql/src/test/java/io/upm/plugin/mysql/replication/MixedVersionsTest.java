package io.upm.plugin.mysql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source {@code a} and the replica {@code c} run 8.4.5, and {@code b} is upgraded. */
class MixedVersionsTest extends DecideScene {
  @BeforeEach
  void upgradeOneReplica() {
    running("rpl_semi_sync");
    model.server("b").version = "9.7.0";
  }

  @Test
  void aFailoverPrefersTheOlderReplica() {
    model.server("a").reachable = false;

    model.settle(ROUNDS);

    assertThat(model.memory.source()).contains("c");
  }

  @Test
  void theNewerReplicaTakesOverIfOnlyItHasEverything() {
    model.server("a").reachable = false;
    model.server("c").has(MysqlModel.gtids("a", 1, 7));

    model.settle(ROUNDS);

    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void aSwitchoverToTheNewerReplicaWaitsForTheOther() {
    model.spec = MysqlModel.preferring("b", model.spec);
    waitsFor("replica c, which runs 8.4.5, must be upgraded first");

    model.server("c").version = "9.7.0";
    model.settle(ROUNDS);

    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void aRevertedReplicaIsReclonedOnlyFromASourceOfItsSeries() {
    model.server("b").reachable = false;
    model.converted = List.of(new ConvertedUnit("b", "7", "8.4.5"));

    assertThat(model.settle(ROUNDS))
        .isInstanceOfSatisfying(
            Decision.Call.class,
            call -> {
              assertThat(call.node()).isEqualTo("b");
              assertThat(call.parameters())
                  .containsEntry("donor", "a")
                  .containsEntry("converted", "true");
            });

    model.server("a").version = "9.7.0";
    waitsFor("it can't be re-cloned from a, which runs 9.7.0");
  }
}
