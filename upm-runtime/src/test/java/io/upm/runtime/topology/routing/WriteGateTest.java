package io.upm.runtime.topology.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.routing.WriteGate.Action;
import io.upm.runtime.topology.routing.WriteGate.Promotion;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport.Route;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The primary moves from a to b. */
final class WriteGateTest {
  private static final Optional<String> OLD = Optional.of("a");
  private static final Optional<String> NEW = Optional.of("b");
  private static final Memory CHOSEN = Memory.EMPTY.withSource("b");
  private static final Intent NAMES_SUCCESSOR =
      new Intent("switchover", "b", 1, Instant.EPOCH, Instant.EPOCH, Map.of(Intent.SUCCESSOR, "b"));

  @Test
  void clientsReachTheNewPrimaryOnlyOnceItIsWritable() {
    var gate = new WriteGate(withoutPrimary("a"), CHOSEN);

    assertThat(gate.decide("b", OLD, Promotion.IN_PROGRESS)).isEqualTo(Action.KEEP_SELECTION);
    assertThat(gate.decide("b", OLD, Promotion.DELAYED)).isEqualTo(Action.SELECT_NOTHING);
    assertThat(gate.decide("b", Optional.empty(), Promotion.IN_PROGRESS))
        .isEqualTo(Action.KEEP_SELECTION);
    assertThat(gate.decide("b", OLD, Promotion.DONE)).isEqualTo(Action.SELECT_TARGET);
  }

  @Test
  void clientsNeverStayWithAnOldPrimaryThatAcceptsConnections() {
    var restarted = new WriteGate(withoutPrimary(), CHOSEN.withIntent(NAMES_SUCCESSOR));
    var handedOver = new WriteGate(withoutPrimary(), CHOSEN);

    assertThat(restarted.decide("b", OLD, Promotion.IN_PROGRESS)).isEqualTo(Action.SELECT_NOTHING);
    assertThat(handedOver.decide("b", OLD, Promotion.IN_PROGRESS)).isEqualTo(Action.SELECT_TARGET);
  }

  @Test
  void aPrimaryThatIsWritableOrUnknownGetsItsClients() {
    var writable = new Routes(Map.of("b", Route.READWRITE), Set.of("a"), false, Optional.empty());

    assertThat(new WriteGate(writable, CHOSEN).decide("b", OLD, Promotion.DELAYED))
        .isEqualTo(Action.SELECT_TARGET);
    assertThat(new WriteGate(withoutPrimary("a", "b"), CHOSEN).decide("b", OLD, Promotion.DELAYED))
        .isEqualTo(Action.SELECT_TARGET);
  }

  @Test
  void aSuccessorThatIsNamedBeforeItIsPersistedGetsAndKeepsItsClients() {
    Memory fencing = Memory.EMPTY.withSource("a").withIntent(NAMES_SUCCESSOR);

    assertThat(new WriteGate(withoutPrimary("a"), fencing).decide("b", OLD, Promotion.IN_PROGRESS))
        .isEqualTo(Action.SELECT_TARGET);
    assertThat(new WriteGate(withoutPrimary("a"), CHOSEN).decide("b", NEW, Promotion.DELAYED))
        .isEqualTo(Action.SELECT_TARGET);
  }

  private static Routes withoutPrimary(String... unreachable) {
    return new Routes(Map.of(), Set.of(unreachable), false, NEW);
  }
}
