package io.upm.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.cli.Golden;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.Style;
import io.upm.view.Snapshots;
import io.upm.view.StatusView;
import io.upm.view.status.StatusAssembly;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code upm status} prints for a snapshot of the cluster. */
class StatusOutputTest {
  @ParameterizedTest
  @ValueSource(strings = {"IndependentUnits", "EndOfLife"})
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
}
