package io.upm.cli.command;

import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.ExitCodes;
import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upm completion}, with the alias {@code generate-completion}. */
@Command(
    name = "completion",
    aliases = "generate-completion",
    description = {"Prints a completion script for bash or zsh."},
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE},
    footer = {"  source <(upm completion bash)", "  source <(upm completion zsh)"})
public final class CompletionCommand extends BaseCommand {
  /** The supported shells. */
  enum Shell {
    BASH,
    ZSH
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "SHELL",
      defaultValue = "bash",
      description = "bash (default) or zsh.")
  private Shell shell;

  @Override
  public Integer call() {
    CommandLine root = spec.root().commandLine();
    PrintWriter out = spec.commandLine().getOut();
    if (shell == Shell.ZSH) {
      // zsh can run bash completions after bashcompinit.
      out.println("autoload -U +X compinit && compinit");
      out.println("autoload -U +X bashcompinit && bashcompinit");
    }
    out.println(AutoComplete.bash("upm", root));
    out.flush();
    return ExitCodes.OK;
  }
}
