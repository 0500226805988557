package io.upm.runtime.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.TestManifests;
import java.util.List;
import org.junit.jupiter.api.Test;

class LegacyOperatorTest {
  private static final String MARK = "metadata/finalizers=[unit-operator/unit-delete]";

  @Test
  void runsWhatItsWebhookMarkedUntilThereAreUnits() {
    assertThat(LegacyOperator.manages(TestManifests.set(MARK), List.of())).isTrue();
    assertThat(LegacyOperator.manages(TestManifests.set(), List.of())).isFalse();
  }

  /** The set's only Unit may have been deleted by hand. */
  @Test
  void doesNotRunWhatUpmHasManaged() {
    var known = TestManifests.set(MARK, "status/conditions=[{type: Valid, status: 'True'}]");

    assertThat(LegacyOperator.manages(known, List.of())).isFalse();
  }
}
