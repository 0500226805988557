package io.upm.cli.hubclient;

import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.UserTerminal;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that talks only to the hub, and so needs no kubeconfig. */
@Command(
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      ExitCodes.HELP_HUB_REFUSED,
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_HUB
    },
    footerHeading = "%nExample:%n")
public abstract class HubClientCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Mixin private final HubOptions hubOptions = new HubOptions();

  @Override
  public final Integer call() throws InterruptedException {
    try (HubClient hub = hubOptions.open()) {
      return run(hub);
    }
  }

  /** Runs the command, and returns its exit code. */
  protected abstract int run(HubClient hub) throws InterruptedException;

  protected final UserTerminal terminal() {
    return UserTerminal.of(spec);
  }

  /** Prints a result to standard output. */
  protected final void print(String text) {
    printTo(spec.commandLine().getOut(), text);
  }

  /** Prints to standard error what a script doesn't want in its result. */
  protected final void note(String text) {
    printTo(progress(), text);
  }

  protected final PrintWriter progress() {
    return spec.commandLine().getErr();
  }

  private static void printTo(PrintWriter writer, String text) {
    writer.println(text.stripTrailing());
    writer.flush();
  }
}
