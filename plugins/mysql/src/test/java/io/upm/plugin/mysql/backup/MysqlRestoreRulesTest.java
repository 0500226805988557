package io.upm.plugin.mysql.backup;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.backup.pitr.MysqlRestoreRules;
import io.upm.spi.engine.EngineVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MysqlRestoreRulesTest {
  @ParameterizedTest
  @CsvSource({"8.0.33, 8.0.33", "8.0.33, 8.0.41", "8.4.1, 8.4.5", "9.0.1, 9.7.4"})
  void aBackupGoesToItsVersionAndLaterOnesOfItsSeries(String backup, String here) {
    assertThatCode(() -> MysqlRestoreRules.checkVersion(backup, EngineVersion.parse(here)))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"8.0.41, 8.0.33", "8.0.33, 8.4.5", "8.4.5, 9.7.4", "9.7.4, 8.0.33"})
  void aBackupIsRefusedByEarlierVersionsAndOtherSeries(String backup, String here) {
    assertThatThrownBy(() -> MysqlRestoreRules.checkVersion(backup, EngineVersion.parse(here)))
        .hasMessageContaining("a backup of MySQL %s can be restored".formatted(backup))
        .hasMessageContaining("but not on " + here);
  }

  @ParameterizedTest
  @CsvSource({"8.0.33, 8.0.33", "8.0.33, 8.4.5", "8.0.41, 9.7.4"})
  void oneOfADatabaseGoesToItsVersionAndAllLaterOnes(String backup, String here) {
    assertThatCode(() -> MysqlRestoreRules.checkNotOlder(backup, EngineVersion.parse(here)))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"8.0.41, 8.0.33", "9.7.4, 8.4.5"})
  void aBackupOfADatabaseIsRefusedByEarlierVersions(String backup, String here) {
    assertThatThrownBy(() -> MysqlRestoreRules.checkNotOlder(backup, EngineVersion.parse(here)))
        .hasMessage(
            "spec.parameters.source: a backup of MySQL %s can be restored on %s and later, but not on %s",
            backup, backup, here);
  }
}
