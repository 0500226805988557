package io.upm.cli.connect;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm connect}. */
@Command(
    name = "connect",
    description = {
      "Opens the engine's own shell in the primary's Pod, logged in as the administrator. It is"
          + " interactive on a terminal, and otherwise reads standard input. Arguments after --"
          + " go to the engine's client."
    },
    exitCodeList = {
      "0:done. Once the client has started, the exit code is the client's",
      "1:the database isn't running, or the login can't be read",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm connect demo",
      "  upm connect demo --user app < schema.sql",
      "  upm connect demo --command 'SELECT 1'",
      "  upm connect demo --user app --port 15432 --uri"
    })
public final class ConnectCommand extends BaseCommand {
  private static final int MAX_PORT = 65_535;
  private static final int PROGRAM_NOT_FOUND = 127;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "Name of the UnitSet, or of a Unit to connect to instead of the primary.")
  private String name;

  @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "Arguments for the client.")
  private List<String> arguments = List.of();

  @Option(
      names = {"-u", "--user"},
      paramLabel = "USER",
      description = "Logs in as this DatabaseUser. Its name in the engine works too.")
  private @Nullable String user;

  @Option(
      names = {"-d", "--database"},
      paramLabel = "DATABASE",
      description = "Database that the shell opens. Default: the user's, or the engine's default.")
  private @Nullable String database;

  @Option(
      names = {"-c", "--command"},
      paramLabel = "TEXT",
      description = "Runs this text instead of reading standard input.")
  private @Nullable String command;

  @Option(
      names = "--uri",
      description = "Prints the connection URI, which contains the password, and opens no shell.")
  private boolean uri;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Forwards this local port to the primary until it is interrupted, and opens no shell."
              + " 0 chooses a free port.")
  private @Nullable Integer port;

  @Override
  public Integer call() throws InterruptedException, IOException {
    checkOptions();
    try (KubernetesClient client = connection.open()) {
      var reader = new TargetReader(client, connection.namespace(client));
      Target target = reader.find(name);
      var destination = new Destination(client, target, Optional.ofNullable(user));
      if (port != null) {
        forwardPort(client, target, destination, port);
      } else if (uri) {
        printUri(destination.uri(Optional.empty()));
      } else {
        return runShell(client, reader.writerOf(target), destination);
      }
      return ExitCodes.OK;
    }
  }

  private void checkOptions() {
    if (port != null && (port < 0 || port > MAX_PORT)) {
      throw new CliException(
          ExitCodes.USAGE, "--port: must be from 0 to %d, but is %d".formatted(MAX_PORT, port));
    }
    if ((uri || port != null) && (command != null || database != null || !arguments.isEmpty())) {
      throw new CliException(
          ExitCodes.USAGE,
          "--uri and --port open no shell, so they take no --command, --database or arguments");
    }
  }

  private void printUri(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text);
    out.flush();
  }

  private void note(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }

  private void forwardPort(
      KubernetesClient client, Target target, Destination destination, int localPort)
      throws IOException {
    int remotePort = destination.port(target.servingUnit());
    var reader = new TargetReader(client, target.namespace());
    try (var local = new LocalPort(localPort)) {
      if (uri) {
        printUri(destination.uri(Optional.of(local.address())));
      }
      note(
          "Forwarding %s to port %d of %s. Press Ctrl-C to stop."
              .formatted(local.address(), remotePort, target.displayName()));
      local.serve(
          () ->
              client
                  .pods()
                  .inNamespace(target.namespace())
                  .withName(
                      reader
                          .writerOf(reader.refresh(target))
                          .servingUnit()
                          .getMetadata()
                          .getName()),
          remotePort,
          spec.commandLine().getErr());
    }
  }

  private int runShell(KubernetesClient client, Target target, Destination destination)
      throws InterruptedException, IOException {
    var shell = new UnitShell(client, target, destination);
    var options =
        new UnitShell.Options(
            Optional.ofNullable(database), command == null && LocalTerminal.isPresent(), arguments);
    plugins.useCluster(client, target.set().map(set -> set.getSpec().pluginVersion()).orElse(""));
    ShellSession session =
        plugins
            .ask(shell.engineType(), engine -> shell.session(engine, options))
            .orElseThrow(() -> plugins.notFound(shell.engineType()));
    if (options.terminal()) {
      note(
          "Connecting to %s%s."
              .formatted(shell.podName(), session.user().isEmpty() ? "" : " as " + session.user()));
    }
    InputStream input = command == null ? System.in : UnitShell.inputOf(command);
    // System.out would hide a closed pipe.
    int exitCode = session.run(input, new FileOutputStream(FileDescriptor.out), System.err);
    if (exitCode == PROGRAM_NOT_FOUND) {
      note(
          "upm: a program was not found in the image of %s. To use a client on this machine, run: upm connect %s -n %s --port 0 --uri"
              .formatted(shell.podName(), name, target.namespace()));
    }
    return exitCode;
  }
}
