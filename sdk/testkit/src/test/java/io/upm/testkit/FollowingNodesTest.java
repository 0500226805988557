package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FollowingNodesTest {
  @Test
  void onlyTheGivenReportsAreKnown() {
    var shop =
        new FollowedTopology("Toy", List.of(), new TopologyReport(List.of(), true, "well"), 1);
    var nodes = new FollowingNodes(new UnreachableNodes(List.of()), Map.of("shop", shop));

    assertThat(nodes.report("shop").value()).contains(shop);
    assertThat(nodes.report("bank").why()).isEqualTo("there is no report of bank");
  }
}
