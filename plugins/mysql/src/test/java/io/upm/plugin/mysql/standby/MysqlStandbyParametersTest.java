package io.upm.plugin.mysql.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.standby.ConfiguredParameters;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.config.MysqlConfig;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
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

class MysqlStandbyParametersTest {
  @TempDir Path volumes;

  @Test
  void hasTheUsersParametersButNothingThatIdentifiesTheUnit() throws IOException {
    var given =
        Map.of("max_connections", "400", "superuser_networks", "none", "ft_min_word_len", "2");
    assertThat(read("east", 0, given).values())
        .containsAllEntriesOf(given)
        .isEqualTo(read("west", 1, given).values());
  }

  private ConfiguredParameters read(String set, int ordinal, Map<String, String> parameters)
      throws IOException {
    Path folder = Files.createDirectory(volumes.resolve(set));
    var instance =
        new Instance(
            new Instance.Identity(set, set, set + "-" + ordinal, ordinal, set),
            EngineVersion.parse("8.4.2"),
            "rpl_semi_sync",
            new Limits(4L << 30, 1000),
            new Layout(folder, folder, folder, Map.of()),
            Map.of(),
            Map.of(),
            List.of());
    for (ConfigFile file : new MysqlConfig().render(new ConfigInput(instance, parameters))) {
      Files.writeString(folder.resolve(file.path()), file.content());
    }
    var agent = new IdleAgent(_ -> Optional.empty());
    return new MysqlStandby(agent, new BinlogArchiver(agent)).parameters(instance).orElseThrow();
  }
}
