package io.upm.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import io.upm.testkit.paper.PairSpec;
import io.upm.testkit.paper.PaperPair;
import io.upm.testkit.paper.PaperPair.Pages;
import io.upm.testkit.simulation.GuardProperty.Guard;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GuardPropertyTest {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final PairSpec SPEC =
      new PaperPair()
          .specFor(
              SetView.of(
                      "p", "pair", NAMES.stream().map(name -> new Endpoint(name, name, 1)).toList())
                  .build(),
              Optional.empty())
          .orElseThrow();

  /** Each guard asks that the other sheets have pages. A careless one overlooks unknown sheets. */
  private static final class Guarded extends PaperPair {
    private final List<Guard> careless;

    Guarded(Guard... careless) {
      this.careless = List.of(careless);
    }

    @Override
    public Decision decide(PairSpec spec, Pages observed, Memory memory) {
      return isOpen(Guard.DESTRUCTIVE_DECISION, observed, "")
          ? new Decision.Perform(new Step("shred", "c", Map.of(), "There are enough copies."))
          : new Decision.Nothing();
    }

    @Override
    public TopologyReport report(PairSpec spec, Pages observed, Memory memory) {
      return new TopologyReport(
          NAMES.stream()
              .map(name ->
                  new NodeReport(
                      name,
                      "Copy",
                      isOpen(Guard.NODE_READY, observed, name),
                      "",
                      OptionalLong.empty(),
                      "",
                      Optional.empty(),
                      Map.of(
                          NodeReport.NEEDED,
                          isOpen(Guard.RESTART, observed, name) ? "" : "another sheet is blank")))
              .toList(),
          isOpen(Guard.TOPOLOGY_READY, observed, ""),
          "");
    }

    private boolean isOpen(Guard guard, Pages observed, String sheet) {
      return observed.counts().entrySet().stream()
          .filter(other -> !other.getKey().equals(sheet))
          .allMatch(other ->
              other.getValue().value().map(pages -> pages > 0).orElse(careless.contains(guard)));
    }
  }

  @Test
  void acceptsGuardsThatStayClosed() {
    GuardProperty<PairSpec, Pages> guards = guardsOf(new Guarded());

    guards.check(SPEC, withPagesOfC(1), Memory.EMPTY);
    assertThat(guards.exercised()).as("with open guards only").isEmpty();
    guards.check(SPEC, withPagesOfC(0), Memory.EMPTY);

    assertThat(guards.exercised()).containsExactly(Guard.values());
  }

  @ParameterizedTest
  @EnumSource
  void findsAGuardThatTakesUnknownForGood(Guard guard) {
    assertThatThrownBy(
            () -> guardsOf(new Guarded(guard)).check(SPEC, withPagesOfC(0), Memory.EMPTY))
        .hasMessageStartingWith("the guard " + guard)
        .hasMessageContaining("opens with [counts] of [c] unknown");
  }

  @Test
  void findsAGuardThatTakesAnEmptyAnswerForGood() {
    GuardProperty<PairSpec, Pages> guards =
        guardsOf(new Guarded())
            .withBadObservation("no sheets", all -> new Pages(Map.of(), all.at()));

    assertThatThrownBy(() -> guards.check(SPEC, withPagesOfC(0), Memory.EMPTY))
        .hasMessageContaining("opens with no sheets");
  }

  @Test
  void acceptsOnlyTheIntendedOpenings() {
    GuardProperty<PairSpec, Pages> guards =
        guardsOf(new Guarded(Guard.RESTART)).except(opening -> opening.node().equals("a"));

    assertThatThrownBy(() -> guards.check(SPEC, withPagesOfC(0), Memory.EMPTY))
        .hasMessageStartingWith("the guard RESTART of b");
  }

  @Test
  void namesTheComponentsIfOneIsMisspelled() {
    var guards = new GuardProperty<>(new Guarded()).withNodeSource("count");

    assertThatThrownBy(() -> guards.check(SPEC, withPagesOfC(0), Memory.EMPTY))
        .hasMessage("Pages has no component count. It has [counts, at].");
  }

  private static GuardProperty<PairSpec, Pages> guardsOf(Guarded manager) {
    return new GuardProperty<>(manager)
        .withNodeSource("counts")
        .withDestructiveDecisions((decision, _) -> decision instanceof Decision.Perform);
  }

  private static Pages withPagesOfC(int pages) {
    Reading<Integer> one = Reading.of(1, Instant.EPOCH);
    return new Pages(
        Map.of("a", one, "b", one, "c", Reading.of(pages, Instant.EPOCH)), Instant.EPOCH);
  }
}
