package io.upm.plugin.mysql.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.EngineVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MysqlImportCheckTest {
  @ParameterizedTest
  @CsvSource({
    "8.0.22, true",
    "8.0.31-google, true",
    "8.4.9, true",
    "8.0.21, false",
    "5.7.44-log, false",
    "9.1.0, false",
    "10.11.6-MariaDB, false"
  })
  void importsFromTheSameOrAnOlderSeries(String source, boolean supported) {
    assertThat(MysqlImportCheck.isSupported(source, EngineVersion.parse("8.4.5")))
        .isEqualTo(supported);
  }
}
