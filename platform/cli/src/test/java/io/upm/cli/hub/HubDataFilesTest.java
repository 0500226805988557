package io.upm.cli.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.UpmCli;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code upm hub backup} and {@code restore} check their file before they ask a cluster. */
class HubDataFilesTest {
  @Test
  void aBackupOverwritesNothing(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("hub.db.gz"), "earlier");

    assertThat(refusalOf("backup", file)).contains("already exists");
    assertThat(refusalOf("backup", folder.resolve("none/hub.db.gz"))).contains("writable folder");
    assertThat(file).hasContent("earlier");
  }

  @Test
  void aRestoreNeedsACompleteBackup(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("hub.db.gz");

    assertThat(refusalOf("restore", file)).contains("doesn't exist");
    assertThat(refusalOf("restore", Files.writeString(file, "text"))).contains("is damaged");
  }

  private static String refusalOf(String command, Path file) {
    var messages = new StringWriter();
    int code =
        UpmCli.commandLine()
            .setErr(new PrintWriter(messages))
            .execute("hub", command, file.toString(), "--kubeconfig", file + ".no-cluster");
    assertThat(code).as("%s", messages).isEqualTo(ExitCodes.USAGE);
    return messages.toString();
  }
}
