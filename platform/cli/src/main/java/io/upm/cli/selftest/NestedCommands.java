package io.upm.cli.selftest;

import io.upm.cli.support.ExitCodes;
import io.upm.operations.ShellWords;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * Runs the tool's other commands in this process, in the temporary namespace.
 *
 * @param selfTest the command line of {@code upm selftest}
 */
record NestedCommands(CommandLine.ParseResult selfTest, String namespace, SelfTestSteps steps) {
  /** These are passed on to each command that has them. */
  private static final List<String> SHARED_OPTIONS =
      List.of("--kubeconfig", "--context", "--plugins", "--endpoint");

  /** The step's timeout ends a command before this one. */
  private static final String NO_TIMEOUT = "--timeout=9999h";

  /** Returns the command's standard output. Its progress becomes that of the step. */
  String run(Callable<Integer> command, String... arguments) throws InterruptedException {
    var output = new StringWriter();
    CommandLine line =
        new CommandLine(command)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(new PrintWriter(output))
            .setErr(steps.progressWriter());
    var all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--namespace=" + namespace, NO_TIMEOUT));
    all.addAll(
        given(
            SHARED_OPTIONS.stream()
                .filter(line.getCommandSpec().optionsMap()::containsKey)
                .toList()));
    line.parseArgs(all.toArray(String[]::new));
    try {
      int exitCode = command.call();
      if (exitCode != ExitCodes.OK) {
        throw new StepFailure(
            "upm %s exited with code %d.".formatted(line.getCommandName(), exitCode));
      }
      return output.toString();
    } catch (InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new StepFailure(StepFailure.describe(e));
    }
  }

  /** Returns the command with which the user can clean up later. */
  String cleanupCommand() {
    return given(List.of("--store", "--endpoint", "--namespace", "--context", "--kubeconfig"))
        .stream()
        .map(word -> " " + ShellWords.quoteIfNeeded(word))
        .collect(Collectors.joining("", "upm selftest --cleanup " + namespace, ""));
  }

  private List<String> given(List<String> options) {
    return options.stream()
        .filter(selfTest::hasMatchedOption)
        .map(name -> name + "=" + selfTest.matchedOption(name).stringValues().getLast())
        .toList();
  }
}
