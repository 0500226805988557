package io.upm.hub.engines.clone;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Clone;
import io.upm.api.UnitSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CloneExposureTest {
  @Test
  void aScriptIsNotApprovedForANewerDatabaseWithTheSourcesName() {
    Clone masked = cloneWith("mask: SELECT 1");

    assertThat(refresh(masked, "2027-01-01T00:00:00Z")).isEqualTo(CloneExposure.ALREADY_MASKED);
    assertThat(refresh(masked, "2027-01-03T00:00:00Z")).isEqualTo(CloneExposure.AS_RESTORE);
  }

  @Test
  void aCopyOfAMaskedCloneMayChangeItsScriptUnlessOtherProjectsSeeTheResult() {
    assertThat(newScriptFor(cloneWith("mask: SELECT 1"))).isEqualTo(CloneExposure.ALREADY_MASKED);
    assertThat(newScriptFor(cloneWith("mask: SELECT 1, allowedNamespaces: [lab]")))
        .isEqualTo(CloneExposure.AS_RESTORE);
  }

  private static CloneExposure refresh(Clone clone, String sourceCreated) {
    var source = new UnitSet();
    source.getMetadata().setCreationTimestamp(sourceCreated);
    return CloneExposure.ofRefresh(clone, Optional.of(source), Optional.empty(), Optional.empty());
  }

  private static CloneExposure newScriptFor(Clone clone) {
    return CloneExposure.ofRefresh(
        clone, Optional.empty(), Optional.empty(), Optional.of("SELECT 2"));
  }

  private static Clone cloneWith(String fields) {
    return Serialization.unmarshal(
        "metadata: {creationTimestamp: '2027-01-02T00:00:00Z'}\nspec: {unitSet: orders, %s}"
            .formatted(fields),
        Clone.class);
  }
}
