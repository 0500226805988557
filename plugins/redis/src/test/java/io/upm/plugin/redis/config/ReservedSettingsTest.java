package io.upm.plugin.redis.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReservedSettingsTest {
  private static final EngineVersion VERSION = EngineVersion.parse("7.0.15");
  private static final ParameterCatalog CATALOG = RedisParameters.of(VERSION);

  @Test
  void saysWhatToDoInsteadOfSettingsThatCanNotBeSet() {
    assertThat(ReservedSettings.alternativeTo("requirepass", VERSION))
        .hasValueSatisfying(advice -> assertThat(advice).contains("spec.secret"));
    assertThat(CATALOG.all())
        .extracting(Parameter::name)
        .allSatisfy(name -> assertThat(ReservedSettings.alternativeTo(name, VERSION)).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "lua-time-limit, busy-reply-threshold",
    "hash-max-ziplist-entries, hash-max-listpack-entries",
    "list_max_ziplist_size, list-max-listpack-size",
    "slave-serve-stale-data, replica-serve-stale-data"
  })
  void leadsPreviousNamesToPresentOnes(String former, String present) {
    assertThat(ReservedSettings.alternativeTo(former, VERSION)).hasValue("write " + present);
  }

  @ParameterizedTest
  @ValueSource(strings = {"standalone", "replication", "cluster"})
  void knowsAllThatUpmWrites(String mode) {
    var instance = RedisInstances.anInstance().mode(mode).build();
    String file =
        new RedisConfig().render(new ConfigInput(instance, Map.of())).getFirst().content();

    assertThat(file.lines())
        .filteredOn(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" ", 2)[0])
        .filteredOn(name -> CATALOG.find(name).isEmpty())
        .hasSizeGreaterThan(15)
        .allSatisfy(name ->
            assertThat(ReservedSettings.alternativeTo(name, VERSION))
                .hasValue("leave it out, as UPM sets it"));
    assertThat(ReservedSettings.alternativeTo("slaveof", VERSION)).isPresent();
  }
}
