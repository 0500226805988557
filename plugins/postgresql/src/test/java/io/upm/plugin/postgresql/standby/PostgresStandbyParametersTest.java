package io.upm.plugin.postgresql.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.standby.ConfiguredParameters;
import io.upm.plugin.postgresql.config.PostgresConfig;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Parameter;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.testkit.IdleAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresStandbyParametersTest {
  @TempDir Path volumes;

  @Test
  void hasTheUsersParametersButNothingThatIdentifiesTheUnit() throws IOException {
    Map<String, String> given =
        Map.of("Work_Mem", "1Gi", "pgaudit.log", "ddl", "init_sql", "SELECT 1");
    ConfiguredParameters east = read("east", 0, given);
    assertThat(east.values())
        .isEqualTo(read("west", 1, given).values())
        .containsEntry("work_mem", "1GB")
        .containsKey("pgaudit.log")
        .doesNotContainKey("init_sql");
    Parameter workMem = east.catalog().find("work_mem").orElseThrow();
    assertThat(east.equivalence().same(workMem, "1GB", "1048576")).isTrue();
  }

  private ConfiguredParameters read(String set, int ordinal, Map<String, String> parameters)
      throws IOException {
    Path folder = Files.createDirectory(volumes.resolve(set));
    var instance =
        new Instance(
            new Instance.Identity(set, set, set + "-" + ordinal, ordinal, set),
            EngineVersion.parse("17.5"),
            "rpl_async",
            new Limits(4L << 30, 1000),
            new Layout(folder, folder, folder, Map.of()),
            Map.of(),
            Map.of(),
            List.of());
    for (ConfigFile file : new PostgresConfig().render(new ConfigInput(instance, parameters))) {
      Files.writeString(folder.resolve(file.path()), file.content());
    }
    var agent = new IdleAgent(_ -> Optional.empty());
    return new PostgresStandby(agent).parameters(instance).orElseThrow();
  }
}
