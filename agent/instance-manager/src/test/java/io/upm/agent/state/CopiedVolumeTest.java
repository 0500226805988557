package io.upm.agent.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopiedVolumeTest {
  @TempDir Path volume;

  @Test
  void setsTheFilesOfEachSnapshotAsideOnceAndDeletesTheOtherAgentsState() throws IOException {
    write(".upm/accounts/postgres", "data/PG_VERSION", "lost+found/1");

    new CopiedVolume(volume).setAside("first");

    assertThat(files())
        .containsExactlyInAnyOrder(".upm-origin", ".snapshot-copy/data/PG_VERSION", "lost+found/1");

    FileTrees.delete(volume.resolve(".snapshot-copy"));
    write(".upm/instance.json", "data/own");
    new CopiedVolume(volume).setAside("first");

    assertThat(files()).contains(".upm/instance.json", "data/own");

    new CopiedVolume(volume).setAside("second");

    assertThat(files())
        .containsExactlyInAnyOrder(".upm-origin", ".snapshot-copy/data/own", "lost+found/1");
  }

  @Test
  void continuesAfterACrash() throws IOException {
    write(".snapshot-copy/data/PG_VERSION", "settings.d/standby.conf");

    new CopiedVolume(volume).setAside("first");

    assertThat(files())
        .containsExactlyInAnyOrder(
            ".upm-origin",
            ".snapshot-copy/data/PG_VERSION",
            ".snapshot-copy/settings.d/standby.conf");
  }

  private void write(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(volume.resolve(name).getParent());
      Files.writeString(volume.resolve(name), name);
    }
  }

  private List<String> files() throws IOException {
    try (Stream<Path> all = Files.walk(volume)) {
      return all.filter(Files::isRegularFile)
          .map(file -> volume.relativize(file).toString())
          .toList();
    }
  }
}
