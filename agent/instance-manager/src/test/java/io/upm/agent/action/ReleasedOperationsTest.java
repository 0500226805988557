package io.upm.agent.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.ReleasedFiles;
import io.upm.agent.protocol.v1.OperationPhase;
import io.upm.agent.protocol.v1.OperationReport;
import io.upm.agent.state.StateDirectory;
import io.upm.spi.action.BackupDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the results of operations that each release's agents have stored. */
class ReleasedOperationsTest {
  @ParameterizedTest
  @MethodSource(ReleasedFiles.ALL)
  void theBackupsHaveTheirResults(ReleasedFiles release, @TempDir Path folder) throws IOException {
    var reports = new ArrayList<OperationReport>();
    for (StateDirectory volume : release.volumesIn(folder)) {
      reports.addAll(new OperationFiles(volume.operations()).read());
    }

    assertThat(reports)
        .filteredOn(report -> report.getPhase() == OperationPhase.OPERATION_SUCCEEDED)
        .filteredOn(report ->
            report.getValuesOrDefault(BackupDescriptor.LOCATION, "").startsWith("s3://backups/"))
        .extracting(OperationReport::getAction)
        .contains("physical-backup", "backup");
  }
}
