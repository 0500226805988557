package io.upm.agent.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.container.AgentPluginZip;
import io.upm.agent.state.CopiedVolume;
import io.upm.agent.state.StateDirectory;
import io.upm.host.archive.PluginKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginStoreTest {
  @TempDir Path volume;

  @ParameterizedTest
  @CsvSource({"1.0.0, true", "6.6.6, false"})
  void takesAPluginFromASnapshotOnlyIfItHasTheDesiredDigest(String found, boolean isTaken)
      throws IOException {
    PluginKey desired = AgentPluginZip.of(volume, "1.0.0").key();
    Path plugins = Files.createDirectories(new StateDirectory(volume).plugins());
    Files.move(AgentPluginZip.of(volume, found).path(), plugins.resolve(desired.digest() + ".zip"));
    var copied = new CopiedVolume(volume);
    copied.setAside("snapshot");
    var store = new PluginStore(plugins);
    store.open();

    store.takeFrom(copied.plugins(), desired);

    assertThat(store.list()).isEqualTo(isTaken ? List.of(desired) : List.of());
    assertThat(copied.plugins()).doesNotExist();
  }
}
