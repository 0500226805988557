package io.upm.plugin.redis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SentinelConfigTest {
  private static List<Problem> problems(Map<String, String> settings) {
    return new SentinelConfig()
        .check(new ConfigInput(RedisInstances.anInstance().settings(settings).build(), Map.of()));
  }

  @Test
  void namesAllVariablesThatAreWrong() {
    assertThat(problems(Map.of("REDIS_MASTER_NAME", "my master")))
        .extracting(Problem::field)
        .containsExactly("spec.env.REDIS_REPLICATION_NAME", "spec.env.REDIS_MASTER_NAME");
    assertThat(problems(Map.of("REDIS_REPLICATION_NAME", "db", "REDIS_MASTER_NAME", " ")))
        .isEmpty();
  }

  @Test
  void peerTlsIsRenderedOnlyIfItIsOn() {
    var instance =
        RedisInstances.anInstance().settings(Map.of("REDIS_REPLICATION_NAME", "db")).build();
    var config = new SentinelConfig();

    assertThat(config.render(new ConfigInput(instance, Map.of("peer_tls", "ON"))))
        .anyMatch(file -> file.content().contains("peer_tls yes"));
    assertThat(config.render(new ConfigInput(instance, Map.of())))
        .as("the files of an existing set don't change")
        .noneMatch(file -> file.content().contains("peer_tls"));
  }

  /**
   * Otherwise they would never match what the Sentinel reports, and would be set again and again.
   */
  @Test
  void optionsAreWrittenAsASentinelReportsThem() {
    assertThat(
            SentinelParameters.options(
                Map.of("Down_After_Milliseconds", " 08000 ", "loglevel", "debug")))
        .isEqualTo(
            Map.of(
                "down-after-milliseconds", "8000",
                "failover-timeout", "5000",
                "parallel-syncs", "1"));
  }
}
