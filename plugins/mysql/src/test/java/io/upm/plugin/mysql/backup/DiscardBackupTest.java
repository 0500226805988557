package io.upm.plugin.mysql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.backup.pitr.BackupArchive;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiscardBackupTest {
  @Test
  void onlyWhatTheMethodsPutBelongsToABackup() {
    assertThat(List.of("data.sql", "data.tar", "binlog.000012"))
        .allMatch(BackupArchive::isBackupObject);
    assertThat(List.of("a/b/data.sql", "photo.jpg", "binlog.index"))
        .noneMatch(BackupArchive::isBackupObject);
  }
}
