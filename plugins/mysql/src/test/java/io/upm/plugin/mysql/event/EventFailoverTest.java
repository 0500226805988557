package io.upm.plugin.mysql.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventFailoverTest {
  private static final ReportedEvents OF_A = new ReportedEvents("uuid-a", false, "shop.purge");

  /** The events as a replica reports them: all are disabled. */
  private static final ReportedEvents OF_B =
      new ReportedEvents("uuid-b", true, "shop.purge,shop.report");

  private Memory memory = new Memory(3, Optional.of("a"), Optional.empty(), Map.of());
  private Instant now = Instant.parse("2026-03-04T05:06:07Z");

  private Optional<Decision> reconcile(String source, ReportedEvents seen) {
    Optional<Decision> decision = new EventFailover(memory, now, source, seen).next();
    if (decision.orElse(null) instanceof Remember remember) {
      memory = remember.memory();
    }
    return decision;
  }

  private Optional<String> problem() {
    return new EventFailover(memory, now, "b", OF_B).problem();
  }

  @Test
  void remembersOnceWhatIsDisabledWhileTheSourceRuns() {
    assertThat(reconcile("a", OF_A)).containsInstanceOf(Remember.class);
    assertThat(reconcile("a", OF_A)).isEmpty();

    assertThat(reconcile("a", new ReportedEvents("uuid-a", false, "")))
        .containsInstanceOf(Remember.class);
    assertThat(memory.facts()).containsExactly(Map.entry("events", "uuid-a a "));
  }

  @Test
  void hasAllOthersRunWhereAnotherTookOver() {
    reconcile("a", OF_A);

    assertThat(reconcile("b", OF_B)).as("written down first").containsInstanceOf(Remember.class);

    assertThat(reconcile("b", OF_B))
        .get()
        .isInstanceOfSatisfying(
            Call.class,
            call -> {
              assertThat(call.node()).isEqualTo("b");
              assertThat(call.action()).isEqualTo("enable-events");
              assertThat(call.parameters())
                  .containsOnly(
                      Map.entry("disabled", "shop.purge"),
                      Map.entry("former", "a"),
                      Map.entry("formerUuid", "uuid-a"));
            });
  }

  @Test
  void remembersItsOwnOnceTheyRun() {
    reconcile("a", OF_A);
    reconcile("b", OF_B);

    reconcile("b", new ReportedEvents("uuid-b", false, "shop.purge"));

    assertThat(memory.facts()).containsExactly(Map.entry("events", "uuid-b b shop.purge"));
  }

  @Test
  void isInTheWayOfNothingForLongAndLeavesTheRestToTheUser() {
    reconcile("a", OF_A);
    int calls = 0;
    for (int second = 0; second < 600; second++) {
      calls += reconcile("b", OF_B).orElse(null) instanceof Call ? 1 : 0;
      now = now.plus(Duration.ofSeconds(1));
    }

    assertThat(calls).isBetween(4, 60);
    assertThat(reconcile("b", OF_B)).isEmpty();
    assertThat(problem()).contains("the events of a run on b");
  }

  @Test
  void leavesThemAsTheyAreWhereNobodyKnowsWhichWereDisabled() {
    reconcile("b", OF_B);

    assertThat(reconcile("b", OF_B)).isEmpty();
    assertThat(problem()).isEmpty();
  }

  @Test
  void namesAreOneTextWhateverIsInThem() {
    String text =
        EventNames.joined(List.of(EventNames.of("shop", "purge"), EventNames.of("a.b", "c,d ü")));

    assertThat(text).isEqualTo("a%2Eb.c%2Cd+%C3%BC,shop.purge");
    assertThat(EventNames.split(text))
        .containsExactlyInAnyOrder(EventNames.of("a.b", "c,d ü"), "shop.purge");
    assertThat(EventNames.split("")).isEmpty();
    assertThat(EventNames.joined(List.of("x".repeat(9000)))).isEqualTo(EventNames.TOO_MANY);
  }
}
