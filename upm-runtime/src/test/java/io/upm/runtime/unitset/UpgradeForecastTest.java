package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeForecastTest {
  private final SetWorld world = new SetWorld();

  @Test
  void namesTheStepsBeforeAnUpgrade() {
    world.run();

    assertThat(stepsOf("spec/units=4")).isEmpty();
    assertThat(stepsOf("spec/version='1.2.4'"))
        .singleElement()
        .asString()
        .contains("checked first");
    assertThat(stepsOf("spec/version='2.0.0'")).last().asString().contains("waits for spec.backup");
    assertThat(
            stepsOf(
                "spec/version='2.0.0'",
                "metadata/annotations={upm.io/allow-irreversible-upgrade: '2.0.0'}"))
        .last()
        .asString()
        .contains("takes no backup");
  }

  private List<String> stepsOf(String... changes) {
    return UpgradeForecast.steps(world.edit(changes).view());
  }
}
