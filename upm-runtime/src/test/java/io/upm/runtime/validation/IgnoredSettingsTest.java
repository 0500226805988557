package io.upm.runtime.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.UnitSet;
import org.junit.jupiter.api.Test;

class IgnoredSettingsTest {
  @Test
  void namesTheReplacementsOfDocumentedAnnotationsAndVariables() {
    UnitSet set =
        Serialization.unmarshal(
            """
            metadata:
              annotations: {unit-operator.io/backup-enabled: "true", unit-operator.io/monitoring-enabled: "true", unit-operator.io/maintenance-window: sunday}
            spec: {type: acme, units: 1, env: [{name: SSL_MODE, value: REQUIRED}]}
            """,
            UnitSet.class);

    assertThat(IgnoredSettings.of(set))
        .hasSize(4)
        .asString()
        .contains("require_tls", "spec.backup.store", "spec.podMonitor", "spec.maintenanceWindow");
  }
}
