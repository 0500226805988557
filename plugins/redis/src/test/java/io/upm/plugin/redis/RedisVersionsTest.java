package io.upm.plugin.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.EngineVersion;
import java.time.LocalDate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisVersionsTest {
  private final RedisPlugin plugin = new RedisPlugin();

  @ParameterizedTest
  @CsvSource({
    "8.0.2, '', redis:8.0.2",
    "8.0.2, valkey, valkey/valkey:8.0.2",
    "9.1.0-alpine, valkey, valkey/valkey:9.1.0-alpine",
    "9.1.0+valkey, valkey, valkey/valkey:9.1.0",
    "9.1.0, '',",
    "7.2.5, valkey,"
  })
  void theEditionSelectsTheImage(String text, String edition, @Nullable String image) {
    EngineVersion version = plugin.descriptor().qualify(EngineVersion.parse(text), edition);

    assertThat(plugin.descriptor().seriesOf(version).map(series -> series.imageOf(version)))
        .isEqualTo(Optional.ofNullable(image));
  }

  @ParameterizedTest
  @CsvSource({
    "7.0.15, 9.1.0+valkey, true",
    "7.2.16, 8.1.1+valkey, true",
    "7.4.0, 9.1.0+valkey, false",
    "8.0.2, 8.0.2+valkey, false",
    "8.1.1+valkey, 8.8.0, false",
    "8.8.0, 7.0.15, true"
  })
  void onlyRedisFromBeforeTheForkCanChangeItsEdition(String from, String to, boolean allowed) {
    assertThat(plugin.versionObstacle(EngineVersion.parse(from), EngineVersion.parse(to)).isEmpty())
        .isEqualTo(allowed);
  }

  @Test
  void eachEditionHasItsOwnEndOfLife() {
    assertThat(plugin.endOfLife(EngineVersion.parse("8.0.6"))).contains(LocalDate.of(2026, 12, 1));
    assertThat(plugin.endOfLife(EngineVersion.parse("8.0.6+valkey")))
        .contains(LocalDate.of(2027, 9, 15));
  }

  @Test
  void valkeyLacksLaterRedisValuesAndReservesItsOwnNamesForCredentials() {
    EngineVersion valkey = EngineVersion.parse("9.1.0+valkey");

    assertThat(plugin.parameters(valkey).find("maxmemory-policy").orElseThrow().range().values())
        .contains("allkeys-lru")
        .doesNotContain("allkeys-lrm");
    assertThat(plugin.insteadOfParameter("primaryauth", valkey)).isPresent();
  }
}
