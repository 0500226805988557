package io.upm.plugin.elasticsearch.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.topology.Decision;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VotingExclusionsTest {
  private final SimulatedNodeSet model = new SimulatedNodeSet(1);

  /** Reconciles without letting a server join, and without deleting a Pod. */
  private Decision scaleTo(int units) {
    model.units = units;
    IntStream.range(0, 12).forEach(_ -> model.reconcile());
    return model.reconcile();
  }

  @Test
  void unitsThatFirstJoinAfterTheirReleaseGetNoVote() {
    model.settle();
    scaleTo(3);
    assertThat(scaleTo(1)).isInstanceOf(Decision.Nothing.class);

    model.advanceServers();

    assertThat(model.voterNames()).containsExactly("es-0");
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.volumes).containsOnlyKeys("es-0");
    assertThat(model.votingExclusions).isEmpty();
  }

  @Test
  void unitThatReturnsAfterItsReleaseGetsNoVote() {
    model.units = 3;
    model.settle();
    model.down.add("es-2");
    scaleTo(2);
    model.advanceServers();
    assertThat(scaleTo(2)).isInstanceOf(Decision.Nothing.class);

    model.down.clear();
    model.advanceServers();

    assertThat(model.voterNames()).doesNotContain("es-2");
  }

  @Test
  void unitThatIsAddedAgainMayVoteWhileTheOthersStayExcluded() {
    model.settle();
    scaleTo(3);
    scaleTo(1);

    model.units = 2;
    for (int round = 0; round < 12; round++) {
      model.reconcile();
      assertThat(model.votingExclusions).contains("es-2");
    }

    assertThat(model.votingExclusions).containsExactly("es-2");
  }

  @Test
  void entryOfAnotherSetIsClearedOnlyWhenThatSetHasNoNodeLeft() {
    model.settle();
    model.otherNodes.add("extra-0");
    model.votingExclusions.add("extra-1");
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.votingExclusions).containsExactly("extra-1");

    model.otherNodes.clear();
    model.settle();

    assertThat(model.votingExclusions).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "id0, es-0, es-0",
    "id0, _absent_, es-0",
    "_absent_, es-1, es-1",
    "id1, es-1, es-1",
    "id1, _absent_, id1",
    "replaced, es-0, replaced"
  })
  void exclusionNamesTheNodeThatItAppliesTo(String id, String name, String expected) {
    JsonValue exclusion =
        JsonValue.parse("{\"node_id\": \"%s\", \"node_name\": \"%s\"}".formatted(id, name));
    assertThat(ClusterStateReader.excludedNode(exclusion, Map.of("id0", "es-0")))
        .isEqualTo(expected);
  }
}
