package io.upm.plugin.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.EngineVersion;
import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionPathTest {
  @ParameterizedTest
  @CsvSource({
    "8.0.33, 8.0.41",
    "8.0.41, 8.0.35",
    "8.4.6, 8.4.0",
    "9.7.4, 9.7.0",
    "8.0.33, 8.4.6",
    "8.4.6, 9.7.0",
    "8.4.6, 9.0.1",
    "9.1, 9.7"
  })
  void isFree(String from, String to) {
    assertThat(obstacle(from, to)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "8.0.33, 9.7.4, upgrade to 8.4 first",
    "8.4.6, 8.0.41, 8.4 or later",
    "8.0.41, 8.0.34, 8.0.35 or later",
    "8.0.33, 8.0.32, 8.0.33 or later",
    "9.0.1, 9.0.0, 9.0.1 or later",
    "9.7, 9.6.1, 9.7 or later"
  })
  void isClosed(String from, String to, String allowed) {
    assertThat(obstacle(from, to)).get().asString().startsWith(allowed);
  }

  @ParameterizedTest
  @CsvSource({"8.0.46, 2026-04-30", "8.4.11, 2032-04-30", "9.6.0, 2026-04-30", "9.7.4, 2034-04-30"})
  void onlyLtsSeriesAreMaintainedForYears(String version, LocalDate end) {
    assertThat(new MysqlPlugin().endOfLife(EngineVersion.parse(version))).contains(end);
  }

  @ParameterizedTest
  @CsvSource({
    "8.0.33, 8.0.41, true",
    "8.0.35, 8.0.41, false",
    "8.0.41, 8.4.2, true",
    "8.4.2, 8.4.6, false",
    "9.0.0, 9.0.1, true",
    "9.5.0, 9.7.0, true",
    "9.7.0, 9.7.4, false"
  })
  void onlyPatchesOfAnLtsSeriesAreReversible(String from, String to, boolean irreversible) {
    assertThat(
            new MysqlPlugin()
                .isIrreversibleUpgrade(EngineVersion.parse(from), EngineVersion.parse(to)))
        .isEqualTo(irreversible);
  }

  private static Optional<String> obstacle(String from, String to) {
    return new MysqlPlugin().versionObstacle(EngineVersion.parse(from), EngineVersion.parse(to));
  }

  @Test
  void theOnlySemiSynchronousReplicaIsNotRecloned() {
    var plugin = new MysqlPlugin();

    assertThat(plugin.reclonesConvertedUnits("rpl_semi_sync", 2)).isFalse();
    assertThat(plugin.reclonesConvertedUnits("rpl_semi_sync", 3)).isTrue();
    assertThat(plugin.reclonesConvertedUnits("rpl_async", 2)).isTrue();
  }
}
