package io.upm.plugin.mysql.clone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.spi.engine.EngineVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloneRulesTest {
  private static final long MIB = 1 << 20;

  @ParameterizedTest
  @CsvSource({"0, 128", "100, 228", "1280, 1408", "10000, 11000"})
  void diskSpaceIsNeededForTheCopyAndForWhatIsWrittenMeanwhile(long mebibytes, long enough) {
    assertThatCode(() -> CloneRules.checkDiskSpace(mebibytes * MIB, enough * MIB))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> CloneRules.checkDiskSpace(mebibytes * MIB, enough * MIB - 1))
        .hasMessage(
            "the data volume has %d MiB free; a physical-backup needs %d MiB there for a copy of the"
                + " data and the changes during the copy: expand the volume, or take a logical-backup",
            enough - 1, enough);
  }

  @ParameterizedTest
  @CsvSource({
    "8.0.33, 8.0.33, true",
    "8.0.36, 8.0.33, false",
    "8.0.37, 8.0.36, false",
    "8.0.37, 8.0.41, true",
    "8.4.5, 8.4.2, true",
    "8.4.5, 8.0.41, false",
    "9.6.0, 9.7.0, false"
  })
  void dataAreCopiedBetweenReleasesThatFit(String donor, String recipient, boolean fits) {
    assertThat(CloneRules.isCompatible(EngineVersion.parse(donor), EngineVersion.parse(recipient)))
        .isEqualTo(fits);
    assertThat(CloneUnit.isCompatible(donor + "-log", recipient)).isEqualTo(fits);
  }

  @Test
  void whatWouldBeEmptyIsRefused() {
    assertThatCode(() -> CloneRules.checkEngines("")).doesNotThrowAnyException();
    assertThatThrownBy(() -> CloneRules.checkEngines("shop.old (MyISAM)"))
        .hasMessage(
            "table shop.old (MyISAM) doesn't use InnoDB, and would be empty in a clone: take"
                + " a logical-backup, or ALTER TABLE … ENGINE=InnoDB");
  }
}
