package io.upm.cli.command;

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

/** Tests what {@code upm status} prints for a snapshot of the cluster. */
class StatusOutputTest {
  @Test
  void independentUnitsAreAWarningAndNoTrouble() {
    var set = Snapshots.set("set.yaml");
    Condition independent = set.getStatus().conditions().getLast();
    independent.setType("IndependentUnits");
    independent.setStatus("True");
    independent.setMessage("nothing is replicated");

    StatusView view = StatusAssembly.assemble(Snapshots.of(set));

    assertThat(view.healthy()).isTrue();
    assertThat(StatusText.render(view, new StatusText.Options(false, Style.PLAIN, Instant.EPOCH)))
        .contains("Warning: nothing is replicated");
  }

  @Test
  void theSameSnapshotIsAlwaysTheSameJson() {
    String json = StatusCommand.json(StatusAssembly.assemble(Snapshots.crashed()));

    Golden.assertMatches("crashed.json", json);
  }
}
