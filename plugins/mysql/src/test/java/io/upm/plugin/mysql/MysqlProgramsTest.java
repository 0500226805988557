package io.upm.plugin.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.ImageRequirement;
import org.junit.jupiter.api.Test;

class MysqlProgramsTest {
  @Test
  void theDefaultBackupNeedsTheProgramsOfADump() {
    String action = new MysqlPlugin().backupProfileOfNewSets("").orElseThrow().action();

    assertThat(MysqlPrograms.required())
        .filteredOn(program -> program.actions().contains(action))
        .flatMap(ImageRequirement::alternatives)
        .containsExactlyInAnyOrder("mysql", "mysqldump", "bash", "cat");
  }
}
