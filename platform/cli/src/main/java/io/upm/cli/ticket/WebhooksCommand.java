package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.TicketSettingsText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upm ticket webhooks}. */
@Command(
    name = "webhooks",
    description = "Lists the webhooks that get the events of tickets, with their last delivery.",
    subcommands = {
      WebhooksCommand.Apply.class,
      WebhooksCommand.SendTest.class,
      WebhooksCommand.Delete.class
    },
    footer = "  upm ticket webhooks")
final class WebhooksCommand extends SettingCommands.Listing {
  WebhooksCommand() {
    super(TicketSetting.WEBHOOK);
  }

  @Override
  String renderAll(List<JsonNode> webhooks, StatusText.Options options) {
    return TicketSettingsText.webhooks(webhooks, options);
  }

  /** {@code upm ticket webhooks apply}. */
  @Command(
      name = "apply",
      description = {
        "Adds or replaces the webhooks in a file. Each YAML document is one webhook, with the"
            + " fields name, url, secret and events. An omitted url or secret is kept."
      },
      footer = "  upm ticket webhooks apply -f webhooks.yaml")
  static final class Apply extends SettingCommands.Applying {
    Apply() {
      super(TicketSetting.WEBHOOK);
    }
  }

  /** {@code upm ticket webhooks test}. */
  @Command(
      name = "test",
      description = "Has the hub send a test event, and shows how the receiver answered.",
      exitCodeList = {
        "0:the receiver accepted the event",
        "1:the delivery failed, or the hub refused the request",
        ExitCodes.HELP_USAGE,
        ExitCodes.HELP_NOT_FOUND,
        ExitCodes.HELP_NO_HUB
      },
      footer = "  upm ticket webhooks test chat")
  static final class SendTest extends HubClientCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the webhook.")
    private String name;

    @Override
    protected int run(HubClient hub) {
      JsonNode delivery = hub.send(HubRequest.post("/webhooks/%s/test", name).atMostOnce());
      boolean succeeded = delivery.path("succeeded").asBoolean();
      print(
          "The test event was %sdelivered. %s"
              .formatted(succeeded ? "" : "not ", Printable.field(delivery, "message")));
      return succeeded ? ExitCodes.OK : ExitCodes.FAILURE;
    }
  }

  /** {@code upm ticket webhooks delete}. */
  @Command(
      name = "delete",
      description = "Deletes a webhook.",
      footer = "  upm ticket webhooks delete chat")
  static final class Delete extends SettingCommands.Deleting {
    Delete() {
      super(TicketSetting.WEBHOOK);
    }
  }
}
