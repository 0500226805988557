package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.hubclient.ReplyFormat;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.Printable;
import io.upm.cli.text.RunPlanText;
import io.upm.cli.text.TicketText;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm ticket create}. */
@Command(
    name = "create",
    description = {
      "Requests a run of a workflow. It shows the plan and the approvals that are needed, and asks."
          + " The run starts at once if no rule asks for an approval or a window. To list a"
          + " workflow's parameters, run upm ticket workflows WORKFLOW."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      TicketWait.HELP_NOT_DONE,
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_HUB
    },
    footer = {
      "  upm ticket create restart --set cluster=local --set project=shop \\",
      "    --set name=orders --reason \"Apply the new settings\""
    })
final class TicketCreateCommand extends HubClientCommand {
  @Parameters(paramLabel = "WORKFLOW", description = "Name of the workflow.")
  private String workflow;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description =
          "A parameter. A list is a,b or JSON. A dot selects a field of an object. Can be repeated.")
  private List<String> values = List.of();

  @Option(
      names = "--set-file",
      paramLabel = "NAME=FILE",
      description =
          "A parameter whose value is in a file, or - for standard input. Passwords need this.")
  private List<String> valueFiles = List.of();

  @Option(
      names = "--title",
      paramLabel = "TEXT",
      description = "The ticket's title. Default: the plan's summary.")
  private @Nullable String title;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Why the change is needed.")
  private @Nullable String reason;

  @Option(
      names = "--emergency",
      description =
          "Runs without waiting for approval or a window. It needs --reason, and a second user reviews it afterwards.")
  private boolean emergency;

  @Option(
      names = "--not-before",
      paramLabel = "TIME",
      converter = StartTime.class,
      description =
          "The earliest start: a time with its zone, such as 2027-03-01T22:00Z, or a delay such as 2h.")
  private @Nullable Instant notBefore;

  @Option(names = "--dry-run", description = "Only shows the plan and what it needs.")
  private boolean dryRun;

  @Option(names = "--wait", description = TicketWait.HELP_WAIT)
  private boolean waits;

  @Mixin private final Confirmation confirmation = new Confirmation();
  @Mixin private final TicketWait wait = new TicketWait();
  @Mixin private final ReplyFormat format = new ReplyFormat();

  @Override
  protected int run(HubClient hub) throws InterruptedException {
    ObjectNode request = request(TicketSetting.WORKFLOW.require(hub, workflow));
    JsonNode preview = hub.send(HubRequest.post("/tickets").dryRun().body(request));
    if (dryRun) {
      print(format.render(preview, options -> RunPlanText.preview(preview, options)));
      return ExitCodes.OK;
    }
    note(RunPlanText.preview(preview, format.textOptions()));
    note("");
    String confirmed = confirm(preview);
    JsonNode ticket =
        hub.send(HubRequest.post("/tickets").query("confirm", confirmed).body(request));
    String number = Printable.field(ticket, "number");
    String created = "Ticket %s was created.".formatted(number);
    if (!waits) {
      print(format.render(ticket, _ -> created + " " + TicketWait.howToFollow(ticket)));
      return ExitCodes.OK;
    }
    note(created);
    JsonNode last = wait.awaitEnd(hub, ticket, progress());
    print(format.render(last, options -> TicketText.progress(last, options)));
    return TicketWait.exitCode(last);
  }

  private ObjectNode request(JsonNode definition) {
    var parameters = new WorkflowParameters(definition);
    Assignments.flat(values).forEach(parameters::setFromArgument);
    Assignments.flat(valueFiles)
        .forEach((name, file) ->
            parameters.set(
                name,
                InputFiles.read("--set-file", file, terminal()).replaceFirst("\\r?\\n\\z", "")));
    ObjectNode request = JsonNodeFactory.instance.objectNode();
    request.put("workflow", definition.path("name").asText());
    request.set("parameters", parameters.complete());
    request.put("title", title).put("reason", reason).put("emergency", emergency);
    request.put("notBefore", notBefore == null ? null : notBefore.toString());
    return request.removeNulls();
  }

  /** Returns the text that the hub asks for, if the change may lose data. */
  private @Nullable String confirm(JsonNode preview) {
    String text = preview.at("/plan/confirmation").textValue();
    if (text != null) {
      confirmation.require(Printable.line(text));
    } else if (emergency) {
      confirmation.requireYes("Run this change now, without approval?");
    } else {
      confirmation.requireYes(
          preview.has("approval") ? "Request this change?" : "Run this change?");
    }
    return text;
  }
}
