package io.upm.plugin.redis.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.PluginException;
import io.upm.spi.config.ParameterChange;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which settings the action {@code set-variable} sends to the server. */
class SettingChangesTest {
  @ParameterizedTest
  @CsvSource({
    "maxmemory_policy, Allkeys-LRU, maxmemory-policy, allkeys-lru",
    "AppendOnly, No, appendonly, no",
    "MaxMemory, 100m, maxmemory, 100000000",
    "maxmemory, 100 MB, maxmemory, 104857600"
  })
  void namesAndValuesAreTheServers(String name, String value, String setting, String told) {
    assertThat(changes(Map.of(name, value)))
        .singleElement()
        .satisfies(change -> {
          assertThat(change.name()).isEqualTo(setting);
          assertThat(change.after()).isEqualTo(told);
        });
  }

  @Test
  void whatDoesNotFitIntoMemoryIsRefused() {
    assertThatThrownBy(() -> changes(Map.of("MaxMemory", "20gb")))
        .isInstanceOf(PluginException.class)
        .hasMessageStartingWith("spec.parameters.variables.maxmemory: ")
        .hasMessageContaining("is not allowed: at most");
  }

  @Test
  void oneSettingHasOneValue() {
    assertThatThrownBy(() -> changes(Map.of("maxmemory-policy", "a", "maxmemory_policy", "b")))
        .isInstanceOf(PluginException.class)
        .hasMessageContaining("each setting once");
  }

  /** The check uses the server's current value of the other setting, not UPM's default. */
  @ParameterizedTest
  @CsvSource({
    "maxmemory, 400mb, variables.maxmemory",
    "repl-backlog-size, 800mb, variables.repl-backlog-size"
  })
  void memoryIsSharedWithWhatTheServerHas(String name, String value, String refused) {
    Map<String, String> wanted = Map.of(name, value);
    Map<String, String> little = Map.of("maxmemory", "104857600", "repl-backlog-size", "1048576");
    Map<String, String> much = Map.of("maxmemory", "209715200", "repl-backlog-size", "629145599");

    assertThat(changes(wanted, little)).hasSize(1);
    assertThatThrownBy(() -> changes(wanted, much))
        .isInstanceOf(PluginException.class)
        .hasMessageStartingWith("spec.parameters." + refused + ": ");
  }

  @Test
  void aServerWithTooMuchMayHaveLessOrOtherSettings() {
    Map<String, String> much = Map.of("maxmemory", "99999999999", "repl-backlog-size", "1048576");

    assertThat(changes(Map.of("maxmemory", "50gb"), much)).hasSize(1);
    assertThat(changes(Map.of("timeout", "60"), much)).hasSize(1);
  }

  private static List<ParameterChange> changes(Map<String, String> wanted) {
    return changes(wanted, Map.of());
  }

  private static List<ParameterChange> changes(
      Map<String, String> wanted, Map<String, String> present) {
    return RedisSetVariable.changes(RedisInstances.anInstance().build(), wanted, present);
  }
}
