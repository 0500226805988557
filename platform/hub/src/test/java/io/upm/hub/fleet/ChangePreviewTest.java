package io.upm.hub.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.PlanView.Fate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangePreviewTest {
  @Test
  void warnsOfANewVersionThatReplacesNoPod() {
    assertThat(warning("spec.version", Fate.KEPT))
        .hasValueSatisfying(text -> assertThat(text).contains("current image", "17.11"));
    assertThat(warning("spec.version", Fate.REPLACED)).isEmpty();
    assertThat(warning("spec.version", Fate.HELD_BACK)).isEmpty();
    assertThat(warning("spec.backup.keepFor", Fate.KEPT)).isEmpty();
  }

  private static Optional<String> warning(String field, Fate fate) {
    return ChangePreview.unchangedImageWarning(
        new PlanView.ObjectPlan(
            "UnitSet",
            "shop",
            "orders",
            PlanView.Verb.CHANGE,
            List.of(new PlanView.FieldChange(field, "17.10", "17.11")),
            List.of(),
            List.of(),
            List.of(new PlanView.UnitPlan("orders-0", fate, 0, "")),
            List.of()));
  }
}
