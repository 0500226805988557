package io.upm.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.UnitSetStatus;
import io.upm.api.UnitStatus;
import io.upm.cli.Golden;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.Style;
import io.upm.operations.Snapshot;
import io.upm.operations.Snapshots;
import io.upm.operations.StatusView;
import io.upm.operations.status.Severity;
import io.upm.operations.status.StatusAssembly;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code upm status} prints for a snapshot of the cluster. */
class StatusOutputTest {
  @ParameterizedTest
  @ValueSource(strings = {"SingleFailureDomain", "EndOfLife"})
  void theseConditionsAreWarningsAndLeaveTheSetHealthy(String type) {
    var set = Snapshots.set("set.yaml");
    Condition warning = set.getStatus().conditions().getLast();
    warning.setType(type);
    warning.setStatus("True");
    warning.setMessage("take care");

    StatusView view = StatusAssembly.assemble(Snapshots.of(set));

    assertThat(view.healthy()).isTrue();
    assertThat(StatusText.render(view, new StatusText.Options(false, Style.PLAIN, Instant.EPOCH)))
        .contains("Warning: take care");
  }

  @Test
  void theSameSnapshotIsAlwaysTheSameJson() {
    String json = StatusCommand.json(StatusAssembly.assemble(Snapshots.crashed()));

    Golden.assertMatches("crashed.json", json);
  }

  @ParameterizedTest
  @CsvSource({
    "running, True, DEGRADED",
    "unknown, True, DEGRADED",
    "unknown, False, DOWN",
    "crashed, True, DOWN"
  })
  void aRoutedPrimaryThatFailsItsProbeIsDownOnlyIfItDoesNotRun(
      String process, String nodeReady, Severity expected) {
    Snapshot snapshot = Snapshots.incident("blocked-failover");
    String status =
        "{phase: Running, processState: %s, nodeReady: '%s'}".formatted(process, nodeReady);
    snapshot
        .units()
        .forEach(
            unit -> unit.setStatus(Serialization.unmarshal("---\n" + status, UnitStatus.class)));
    snapshot
        .set()
        .orElseThrow()
        .setStatus(Serialization.unmarshal("units: 3\nreadyUnits: 0", UnitSetStatus.class));
    snapshot
        .slices()
        .getFirst()
        .setEndpoints(
            List.of(
                Serialization.unmarshal(
                    "targetRef: {name: orders-0}\nconditions: {ready: true, serving: false}",
                    Endpoint.class)));

    assertThat(Severity.of(StatusAssembly.assemble(snapshot))).isEqualTo(expected);
  }
}
