package io.upm.cli.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.runtime.preflight.UpgradeObstacle;
import org.junit.jupiter.api.Test;

class PrivilegedPreflightTest {
  @Test
  void namesOnlyTheLinksBelowTheFloor() throws Exception {
    var clusters =
        new JsonMapper()
            .readTree(
                """
                [{"name": "local"}, {"name": "east", "linkVersion": "0.3.0"},
                 {"name": "west", "linkVersion": "0.4.0"}]
                """);

    assertThat(PrivilegedPreflight.oldLinks(clusters.valueStream().toList()))
        .extracting(UpgradeObstacle::object)
        .containsExactly("Cluster east");
  }
}
