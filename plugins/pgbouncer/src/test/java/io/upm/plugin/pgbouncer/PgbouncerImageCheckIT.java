package io.upm.plugin.pgbouncer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.Password;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Lets the real PgBouncer check an upgrade to its image. */
class PgbouncerImageCheckIT {
  private final PgbouncerPlugin plugin = new PgbouncerPlugin();
  private final String image = new LocalImages("pgbouncer").all().getLast();

  @AutoClose
  private final EngineBox box = new EngineBox(image, "pgbouncer", 256, plugin.descriptor());

  private record Agent(ProcessRunner processes, Accounts accounts, Clock clock)
      implements AgentContext {}

  @Test
  void refusesAnUnknownSettingAndAnotherReleaseSeries() throws IOException {
    EngineVersion version = LocalImages.version(image);
    check(version, Map.of("pool_mode", "session"));

    assertThatThrownBy(() -> check(version, Map.of("removed_setting", "1")))
        .hasMessageContainingAll("doesn't start", "removed_setting");
    assertThatThrownBy(() -> check(EngineVersion.parse("1.24.1"), Map.of()))
        .hasMessageContaining("another release series");
  }

  private void check(EngineVersion version, Map<String, String> parameters) throws IOException {
    Path root = box.root();
    Path config = Files.createDirectories(root.resolve("config"));
    var instance =
        new Instance(
            new Instance.Identity("shop", "proxy", "proxy-0", 0, box.address()),
            version,
            "",
            plugin.descriptor().minimum(),
            new Layout(root.resolve("DATA_MOUNT"), config, root.resolve("run"), Map.of()),
            Map.of(),
            Map.of(),
            List.of());
    for (ConfigFile file : plugin.config().render(new ConfigInput(instance, parameters))) {
      Files.writeString(config.resolve(file.path()), file.content());
    }
    var agent = new Agent(box, _ -> Optional.of(Password.of("secret")), Clock.systemUTC());
    try (EngineLifecycle lifecycle = plugin.lifecycle(agent)) {
      lifecycle.checkUpgrade(instance, version);
    }
  }
}
