package io.upm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Checks that the CLI reference matches the tool's own help. {@code -Dupm.docs.update=true}
 * regenerates it.
 */
class CliReferenceTest {
  private static final Path PAGE = Path.of("..", "..", "docs", "reference", "cli.md");

  @Test
  void isUpToDate() throws IOException {
    String text = page();
    if (Boolean.getBoolean("upm.docs.update")) {
      Files.createDirectories(PAGE.getParent());
      Files.writeString(PAGE, text, StandardCharsets.UTF_8);
    }
    assertThat(PAGE)
        .as("run the tests of upm-cli with -Dupm.docs.update=true and look at the difference")
        .hasContent(text);
  }

  private static String page() {
    var text =
        new StringBuilder(
            """
            <!-- Generated from the commands' own help; edit that. -->
            # Command line

            In a checkout the tool is `./upm`. As `kubectl upm` it is there when the folder of `kubectl-upm` is in PATH.
            Completion: `source <(upm completion bash)`, or `zsh`.

            The first command creates an AOT cache of about 60 MB in `~/.cache/upm/cli`, in the background, with which later commands start faster.
            `UPM_AOT_CACHE=wait` creates it before the command, `read` never creates it, and `off` also ignores it.

            """);
    CommandLine root = UpmCli.commandLine();
    section(text, root);
    below(text, root);
    return text.toString();
  }

  private static void below(StringBuilder text, CommandLine command) {
    command
        .getSubcommands()
        .forEach((name, sub) -> {
          if (name.equals(sub.getCommandName()) && !name.equals("help")) {
            section(text, sub);
            below(text, sub);
          }
        });
  }

  private static void section(StringBuilder text, CommandLine command) {
    text.append("## ").append(command.getCommandSpec().qualifiedName()).append("\n\n");
    command
        .getUsageMessage(Ansi.OFF)
        .lines()
        .forEach(line -> text.append(("    " + line).stripTrailing()).append('\n'));
    text.append('\n');
  }
}
