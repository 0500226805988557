package io.upm.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.operations.Snapshot;
import io.upm.operations.Snapshots;
import io.upm.operations.status.StatusAssembly;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoppedTextTest {
  @Test
  void aHibernatedSetReadsLikeNoIncident() {
    Snapshot snapshot = Snapshots.crashed();
    UnitSet set = snapshot.set().orElseThrow();
    set.setSpec(set.getSpec().toBuilder().hibernate(true).build());

    String text =
        StatusText.render(
            StatusAssembly.assemble(snapshot),
            new StatusText.Options(false, Style.PLAIN, Instant.EPOCH));

    assertThat(text)
        .contains("Hibernating", "upm start orders -n shop")
        .doesNotContain("not Ready", "Problems", "Wait a moment", "upm connect");
  }

  @Test
  void theSourceOfAMoveNamesItsTargetInsteadOfHowToStartIt() {
    Snapshot snapshot = Snapshots.crashed();
    UnitSet set = snapshot.set().orElseThrow();
    set.setSpec(set.getSpec().toBuilder().hibernate(true).build());
    set.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_MOVED_TO, "west/shop"));

    String text =
        StatusText.render(
            StatusAssembly.assemble(snapshot),
            new StatusText.Options(false, Style.PLAIN, Instant.EPOCH));

    assertThat(text).contains("west/shop").doesNotContain("upm start");
  }
}
