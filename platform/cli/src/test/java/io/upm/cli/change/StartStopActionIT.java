package io.upm.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.operations.operation.Patches;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts and stops a set while a scale-in deletes one of its units. */
@Timeout(120)
@Tag("side-by-side")
class StartStopActionIT {
  @ParameterizedTest
  @CsvSource({"start, true", "stop, false"})
  void changesTheRemainingUnits(String command, boolean running) throws IOException {
    try (TestCluster cluster = TestCluster.open()) {
      cluster.apply("orders");
      var before = Patches.startup(!running);
      before.withObject("/metadata/labels").put(Names.LABEL_SET, "orders");
      for (String unit : List.of("orders-0", "orders-1", "orders-2")) {
        cluster.applyUnit(unit);
        cluster
            .client()
            .resources(Unit.class)
            .inNamespace(cluster.namespace())
            .withName(unit)
            .patch(PatchContext.of(PatchType.JSON_MERGE), before.toString());
      }

      RacingCommand.run(
          cluster, () -> cluster.remove(Unit.class, "orders-2"), command, "orders", "--wait=false");

      assertThat(cluster.all(Unit.class))
          .map(unit -> unit.getSpec().running())
          .containsExactly(running, running);
    }
  }
}
