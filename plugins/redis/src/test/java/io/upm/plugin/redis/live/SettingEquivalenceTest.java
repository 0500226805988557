package io.upm.plugin.redis.live;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The right-hand values are replies of real servers to CONFIG GET. */
class SettingEquivalenceTest {
  private static final String LIMITS = "client-output-buffer-limit";
  private static final String OWN =
      "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60";

  @ParameterizedTest
  @CsvSource({
    "notify-keyspace-events, KEA, AKE",
    "notify-keyspace-events, Ex, xE",
    "notify-keyspace-events, KEg$lshzxetd, AKE",
    "notify-keyspace-events, KEAn, AKE",
    "notify-keyspace-events, KEAaocSITV, AKESTIV",
    LIMITS + ", normal 0 0 0, " + OWN,
    LIMITS + ", replica 256mb 64mb 60, " + OWN,
    LIMITS + ", pubsub 32MB 8mb 60 normal 0 0 0, " + OWN,
    LIMITS + ", normal 1k 1000b 5, normal 1000 1000 5",
    "maxmemory-policy, noeviction, noeviction"
  })
  void knowsWhatTheServerMakesOfIt(String name, String written, String said) {
    assertThat(SettingEquivalence.areEquivalent(name, written, said, OWN)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "notify-keyspace-events, KEA, KE",
    "notify-keyspace-events, Ex, xK",
    LIMITS + ", normal 0 0 0, normal 0 0 1",
    LIMITS + ", replica 256m 64mb 60, " + OWN,
    "maxmemory-policy, noeviction, allkeys-lru"
  })
  void seesWhatSomebodyChanged(String name, String written, String said) {
    assertThat(SettingEquivalence.areEquivalent(name, written, said, OWN)).isFalse();
  }
}
