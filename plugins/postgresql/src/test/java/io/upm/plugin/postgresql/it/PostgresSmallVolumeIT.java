package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.CloneStandby;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Tests a re-clone on a volume that has no space for a second copy of the data. */
class PostgresSmallVolumeIT {
  @Test
  void onlyAnOutdatedStandbyIsReclonedOnAVolumeThatIsSixtyPercentFull() throws IOException {
    String image = PostgresUnit.IMAGES.all().getLast();
    try (var primary = new PostgresUnit(image);
        var standby = new PostgresUnit(image, PostgresEngine.STANDALONE, 1, 400)) {
      // Each row takes a page, so the table has 200 MiB, and needs little WAL.
      primary
          .start()
          .sql(
              "CREATE TABLE t WITH (fillfactor = 10) AS SELECT repeat('x', 500) AS v FROM generate_series(1, 25600)");
      standby.configure();
      standby.run("clone", cloneOf(primary, "keep"));
      StandbyStart.createStandbySignal(standby.layout().data());
      File volume = standby.layout().data().toFile();
      assertThat(100 - 100 * volume.getUsableSpace() / volume.getTotalSpace()).isBetween(57L, 75L);
      var ofOldData = Files.createFile(standby.layout().data().resolve("old"));
      primary.sql("INSERT INTO t VALUES ('missed')");

      assertThatThrownBy(() -> standby.run("clone", cloneOf(primary, "keep")))
          .hasMessageContaining("free");
      assertThat(ofOldData).exists();

      standby.run("clone", cloneOf(primary, "delete"));
      assertThat(ofOldData).doesNotExist();
      assertThat(standby.start().value("SELECT count(*) FROM t")).isEqualTo("25601");
    }
  }

  private static CloneStandby.Parameters cloneOf(PostgresUnit donor, String oldData) {
    var at = donor.endpoint();
    return new CloneStandby.Parameters(
        at.name(), "true", at.host(), "" + at.port(), oldData, /* epoch= */ "1");
  }
}
