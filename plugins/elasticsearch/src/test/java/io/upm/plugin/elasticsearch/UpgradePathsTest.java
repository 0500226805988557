package io.upm.plugin.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.EngineVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradePathsTest {
  @ParameterizedTest
  @CsvSource({
    "7.17.0,7.17.29",
    "7.17.29,8.19.21",
    "8.19.0,9.1.0",
    "8.19.14,9.3.3",
    "8.19.21,9.5.3",
    "9.0.0,9.5.3",
    "2.19.4,3.4.0"
  })
  void allows(String from, String to) {
    assertThat(UpgradePaths.obstacle(EngineVersion.parse(from), EngineVersion.parse(to))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "7.17.29,9.5.3,a version of 8.19",
    "8.19.0,9.0.8,9.1.0 or later",
    "8.19.14,9.1.10,released after 8.19.14",
    "8.19.21,9.1.7,released after 8.19.21",
    "9.2.8,9.3.0,released after 9.2.8",
    "9.5.3,9.5.2,no downgrade",
    "7.17.29,2.19.4,same edition",
    "3.4.0,7.17.29,same edition"
  })
  void refuses(String from, String to, String reason) {
    assertThat(
            UpgradePaths.obstacle(EngineVersion.parse(from), EngineVersion.parse(to)).orElseThrow())
        .contains(reason);
  }
}
