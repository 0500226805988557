package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.hubclient.ReplyFormat;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.TicketText;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm ticket list}. */
@Command(
    name = "list",
    description = "Lists the tickets that you may see, newest first.",
    footer = {
      "  upm ticket list --view awaiting",
      "  upm ticket list --project shop --name orders"
    })
final class TicketListCommand extends HubClientCommand {
  /** The hub's selections of tickets. */
  enum View {
    AWAITING,
    MINE,
    OPEN,
    ALL
  }

  private static final int MAX_PAGE = 500;
  private static final int MAX_LIMIT = 10_000;

  @Option(
      names = "--view",
      paramLabel = "VIEW",
      description = "all (default), open, mine, or awaiting (your approval or review).")
  private View view = View.ALL;

  @Option(names = "--cluster", paramLabel = "NAME", description = "Only tickets for this cluster.")
  private @Nullable String cluster;

  @Option(names = "--project", paramLabel = "NAME", description = "Only tickets for this project.")
  private @Nullable String project;

  @Option(names = "--name", paramLabel = "NAME", description = "Only tickets for this database.")
  private @Nullable String name;

  @Option(
      names = "--filter",
      paramLabel = "TEXT",
      description = "Words that must all occur, and terms such as state:failed.")
  private @Nullable String filter;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      description = "The maximum number of tickets, up to 10000. Default: 50.")
  private int limit = 50;

  @Mixin private final ReplyFormat format = new ReplyFormat();

  @Override
  protected int run(HubClient hub) {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new CliException(
          ExitCodes.USAGE, "--limit: must be from 1 to %d, but is %d".formatted(MAX_LIMIT, limit));
    }
    JsonNode tickets = fetchPages(hub);
    if (format.isText() && tickets.path("items").isEmpty()) {
      note("No tickets were found.");
    } else {
      print(format.render(tickets, options -> TicketText.list(tickets, options)));
    }
    if (tickets.has("nextCursor")) {
      note("There are older tickets. To list them, raise --limit.");
    }
    return ExitCodes.OK;
  }

  /** Returns the last page, with the items of all pages. */
  private JsonNode fetchPages(HubClient hub) {
    ArrayNode items = JsonNodeFactory.instance.arrayNode();
    String cursor = null;
    while (true) {
      JsonNode page =
          hub.send(
              HubRequest.get("/tickets")
                  .query("view", view.name().toLowerCase(Locale.ROOT))
                  .query("cluster", cluster)
                  .query("project", project)
                  .query("name", name)
                  .query("filter", filter)
                  .query("limit", Math.min(MAX_PAGE, limit - items.size()))
                  .query("cursor", cursor));
      page.path("items").forEach(items::add);
      cursor = page.path("nextCursor").textValue();
      if (cursor == null || items.size() >= limit) {
        return ((ObjectNode) page).set("items", items);
      }
    }
  }
}
