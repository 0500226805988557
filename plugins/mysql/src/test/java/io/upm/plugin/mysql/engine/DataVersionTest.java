package io.upm.plugin.mysql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlInstances;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers the cases that real servers don't produce on demand. {@code UpgradeIT} has the others. */
class DataVersionTest {
  @TempDir Path root;

  @Test
  void theHistoryCountsBeforeTheHeaderIsFlushed() throws IOException {
    Instance instance = withHeader("8.0.41", 80_041);
    assertThat(inImageOf("8.0.41").oldestReader(instance)).contains(EngineVersion.parse("8.0.35"));

    Files.writeString(
        MysqlDataLayout.of(instance).server().resolve("mysql_upgrade_history"),
        "{\"upgrade_history\":[{\"version\":\"8.0.41\"},{\"version\":\"8.4.2-2\",\"matur");

    assertThat(inImageOf("8.0.41").oldestReader(instance)).contains(EngineVersion.parse("8.4.0"));
    assertThat(inImageOf("8.0.41").holdStatus(instance)).isPresent();
  }

  @Test
  void aTagThatIsLowerThanItsServerHoldsNothing() throws IOException {
    Instance instance = withHeader("9.0", 90_001);

    assertThat(inImageOf("9.0.1").holdStatus(instance)).isEmpty();
    assertThat(inImageOf("9.0.1").oldestReader(instance)).contains(instance.version());
  }

  private Instance withHeader(String version, int id) throws IOException {
    Instance instance = MysqlInstances.anInstance().version(version).root(root).build();
    Path directory = Files.createDirectories(MysqlDataLayout.of(instance).server());
    Files.write(directory.resolve("mysql.ibd"), ByteBuffer.allocate(64).putInt(8, id).array());
    return instance;
  }

  private static DataVersion inImageOf(String version) {
    return new DataVersion(
        new InstalledServer(
            (_, _, _) -> new ProcessRunner.Result(0, "mysqld  Ver " + version + " for Linux")));
  }
}
