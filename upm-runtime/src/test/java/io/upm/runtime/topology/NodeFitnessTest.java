package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeFitnessTest {
  private static final NodeReport PRIMARY = node("a", true, Route.READWRITE, 0);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a healthy replica, true, READONLY, 2, CURRENT",
    "a fenced replica is ready, true, , 0, UNFIT",
    "an empty or diverged replica, false, , 0, UNFIT",
    "the last reader although it lags, false, READONLY, 45, UNFIT",
    "a replica that may serve reads an hour late, true, READONLY, 3000, UNFIT",
    "one of several writers, true, READWRITE, 0, CURRENT",
    "one of several writers that leaves, false, READWRITE, 0, UNFIT"
  })
  void judgesANodeBesideThePrimary(
      String what, boolean ready, @Nullable Route route, long lag, NodeFitness expected) {
    NodeReport node = node("b", ready, route, lag);

    assertThat(NodeFitness.of(node, report(PRIMARY, node))).as(what).isEqualTo(expected);
  }

  @Test
  void aPrimaryThatLacksReplicasHasTheData() {
    NodeReport alone = node("a", false, Route.READWRITE, 0);

    assertThat(NodeFitness.of(alone, report(alone, node("b", false, null, 0))))
        .isEqualTo(NodeFitness.PRIMARY);
  }

  @Test
  void withoutAnyRoutesReadinessDecides() {
    NodeReport healthy = node("a", true, null, 0);
    NodeReport empty = node("b", false, null, 0);

    assertThat(NodeFitness.of(healthy, report(healthy, empty))).isEqualTo(NodeFitness.CURRENT);
    assertThat(NodeFitness.of(empty, report(healthy, empty))).isEqualTo(NodeFitness.UNFIT);
  }

  static TopologyReport report(NodeReport... nodes) {
    return new TopologyReport(List.of(nodes), true, "");
  }

  static NodeReport node(String name, boolean ready, @Nullable Route route, long lag) {
    return new NodeReport(
        name, "Member", ready, "", OptionalLong.of(lag), "", Optional.ofNullable(route), Map.of());
  }
}
