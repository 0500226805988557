package io.upm.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.cli.author.AssembleCommand;
import io.upm.cli.backup.BackupCommand;
import io.upm.cli.backup.BackupsCommand;
import io.upm.cli.backup.RecoverCommand;
import io.upm.cli.backup.RestoreCommand;
import io.upm.cli.change.AdoptDefaultsCommand;
import io.upm.cli.change.CreateCommand;
import io.upm.cli.change.DeleteCommand;
import io.upm.cli.change.PauseCommand;
import io.upm.cli.change.RestartCommand;
import io.upm.cli.change.ResumeCommand;
import io.upm.cli.change.RunCommand;
import io.upm.cli.change.ScaleCommand;
import io.upm.cli.change.SetCommand;
import io.upm.cli.change.StartCommand;
import io.upm.cli.change.StopCommand;
import io.upm.cli.change.UpgradeCommand;
import io.upm.cli.cluster.ClusterCommand;
import io.upm.cli.command.CompletionCommand;
import io.upm.cli.command.ExplainCommand;
import io.upm.cli.command.ParametersCommand;
import io.upm.cli.command.PlanCommand;
import io.upm.cli.command.VersionCommand;
import io.upm.cli.connect.ConnectCommand;
import io.upm.cli.connect.TopCommand;
import io.upm.cli.hub.HubCommand;
import io.upm.cli.importing.ImportCommand;
import io.upm.cli.report.ReportCommand;
import io.upm.cli.selftest.SelfTestCommand;
import io.upm.cli.status.GetCommand;
import io.upm.cli.status.LogsCommand;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.ProcessTerminal;
import io.upm.cli.support.ProtectedProjectRefusal;
import io.upm.cli.support.SuggestedCommands;
import io.upm.cli.support.UserTerminal;
import io.upm.cli.ticket.TicketCommand;
import io.upm.cli.topology.FenceCommand;
import io.upm.cli.topology.PromoteCommand;
import io.upm.cli.topology.RebuildCommand;
import io.upm.cli.topology.StandbyCommand;
import io.upm.cli.topology.SwitchoverCommand;
import io.upm.cli.topology.TopologyCommand;
import io.upm.cli.topology.UnfenceCommand;
import io.upm.view.ViewException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of the command line tool. */
@Command(
    name = "upm",
    description = "Manages the databases that UPM runs.",
    mixinStandardHelpOptions = true,
    versionProvider = VersionCommand.class,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      CreateCommand.class,
      ConnectCommand.class,
      StatusCommand.class,
      TopCommand.class,
      GetCommand.class,
      LogsCommand.class,
      PlanCommand.class,
      ExplainCommand.class,
      ParametersCommand.class,
      ScaleCommand.class,
      SetCommand.class,
      UpgradeCommand.class,
      AdoptDefaultsCommand.class,
      RunCommand.class,
      DeleteCommand.class,
      RestartCommand.class,
      StopCommand.class,
      StartCommand.class,
      PauseCommand.class,
      ResumeCommand.class,
      TopologyCommand.class,
      SwitchoverCommand.class,
      PromoteCommand.class,
      StandbyCommand.class,
      FenceCommand.class,
      UnfenceCommand.class,
      RebuildCommand.class,
      BackupCommand.class,
      BackupsCommand.class,
      RestoreCommand.class,
      RecoverCommand.class,
      ImportCommand.class,
      HubCommand.class,
      ClusterCommand.class,
      TicketCommand.class,
      PluginCommand.class,
      AssembleCommand.class,
      SelfTestCommand.class,
      ReportCommand.class,
      CompletionCommand.class,
      VersionCommand.class,
      CommandLine.HelpCommand.class
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm create my-engine demo",
      "  upm connect demo",
      "  upm get --all-namespaces",
      "  upm status demo",
      "  upm plan -f demo.yaml"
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
    System.setProperty("logback.configurationFile", "logback-cli.xml");
    System.exit(commandLine().execute(arguments));
  }

  /** Returns the tool for callers in Java. */
  public static CommandLine commandLine() {
    return commandLine(new ProcessTerminal());
  }

  static CommandLine commandLine(UserTerminal terminal) {
    var commandLine = new CommandLine(new UpmCli(terminal));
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
      Exception e, CommandLine command, CommandLine.ParseResult parsed) throws Exception {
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

  /**
   * Returns the API server's message if it answered, or else the cause of the connection failure.
   */
  private static String describe(KubernetesClientException e) {
    if (e.getStatus() != null && e.getStatus().getMessage() != null) {
      return ProtectedProjectRefusal.messageOf(e)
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
