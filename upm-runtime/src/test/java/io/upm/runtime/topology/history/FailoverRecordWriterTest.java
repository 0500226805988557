package io.upm.runtime.topology.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.FailoverRecord;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailoverRecordWriterTest {
  @Test
  void restoredRecordsAreTheOldestOfTheirTopology() {
    var owner = new Unit();
    owner.setMetadata(new ObjectMetaBuilder().withName("db").withUid("uid").build());
    FailoverRecord own = record("db", 2);
    own.getMetadata().setOwnerReferences(List.of(Owners.controller(owner)));
    FailoverRecord restored = record("db", 9);

    assertThat(FailoverRecordWriter.historyOf(owner, List.of(own, record("other", 1), restored)))
        .containsExactly(restored, own);
  }

  private static FailoverRecord record(String topology, int epoch) {
    var record = new FailoverRecord();
    record
        .getMetadata()
        .setLabels(
            Map.of(
                Names.LABEL_TOPOLOGY_KIND,
                "Unit",
                Names.LABEL_TOPOLOGY,
                topology,
                Names.LABEL_EPOCH,
                Integer.toString(epoch)));
    return record;
  }
}
