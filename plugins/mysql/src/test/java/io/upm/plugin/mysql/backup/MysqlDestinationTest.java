package io.upm.plugin.mysql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.upm.host.codec.RecordCodec;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.spi.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A schedule's destination is validated when the schedule is applied, not when it first runs. */
class MysqlDestinationTest {
  @Test
  void isRefusedBeforeAnythingIsBegun() {
    assertThat(problems(LogicalBackup.Parameters.class, "s3://backups/mysql/")).isEmpty();
    assertThat(problems(LogicalBackup.Parameters.class, "backups/mysql"))
        .extracting(Problem::sentence)
        .containsExactly(
            "spec.parameters.destination: \"backups/mysql\" is not allowed: text, a location such as"
                + " s3://bucket/folder/");
    assertThat(problems(LogicalBackup.Parameters.class, "https://s3.example.com/backups"))
        .hasSize(1);
    assertThat(problems(BackupParameters.class, "backups/mysql")).hasSize(1);
  }

  private static List<Problem> problems(Class<? extends Record> wanted, String destination) {
    var parameters =
        JsonNodeFactory.instance
            .objectNode()
            .put("destination", destination)
            .put("endpoint", "https://s3.example.com:9000")
            .put("compression", "zstd")
            .put("encryption", "aes256");
    return new RecordCodec(wanted.getClassLoader())
        .read(wanted, parameters, "spec.parameters")
        .problems();
  }
}
