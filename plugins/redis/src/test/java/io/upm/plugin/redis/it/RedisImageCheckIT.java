package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.RedisInstances;
import io.upm.plugin.redis.SentinelPlugin;
import io.upm.plugin.redis.sentinel.SentinelEngine;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lets each image's server check an upgrade to that image. */
final class RedisImageCheckIT {
  static Stream<String> images() {
    return Stream.concat(RedisImages.REDIS.all().stream(), RedisImages.VALKEY.all().stream());
  }

  @ParameterizedTest
  @MethodSource("images")
  void theServerJudgesTheWholeConfigurationInEachMode(String image) throws Exception {
    for (String mode : List.of(RedisEngine.SENTINEL_MODE, RedisEngine.CLUSTER_MODE)) {
      try (RedisUnit unit = RedisUnit.make(image, mode, 0)) {
        TestCertificate.make(unit.box().root()).write(unit.certificates());
        unit.configure(Map.of());
        check(unit);
        assertThat(unit.box().isRunning()).isFalse();

        Files.writeString(
            RedisDataLayout.of(unit.instance()).configuration(),
            "removed-setting yes\n",
            StandardOpenOption.APPEND);
        assertThatThrownBy(() -> check(unit))
            .hasMessageContainingAll("doesn't start", "removed-setting");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aSentinelNeedsAServerThatRuns(String image) {
    RedisInstances sentinel =
        RedisInstances.anInstance().sentinel().settings(Map.of(SentinelEngine.REPLICATION, "db"));
    try (RedisUnit unit = RedisUnit.make(image, sentinel, new SentinelPlugin())) {
      unit.configure(Map.of());
      check(unit);

      String server = "/usr/local/bin/" + RedisEdition.program(unit.instance(), "server");
      unit.box().exec("0:0", List.of("cp", "--remove-destination", "/bin/false", server));
      assertThatThrownBy(() -> check(unit)).hasMessageContaining("server doesn't run");
    }
  }

  private static void check(RedisUnit unit) {
    unit.lifecycle().checkUpgrade(unit.instance(), unit.instance().version());
  }
}
