package io.upm.cli.text;

import io.upm.cli.Golden;
import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.runtime.plan.Forecasts;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanTextTest {
  @Test
  void showsWhatAnotherVersionAndAParameterDo() {
    ObjectPlan plan = new Forecasts().newVersionAndParameter();

    Golden.assertMatches("plan.txt", PlanText.render(new PlanView(List.of(plan)), Style.PLAIN));
  }
}
