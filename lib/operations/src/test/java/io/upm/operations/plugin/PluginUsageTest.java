package io.upm.operations.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Plugin;
import io.upm.api.TestManifests;
import io.upm.api.UnitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class PluginUsageTest {
  private final Plugin plugin =
      Serialization.unmarshal(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: Plugin
          metadata: {name: acme}
          status:
            version: "1.1.0"
            digest: "sha256:b"
            unitSets: 7
            versions:
              - {version: "1.1.0", digest: "sha256:b", engine: acme, unitSets: 7}
              - {version: "1.0.0", digest: "sha256:a", engine: acme, unitSets: 0}
          """,
          Plugin.class);

  @Test
  void countsWhatIsThereNowAndNotWhatTheStatusSays() {
    assertThat(PluginUsage.count(plugin, List.of())).isZero();
    assertThat(
            PluginUsage.count(
                plugin,
                List.of(
                    TestManifests.set(),
                    TestManifests.set("spec/plugin={version: '1.0.0'}"),
                    TestManifests.set("spec/plugin={version: '3.0.0'}"),
                    TestManifests.set("spec/type=other"),
                    leaving())))
        .isEqualTo(2);
  }

  private static UnitSet leaving() {
    UnitSet set = TestManifests.set();
    set.getMetadata().setDeletionTimestamp("2026-11-21T12:00:00Z");
    return set;
  }
}
