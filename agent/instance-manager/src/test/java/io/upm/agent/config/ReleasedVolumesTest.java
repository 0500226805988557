package io.upm.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.ReleasedFiles;
import io.upm.agent.document.DocumentStore;
import io.upm.agent.plugin.PluginStore;
import io.upm.agent.state.StateDirectory;
import io.upm.host.document.InstanceDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The current agent finds its unit, plugin and configuration on each release's volumes. */
class ReleasedVolumesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(ReleasedFiles.ALL)
  void theDocumentNamesTheUnitAndItsPlugin(ReleasedFiles release) throws IOException {
    for (StateDirectory volume : release.volumesIn(folder)) {
      var documents = new DocumentStore(volume.document());
      documents.recover(Optional.empty());
      InstanceDocument document = documents.current().orElseThrow();

      assertThat(volume.data())
          .endsWith(Path.of(document.identity().namespace(), document.identity().unit()));
      assertThat(document.running()).isTrue();
      assertThat(document.mounts()).containsEntry("data", "/DATA_MOUNT");
      assertThat(document.ports()).isNotEmpty();
      assertThat(document.limits().memoryBytes()).isPositive();
      assertThat(new PluginStore(volume.plugins()).lastActive()).contains(document.plugin());
    }
  }

  @ParameterizedTest
  @MethodSource(ReleasedFiles.ALL)
  void theActiveConfigurationIsTheVerifiedOne(ReleasedFiles release) throws IOException {
    for (StateDirectory volume : release.volumesIn(folder)) {
      var files = new ConfigFiles(volume.configs(), volume.activeConfig());
      var verified = new VerifiedConfig(volume.configs(), volume.verifiedConfig());

      assertThat(files.activeDigest()).as("%s", volume).isPresent();
      // The first release doesn't record a verified configuration.
      if (!release.toString().equals("0.1.0")) {
        assertThat(verified.digest()).as("%s", volume).isEqualTo(files.activeDigest());
      }
    }
  }
}
