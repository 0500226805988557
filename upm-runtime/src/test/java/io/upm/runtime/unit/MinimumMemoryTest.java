package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.spi.instance.Health;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MinimumMemoryTest {
  private static final Health READY = new Health(true, true, "", "", Map.of(), Map.of());

  private final UnitViews views = new UnitViews();

  @Test
  void staysUntilAReadyEngineReportsOtherwise() {
    views.runPod();
    views.agentReports(READY.withFact(Health.MINIMUM_MEMORY, "408Mi"));
    assertThat(recorded()).contains("408Mi");
    views.agentReports(Health.notReady("it is loading its data"));
    assertThat(recorded()).contains("408Mi");
    views.agent = Optional.empty();
    views.pod = Optional.empty();
    assertThat(recorded()).contains("408Mi");

    views.runPod();
    views.agentReports(READY);

    assertThat(recorded()).isEmpty();
  }

  private Optional<String> recorded() {
    views.unit.setStatus(views.status());
    return Conditions.find(views.unit.getStatus().conditions(), ConditionTypes.MINIMUM_MEMORY)
        .map(Condition::getMessage);
  }
}
