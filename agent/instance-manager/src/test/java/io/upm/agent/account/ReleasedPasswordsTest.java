package io.upm.agent.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.ReleasedFiles;
import io.upm.agent.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the passwords that each release's agents have stored. */
class ReleasedPasswordsTest {
  @ParameterizedTest
  @MethodSource(ReleasedFiles.ALL)
  void noPasswordIsLost(ReleasedFiles release, @TempDir Path folder) throws IOException {
    List<Path> files =
        release.volumesIn(folder).stream()
            .map(StateDirectory::accounts)
            .filter(Files::exists)
            .toList();

    assertThat(files).contains(folder.resolve("default/mysql-0/.upm/accounts"));
    for (Path file : files) {
      var store = new PasswordStore(file);
      store.recover();
      assertThat(store.known().inForce()).isNotEmpty();
      assertThat(store.known().text().lines()).containsAll(Files.readAllLines(file));
    }
  }
}
