package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.workflows.run.WriteJournal.Seen;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks what a run does if an object is deleted before its patch. */
class WriteDecideTest {
  @Test
  void continuesWithoutAUnitThatAScaleInHasDeleted() {
    assertThat(afterDeletionOf(Unit.class, 1)).isInstanceOf(WriteDecide.Happened.class);
  }

  @Test
  void plansAgainIfNothingWasSent() {
    assertThat(afterDeletionOf(Unit.class, 0)).isInstanceOf(WriteDecide.Discard.class);
  }

  @Test
  void failsWithoutTheSet() {
    assertThat(afterDeletionOf(UnitSet.class, 1)).isInstanceOf(WriteDecide.Refuse.class);
  }

  private static WriteDecide.Choice afterDeletionOf(Class<? extends HasMetadata> kind, int sent) {
    var entry =
        new WriteJournal.Entry(
            ClusterWrite.merge(kind, "shop", "orders", HubJson.object()),
            new Seen("uid", 1, "", "1", false));
    var intent = new AuditTrail.Intent("operation.stop", "local", "shop", "orders", "Stop it.", "");
    var journal =
        new WriteJournal(
            "run", Instant.EPOCH, 1, 1, intent, true, Map.of(), List.of(entry, entry), sent);
    return WriteDecide.decide(journal, Seen.of(HubJson.object()), 1, false, Instant.EPOCH);
  }
}
