package io.upm.plugin.mysql.replication;

import static io.upm.plugin.mysql.replication.MysqlModel.preferring;
import static io.upm.plugin.mysql.replication.MysqlModel.uuid;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.event.ReportedEvents;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Memory;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests scheduled events on the source. A replica has all of them disabled. */
final class SourceEventsTest extends DecideScene {
  private static final int STEPS = 60;

  private static ReportedEvents left(String server) {
    return new ReportedEvents(uuid(server), true, "shop.purge,shop.report");
  }

  private void known() {
    model.events = Map.of("a", new ReportedEvents(uuid("a"), false, "shop.purge"));
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rpl_async", "rpl_semi_sync"})
  void runOnTheServerThatTookOverOnceItIsOpen(String mode) {
    running(mode);
    known();
    model.spec = preferring("b", model.spec);
    model.events = Map.of("b", left("b"));

    Decision last = model.settle(STEPS);

    assertThat(last)
        .isInstanceOfSatisfying(
            Call.class,
            call -> {
              assertThat(call.node()).isEqualTo("b");
              assertThat(call.parameters()).containsEntry("disabled", "shop.purge");
            });
    assertThat(model.open()).extracting(server -> server.name).containsExactly("b");
  }

  /** ALTER EVENT would block like any other write. */
  @Test
  void waitUntilTheirSourceHasItsReplicas() {
    running("rpl_semi_sync");
    var facts = new HashMap<>(model.memory.facts());
    facts.put("events", "uuid-z z shop.purge");
    model.memory =
        new Memory(model.memory.epoch(), model.memory.source(), model.memory.intent(), facts);
    model.events = Map.of("a", left("a"));
    model.server("b").reachable = false;
    model.server("c").reachable = false;
    assertThat(model.settle(ROUNDS)).isNotInstanceOf(Call.class);

    model.server("b").reachable = true;

    assertThat(model.settle(ROUNDS)).isInstanceOf(Call.class);
  }

  @Test
  void ignoresEventsOfAPreviousServer() {
    running("rpl_semi_sync");
    known();
    Map<String, String> facts = model.memory.facts();
    model.events = Map.of("a", new ReportedEvents(uuid("z"), false, ""));

    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.facts()).isEqualTo(facts);
  }
}
