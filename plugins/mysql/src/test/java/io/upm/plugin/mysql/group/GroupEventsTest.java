package io.upm.plugin.mysql.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.event.ReportedEvents;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Nothing;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests scheduled events in a group, where a secondary has all of them disabled. */
class GroupEventsTest {
  private static final int ROUNDS = 20;

  private final GroupModel model = new GroupModel("a", "b", "c");

  private Decision untilCall() {
    for (int round = 0; round < ROUNDS; round++) {
      model.expel();
      Decision decision = model.decide();
      if (decision instanceof Call) {
        return decision;
      }
      model.apply(decision);
    }
    return model.decide();
  }

  @Test
  void runOnTheNewPrimary() {
    model.settle();
    model.events = Map.of("a", new ReportedEvents(GroupModel.uuid("a"), false, "shop.purge"));
    assertThat(model.settle()).isInstanceOf(Nothing.class);
    model.server("a").stop();
    model.events =
        Map.of("b", new ReportedEvents(GroupModel.uuid("b"), true, "shop.purge,shop.report"));

    assertThat(untilCall())
        .isInstanceOfSatisfying(
            Call.class,
            call -> {
              assertThat(call.node()).isEqualTo("b");
              assertThat(call.parameters()).containsEntry("disabled", "shop.purge");
            });
  }
}
