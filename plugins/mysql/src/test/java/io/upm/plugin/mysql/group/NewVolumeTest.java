package io.upm.plugin.mysql.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.WaitFor;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All members were down, and some come back with empty volumes. {@code a} was the primary. */
class NewVolumeTest {
  private final GroupModel model = new GroupModel("a", "b", "c");

  @BeforeEach
  void run() {
    assertThat(model.settle()).isInstanceOf(Nothing.class);
    model.write();
    assertThat(model.settle()).isInstanceOf(Nothing.class);
    model.servers.values().forEach(GroupModel.Server::stop);
    model.servers.values().forEach(server -> server.up = true);
  }

  private void empty(String... names) {
    for (String name : names) {
      model.server(name).uuid = GroupModel.uuid(name + " on a new volume");
      model.server(name).executed = GtidSet.EMPTY;
    }
  }

  private WaitFor waits() {
    Decision decision = model.decide();
    assertThat(decision).isInstanceOf(WaitFor.class);
    return (WaitFor) decision;
  }

  @Test
  void oneIsClonedFromTheOthers() {
    empty("c");

    assertThat(model.settle()).isInstanceOf(Nothing.class);

    assertThat(model.server("c").executed).isEqualTo(model.server("a").executed);
    assertThat(model.server("c").executed.isEmpty()).isFalse();
    assertThat(model.living())
        .singleElement()
        .satisfies(team -> assertThat(team.members).hasSize(3));
  }

  /**
   * Transactions that the others had not persisted when they died were only on the primary's disk.
   */
  @Test
  void thatOfThePrimaryIsMissed() {
    empty("a");

    assertThat(waits().predicate()).contains("a has lost its data");
  }

  @Test
  void thoseOfMostMembersAreMissed() {
    empty("b", "c");

    assertThat(waits().predicate()).contains("b has lost its data, c has lost its data");
  }

  @Test
  void withoutAnyDataTheUserDecidesWhetherToStartEmpty() {
    empty("a", "b", "c");

    WaitFor wait = waits();
    assertThat(wait.predicate()).contains("Every data directory is new");
    assertThat(wait.unblock())
        .contains("restore a backup into another UnitSet")
        .contains("upm promote NAME --to a --accept-data-loss");
    assertThat(model.living()).isEqualTo(List.of());

    model.promote("a", model.memory.epoch());
    assertThat(model.settle()).isInstanceOf(Nothing.class);
  }
}
