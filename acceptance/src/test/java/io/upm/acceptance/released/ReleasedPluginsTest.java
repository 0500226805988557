package io.upm.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.acceptance.node.support.Release;
import io.upm.cli.UpmCli;
import io.upm.host.archive.PluginArchive;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginHost;
import io.upm.spi.EnginePlugin;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses the plugin that was built from each release's archetype, and its lock file. */
class ReleasedPluginsTest {
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theHostLoadsAndCallsThePlugin(Release release) {
    PluginArchive archive = PluginArchive.read(release.file("plugin.zip"));
    assertThat(archive.key().id()).isEqualTo("notes");
    assertThat(archive.tck().report()).isPresent();

    try (var host = new PluginHost(folder, EnginePlugin.SPI_VERSION)) {
      LoadedPlugin plugin = host.load(archive);
      var input = new ConfigInput(instanceOf(plugin), Map.of());
      List<ConfigFile> files = plugin.call("render", loaded -> loaded.config().render(input));

      assertThat(files).extracting(ConfigFile::path).contains("server.pl");
    }
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theLockFileAdmitsThePluginWithItsSignature(Release release) throws IOException {
    JsonNode lock = JSON.readTree(release.file("upm.lock").toFile());
    var plugin =
        Map.of(
            "id",
            "notes",
            "version",
            lock.at("/plugins/0/version").asText(),
            "source",
            "file://" + release.file("plugin.zip"));
    var trust =
        Map.of(
            "signaturePolicy",
            "Required",
            "trustedKeys",
            List.of(
                Map.of(
                    "name", "notes", "publicKey", Files.readString(release.file("plugin.pub")))));
    Path file = folder.resolve("upm.yaml");
    JSON.writeValue(
        file.toFile(),
        Map.of("publish", "file:///opt/upm/plugins", "plugins", List.of(plugin), "trust", trust));
    Path assembly = folder.resolve("assembly");
    var messages = new StringWriter();

    int code =
        UpmCli.commandLine()
            .setOut(new PrintWriter(messages))
            .setErr(new PrintWriter(messages))
            .execute(
                "assemble",
                "--file=" + file,
                "--locked=" + release.file("upm.lock"),
                "--out=" + assembly);

    assertThat(code).as("%s", messages).isZero();
    assertThat(JSON.readTree(assembly.resolve("upm.lock").toFile()).path("plugins"))
        .isEqualTo(lock.path("plugins"));
  }

  private Instance instanceOf(LoadedPlugin plugin) {
    return new Instance(
        new Instance.Identity("shop", "notes", "notes-0", 0, "notes-0"),
        plugin.descriptor().series().getFirst().since(),
        /* mode= */ "",
        new Limits(1L << 30, 1000),
        new Layout(folder, folder, folder, Map.of("data", folder)),
        Map.of(),
        plugin.descriptor().ports().stream().collect(Collectors.toMap(Port::name, Port::number)),
        List.of());
  }
}
