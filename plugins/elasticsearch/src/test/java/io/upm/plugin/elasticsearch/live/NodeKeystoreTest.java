package io.upm.plugin.elasticsearch.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.SampleNode;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeKeystoreTest {
  @Test
  void newPodDoesNotStartWithRefusedSecureSettings(@TempDir Path root) {
    var files = new NodeFiles(SampleNode.at(root, "cluster", Map.of()));
    FlatFile.writeText(root.resolve("secure/bogus.key"), "value");
    FlatFile.write(
        files.state("refused-secure-settings.json"), files.readMountedFiles("secure-settings"));
    var commands = new ArrayList<ProcessSpec>();
    new NodeKeystore(
            (command, _, _) -> {
              commands.add(command);
              return new ProcessRunner.Result(0, "");
            })
        .prepareStart(files);
    assertThat(commands).isEmpty();
  }
}
