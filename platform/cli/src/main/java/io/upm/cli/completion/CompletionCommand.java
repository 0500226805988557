package io.upm.cli.completion;

import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upm completion}, with the alias {@code generate-completion}. */
@Command(
    name = "completion",
    aliases = "generate-completion",
    description = {
      "Prints a completion script for bash or zsh. It completes commands, options, sets, units, engines, namespaces and contexts. For kubectl upm, kubectl's own completion does that if kubectl_complete-upm is on the PATH."
    },
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE},
    footer = {"  source <(upm completion bash)", "  source <(upm completion zsh)"})
public final class CompletionCommand extends BaseCommand {
  /** The supported shells. */
  enum Shell {
    BASH,
    ZSH
  }

  @SuppressWarnings("unused") // one script serves both
  @Parameters(
      arity = "0..1",
      paramLabel = "SHELL",
      defaultValue = "bash",
      description = "bash (default) or zsh.")
  private Shell shell;

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    try (InputStream script =
        Objects.requireNonNull(CompletionCommand.class.getResourceAsStream("completion.sh"))) {
      out.print(new String(script.readAllBytes(), StandardCharsets.UTF_8));
    }
    out.flush();
    return ExitCodes.OK;
  }
}
