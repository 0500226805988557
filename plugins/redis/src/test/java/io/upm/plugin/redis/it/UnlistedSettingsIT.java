package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.engine.EngineVersion;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A real server checks and applies the settings that the catalog doesn't list. */
final class UnlistedSettingsIT {
  static List<String> images() {
    return RedisImages.all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void areCheckedAppliedAndReverted(String image, @TempDir Path folder) throws Exception {
    try (RedisUnit unit = RedisUnit.running(image, RedisEngine.STANDALONE, 0)) {
      TestCertificate.make(folder).write(unit.certificates());
      for (var bad :
          Map.of(
                  "no-such-setting", "1",
                  "active-defrag-max-scan-fields", "many",
                  "search.timeout", "1",
                  "tls-ciphers", "nonsense")
              .entrySet()) {
        assertThatThrownBy(() -> unit.reconfigure(Map.ofEntries(bad)))
            .isInstanceOf(PluginException.class)
            .hasMessageContaining(bad.getValue().equals("nonsense") ? "TLS" : bad.getKey());
      }

      Map<String, String> live =
          Map.of("Jemalloc-Bg-Thread", "false", "latency-tracking-info-percentiles", "50 90");
      assertThat(unit.reconfigure(live)).allMatch(change -> change.impact() == Impact.DYNAMIC);
      assertThat(unit.call("CONFIG", "GET", "latency-tracking-info-*")).contains("50 90");
      assertThat(unit.reconfigure(Map.of())).allMatch(change -> change.impact() == Impact.DYNAMIC);
      assertThat(unit.call("CONFIG", "GET", "jemalloc-bg-thread")).contains("yes");

      Map<String, String> fixed = Map.of("syslog-ident", "it's \"my\" # cache");
      assertThat(unit.reconfigure(fixed))
          .extracting(ParameterChange::impact)
          .containsExactly(Impact.RESTART);
      unit.stop();
      unit.start();
      assertThat(unit.call("CONFIG", "GET", "syslog-ident")).contains("it's \"my\" # cache");
      assertEverySettingIsAcceptedOrExplained(unit);
    }
  }

  private static void assertEverySettingIsAcceptedOrExplained(RedisUnit unit) throws Exception {
    var plugin = new RedisPlugin();
    EngineVersion version = unit.instance().version();
    try (RedisSession session = unit.session("admin")) {
      assertThat(session.pairs("CONFIG", "GET", "*").keySet())
          .filteredOn(name -> plugin.insteadOfParameter(name, version).isEmpty())
          .flatMap(name -> plugin.parameters(version).check(Map.of(name, "1")))
          .noneMatch(problem -> problem.toString().contains("write "));
    }
  }
}
