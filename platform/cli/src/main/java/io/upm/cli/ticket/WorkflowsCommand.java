package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.TicketSettingsText;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code upm ticket workflows}. */
@Command(
    name = "workflows",
    description = "Lists the workflows, or shows the parameters and steps of one.",
    subcommands = {WorkflowsCommand.Apply.class, WorkflowsCommand.Delete.class},
    footer = {
      "  upm ticket workflows",
      "  upm ticket workflows move-database",
      "  upm ticket workflows restart --source > my-restart.yaml"
    })
final class WorkflowsCommand extends SettingCommands.Listing {
  @Option(names = "--source", description = "Prints the workflow's file.")
  private boolean source;

  WorkflowsCommand() {
    super(TicketSetting.WORKFLOW);
  }

  @Override
  String renderAll(List<JsonNode> workflows, StatusText.Options options) {
    if (source) {
      throw new CliException(ExitCodes.USAGE, "--source needs the name of a workflow");
    }
    return TicketSettingsText.workflows(workflows, options);
  }

  @Override
  String renderOne(JsonNode workflow, StatusText.Options options) {
    return source
        ? Printable.escape(workflow.path("source").asText().replace("\r\n", "\n"))
        : TicketSettingsText.workflow(workflow, options);
  }

  /** {@code upm ticket workflows apply}. */
  @Command(
      name = "apply",
      description = "Adds or replaces the workflow in a file. Existing tickets keep their version.",
      footer = "  upm ticket workflows apply -f my-restart.yaml --dry-run")
  static final class Apply extends SettingCommands.Applying {
    @Option(names = "--dry-run", description = "Only checks the file.")
    private boolean dryRun;

    Apply() {
      super(TicketSetting.WORKFLOW);
    }

    @Override
    String save(HubClient hub, Definition definition) {
      HubRequest request =
          TicketSetting.WORKFLOW.save(definition.name(), Map.of("source", definition.fileText()));
      hub.send(dryRun ? request.dryRun() : request);
      return dryRun ? "is valid, and was not saved" : "was saved";
    }
  }

  /** {@code upm ticket workflows delete}. */
  @Command(
      name = "delete",
      description = "Deletes a workflow that is not built in. Existing tickets continue.",
      footer = "  upm ticket workflows delete my-restart")
  static final class Delete extends SettingCommands.Deleting {
    Delete() {
      super(TicketSetting.WORKFLOW);
    }
  }
}
