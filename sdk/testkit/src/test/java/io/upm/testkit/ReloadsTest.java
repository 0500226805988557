package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.host.archive.PluginArchive;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginHost;
import io.upm.spi.EnginePlugin;
import io.upm.testkit.crd.TopologyCrd;
import io.upm.testkit.paper.PaperPair;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadsTest {
  private static final List<Object> KEPT = new ArrayList<>();

  @Test
  void namesWhatKeepsAnUnloadedPluginInMemory(@TempDir Path work) throws Exception {
    Path zip = PaperZip.write(work, TopologyCrd.yaml(new PaperPair().descriptor()));
    try (var host = new PluginHost(work.resolve("host"), EnginePlugin.SPI_VERSION)) {
      LoadedPlugin plugin = host.load(PluginArchive.read(zip));
      KEPT.add(plugin.call("config", EnginePlugin::config));
      plugin.drain(Duration.ofSeconds(10));
      plugin.unload();

      assertThatThrownBy(() -> Reloads.assertReclaimed(plugin, Duration.ofMillis(200), work, 1))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("static field ReloadsTest.KEPT");
    } finally {
      KEPT.clear();
    }
  }
}
