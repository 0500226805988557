package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubFailure;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.text.TicketText;
import io.upm.operations.DurationText;
import io.upm.operations.operation.Poller;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Set;
import picocli.CommandLine.Option;

/** Waits until a ticket's run has ended. The hub may restart meanwhile. */
final class TicketWait {
  static final String HELP_WAIT = "Waits until the ticket has ended, and shows progress.";
  static final String HELP_NOT_DONE = "1:refused, or with --wait not done within --timeout";

  private static final Set<String> ENDED =
      Set.of("done", "failed", "rejected", "cancelled", "expired");
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "How long to wait, such as 90s. Default: 1h. The ticket continues after a timeout.")
  private Duration timeout = Duration.ofHours(1);

  static boolean hasEnded(JsonNode ticket) {
    return ENDED.contains(ticket.path("state").asText());
  }

  static String howToFollow(JsonNode ticket) {
    return "To follow it, run: upm ticket wait " + Printable.field(ticket, "number");
  }

  static int exitCode(JsonNode ticket) {
    return ticket.path("state").asText().equals("done") ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  /** Returns the ticket as it was last read. It has not ended if the timeout has expired. */
  JsonNode awaitEnd(HubClient hub, JsonNode ticket, PrintWriter progress)
      throws InterruptedException {
    if (hasEnded(ticket)) {
      return ticket;
    }
    var reader = new Reader(hub, ticket);
    JsonNode last =
        new Poller(() -> Thread.sleep(POLL_INTERVAL), progress)
            .pollUntilDone(timeout, reader::read)
            .value();
    if (!hasEnded(last)) {
      progress.printf(
          "Timed out after %s. The ticket continues. To wait again, run: upm ticket wait %d%n",
          DurationText.format(timeout), last.path("number").asLong());
      progress.flush();
    }
    return last;
  }

  /** Keeps the last known ticket while the hub is unavailable. */
  private static final class Reader {
    private final HubClient hub;
    private JsonNode ticket;

    Reader(HubClient hub, JsonNode ticket) {
      this.hub = hub;
      this.ticket = ticket;
    }

    Poller.Result<JsonNode> read() {
      try {
        ticket = hub.send(HubRequest.get("/tickets/%s", ticket.path("number").asLong()));
        boolean ended = hasEnded(ticket);
        return new Poller.Result<>(ticket, ended, ended ? "" : TicketText.awaited(ticket));
      } catch (HubFailure e) {
        if (!e.isTemporary()) {
          throw e;
        }
        return Poller.Result.blocked(
            ticket, TicketText.awaited(ticket), String.valueOf(e.getMessage()));
      }
    }
  }
}
