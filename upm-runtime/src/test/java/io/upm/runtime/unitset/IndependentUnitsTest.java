package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndependentUnitsTest {
  @Test
  void severalUnitsWithoutATopologyGetAWarning() {
    assertThat(warning("spec/units=3").orElseThrow().getMessage())
        .contains(
            "independent servers", "db-headless-svc", "spec.topology.mode to one of: pair, quorum");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec/units=1",
        "spec/topology={mode: pair}",
        "spec/env=[{name: ARCH_MODE, value: single}]",
        "metadata/labels={upm.api/service.arch.mode: pair}"
      })
  void oneUnitOrAChosenModeGetsNone(String change) {
    assertThat(warning(change)).isEmpty();
  }

  private static Optional<Condition> warning(String change) {
    var world = new SetWorld(change);
    world.run();
    return Conditions.find(world.set.getStatus().conditions(), "IndependentUnits");
  }
}
