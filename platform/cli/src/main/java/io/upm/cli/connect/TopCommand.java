package io.upm.cli.connect;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Unit;
import io.upm.api.VolumeNames;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.text.ActivityText;
import io.upm.operations.activity.ActivityView;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm top}. */
@Command(
    name = "top",
    description =
        "Shows what a database is doing: its sessions, who blocks whom, and its top statements. It needs the same permissions as upm connect.",
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the activity can't be read",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm top demo", "  upm top demo-1 -o wide"})
public final class TopCommand extends BaseCommand {
  /** The output formats. */
  enum Format {
    TEXT,
    WIDE,
    JSON
  }

  /** Statements need more than the usual width. */
  private static final int WIDTH = 160;

  @Mixin private final Connection connection = new Connection();

  @Parameters(paramLabel = "NAME", description = "Name of a Unit, or of a UnitSet for its primary.")
  private String name;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), wide (nothing truncated) or json.")
  private Format output = Format.TEXT;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      Target target = new TargetReader(client, namespace).find(name);
      Unit unit = target.preferredUnit();
      ActivityView view =
          read(
              new PodProcess.Place(
                  client,
                  namespace,
                  unit.getMetadata().getName(),
                  Destination.engine(unit).type()));
      if (!view.problem().isEmpty()) {
        throw new CliException(ExitCodes.FAILURE, Printable.line(view.problem()));
      }
      PrintWriter out = spec.commandLine().getOut();
      out.print(
          output == Format.JSON
              ? StatusCommand.json(view)
              : ActivityText.render(
                  view, namespace, output == Format.WIDE ? Integer.MAX_VALUE : WIDTH));
      out.flush();
      return ExitCodes.OK;
    }
  }

  private static ActivityView read(PodProcess.Place place) throws InterruptedException {
    var answer = new ByteArrayOutputStream();
    // The shell turns a missing program into an exit code.
    List<String> command = List.of("/bin/sh", "-c", VolumeNames.RUN_PATH + "/launcher activity");
    try (var process =
        PodProcess.start(
            "query",
            place,
            command,
            new PodProcess.Streams(
                answer, OutputStream.nullOutputStream(), /* terminal= */ false))) {
      if (process.awaitExit() != 0) {
        throw new CliException(
            ExitCodes.FAILURE,
            "the agent of %s doesn't answer. It may be restarting. upm status shows its state."
                .formatted(place.pod()));
      }
      return ActivityView.of(place.pod(), new JsonMapper().readTree(answer.toByteArray()));
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.FAILURE, "the answer of %s is incomplete. Try again.".formatted(place.pod()));
    }
  }
}
