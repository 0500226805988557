package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import io.upm.api.EngineContainer;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnitRulesTest {
  private final AcmeEngine engine = new AcmeEngine();

  @Test
  void itsOwnValueCountsHoweverEitherSpellsTheName() {
    Unit unit = TestManifests.unit(UnitViews.BY_HAND, "spec/parameters={Max-Links: 7}");
    var shared =
        new UnitView.Sources(
            Map.of("max_links", IntNode.valueOf(3), "verbose", BooleanNode.TRUE),
            Map.of(),
            List.of());

    assertThat(UnitRules.validate(unit, EngineContainer.of(unit).orElseThrow(), engine, shared))
        .isInstanceOfSatisfying(
            UnitRules.Verdict.Valid.class,
            fine ->
                assertThat(fine.subject().parameters()).containsOnlyKeys("Max-Links", "verbose"));
  }

  @Test
  void allMistakesAreReportedAtOnce() {
    Unit unit =
        TestManifests.unit(
            UnitViews.BY_HAND,
            "metadata/name=solo.0",
            "spec/parameters={max_links: 0, verbose: [1], chunks: 1}");

    assertThat(UnitRules.check(unit, engine))
        .map(Problem::sentence)
        .satisfiesExactlyInAnyOrder(
            name -> assertThat(name).startsWith("metadata.name: "),
            shape -> assertThat(shape).startsWith("spec.parameters.verbose: "),
            value -> assertThat(value).startsWith("spec.parameters.max_links: "),
            unknown -> assertThat(unknown).endsWith("\"upm explain acme 1.2.3\" lists them"));
  }
}
