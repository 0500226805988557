package io.upm.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.cli.command.VersionCommand;
import io.upm.cli.completion.LineCompleter;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ConnectionArguments;
import io.upm.cli.support.ErrorLogProvider;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.ProcessTerminal;
import io.upm.cli.support.ProtectedProjectRefusal;
import io.upm.cli.support.SuggestedCommands;
import io.upm.cli.support.TlsWarmUp;
import io.upm.cli.support.UserTerminal;
import io.upm.cli.support.WebhookRefusal;
import io.upm.operations.ViewException;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The entry point of the command line tool. */
@Command(
    name = "upm",
    description = "Manages the databases that UPM runs.",
    mixinStandardHelpOptions = true,
    versionProvider = VersionCommand.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footerHeading = "%nExample:%n",
    footer = {
      "  upm create my-engine demo",
      "  upm -n shop status demo",
      "  upm restore --help",
      "",
      "-n, --context and --kubeconfig can stand before or after the command."
    })
public final class UpmCli implements UserTerminal.Source {
  /**
   * The name under which the tool was called, such as {@code kubectl upm}. The help uses this name.
   */
  private static final String NAME = System.getProperty("upm.command", "upm");

  private final UserTerminal terminal;

  private UpmCli(UserTerminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public UserTerminal terminal() {
    return terminal;
  }

  /** Runs one command and exits with its exit code. */
  public static void main(String[] arguments) {
    System.exit(run(arguments));
  }

  /** Runs one command, and returns its exit code. It changes settings of the whole process. */
  public static int run(String... arguments) {
    ErrorLogProvider.install();
    // The client library encrypts the user's key into a key store that never leaves the memory.
    System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    // Otherwise picocli opens all jars in search of Groovy.
    System.setProperty("picocli.disable.closures", "true");
    TlsWarmUp.start();
    List<String> words = List.of(arguments);
    if (!words.isEmpty() && words.getFirst().equals(LineCompleter.COMMAND)) {
      List<String> typed = words.subList(1, words.size());
      LineCompleter.print(commandLineToComplete(typed), typed);
      return ExitCodes.OK;
    }
    return commandLine(new ProcessTerminal(), CommandCatalog.neededFor(words)).execute(arguments);
  }

  /** Until the command's name is complete, the names of the commands are all that is needed. */
  static CommandLine commandLineToComplete(List<String> typed) {
    List<String> finished =
        ConnectionArguments.skip(typed.subList(0, Math.max(0, typed.size() - 1)));
    if (!finished.isEmpty() && !finished.getFirst().startsWith("-")) {
      return commandLine(new ProcessTerminal(), CommandCatalog.neededFor(typed));
    }
    CommandLine root = commandLine(new ProcessTerminal(), List.of());
    CommandCatalog.all().forEach(entry -> root.addSubcommand(entry.name(), CommandSpec.create()));
    return root;
  }

  /** Returns the tool with all its commands, for callers in Java. */
  public static CommandLine commandLine() {
    return commandLine(new ProcessTerminal(), CommandCatalog.all());
  }

  static CommandLine commandLine(UserTerminal terminal, List<CommandCatalog.Entry> commands) {
    var commandLine = new CommandLine(new UpmCli(terminal));
    commands.forEach(entry -> commandLine.addSubcommand(entry.type()));
    commandLine
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> CommandCatalog.overview());
    commandLine
        .getCommandSpec()
        .preprocessor((stack, _, _, _) -> {
          List<String> moved =
              ConnectionArguments.moveBehindCommand(commandLine, List.copyOf(stack.reversed()));
          stack.clear();
          stack.addAll(moved.reversed());
          return false;
        });
    addVersionProvider(commandLine);
    return commandLine
        .setCommandName(NAME)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionStrategy(UpmCli::execute)
        .setParameterExceptionHandler(UpmCli::handleUsageError)
        .setExecutionExceptionHandler(UpmCli::handleExecutionError);
  }

  private static void addVersionProvider(CommandLine command) {
    for (CommandLine sub : command.getSubcommands().values()) {
      sub.getCommandSpec().versionProvider(new VersionCommand());
      addVersionProvider(sub);
    }
  }

  /** Refuses an empty first argument, which is usually a script's unset variable. */
  private static int execute(CommandLine.ParseResult parsed) {
    CommandLine command = parsed.asCommandLineList().getLast();
    command.getParseResult().matchedPositionals().stream()
        .limit(1)
        .filter(
            first -> first.required() && first.stringValues().stream().allMatch(String::isBlank))
        .forEach(first -> {
          throw new CommandLine.ParameterException(
              command, first.paramLabel() + " must not be empty");
        });
    return new CommandLine.RunLast().execute(parsed);
  }

  private static int handleUsageError(CommandLine.ParameterException e, String[] arguments) {
    CommandLine command = e.getCommandLine();
    command.getErr().println("upm: " + e.getMessage());
    CommandLine.UnmatchedArgumentException.printSuggestions(e, command.getErr());
    command.getErr().printf("See: %s --help%n", command.getCommandSpec().qualifiedName());
    command.getErr().flush();
    return command.getCommandSpec().exitCodeOnInvalidInput();
  }

  private static int handleExecutionError(
      Exception thrown, CommandLine command, CommandLine.ParseResult parsed) throws Exception {
    Exception e = asWrongOption(thrown, command).orElse(thrown);
    int code =
        switch (e) {
          case CliException told -> told.exitCode();
          case ViewException failure -> ExitCodes.of(failure.kind());
          case KubernetesClientException apiError -> ExitCodes.NO_CLUSTER;
          default -> throw e;
        };
    String message =
        e instanceof KubernetesClientException apiError ? describe(apiError) : e.getMessage();
    command.getErr().println(SuggestedCommands.inContext(command, "upm: " + message));
    command.getErr().flush();
    return code;
  }

  /** Only admission checks some values, such as a schedule. */
  private static Optional<Exception> asWrongOption(Exception e, CommandLine command) {
    return e instanceof KubernetesClientException apiError
        ? WebhookRefusal.of(apiError)
            .flatMap(
                refusal -> refusal.messageForOptions(command.getParseResult()::hasMatchedOption))
            .map(message -> new CliException(ExitCodes.USAGE, message))
        : Optional.empty();
  }

  /**
   * Returns the API server's message if it answered, or else the cause of the connection failure.
   */
  private static String describe(KubernetesClientException e) {
    if (e.getStatus() != null && e.getStatus().getMessage() != null) {
      return ProtectedProjectRefusal.messageOf(e)
          .or(() -> WebhookRefusal.of(e).map(WebhookRefusal::message))
          .orElse("the cluster rejected the request: " + e.getStatus().getMessage());
    }
    Throwable cause = e;
    while (cause.getCause() != null && !(cause instanceof JsonProcessingException)) {
      cause = cause.getCause();
    }
    if (cause instanceof CliException explained) {
      return String.valueOf(explained.getMessage());
    }
    if (cause instanceof JsonProcessingException || cause instanceof YamlEngineException) {
      return ("the cluster answered, but this tool can't read the answer (%s). Check that the kubeconfig names an API server, and compare the versions: upm version")
          .formatted(String.valueOf(cause.getMessage()).lines().findFirst().orElse(""));
    }
    String reason =
        cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    return ("the cluster is unreachable (%s). Check KUBECONFIG, or select another"
            + " cluster with --kubeconfig and --context.")
        .formatted(reason);
  }
}
