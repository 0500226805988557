package io.upm.plugin.kit.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WriteQuorumTest {
  private static final List<String> ALL = List.of("a", "b", "c", "d");

  @Test
  void itIsProvenExactlyWhenNoWriteCanHaveMissedAllInSyncReplicas() {
    for (int needed = 0; needed <= ALL.size(); needed++) {
      var quorum = new WriteQuorum(Set.copyOf(ALL), needed);
      for (int witnesses = 0; witnesses < 16; witnesses++) {
        boolean missed = false;
        for (int confirming = 0; confirming < 16; confirming++) {
          missed |= Integer.bitCount(confirming) >= needed && (confirming & witnesses) == 0;
        }
        assertThat(quorum.isProvenBy(some(witnesses))).isEqualTo(!missed);
      }
    }
  }

  @Test
  void aReplicaThatAcknowledgesNothingProvesNothing() {
    var quorum = new WriteQuorum(Set.of("a", "b"), 1);
    assertThat(quorum.isProvenBy(List.of("a", "stranger"))).isFalse();
    assertThat(quorum.unheard(List.of("a", "stranger"))).containsExactly("b");
  }

  private static List<String> some(int bits) {
    return ALL.stream().filter(name -> ((bits >> ALL.indexOf(name)) & 1) == 1).toList();
  }
}
