package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.hubclient.ReplyFormat;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.TicketText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** A command for the ticket whose number is its first parameter. */
abstract class OneTicketCommand extends HubClientCommand {
  @Parameters(
      index = "0",
      paramLabel = "TICKET",
      converter = NumberConverter.class,
      description = "The ticket's number.")
  long number;

  @Mixin final ReplyFormat format = new ReplyFormat();

  final JsonNode fetch(HubClient hub) {
    return hub.send(HubRequest.get("/tickets/%s", number));
  }

  /** Sends a decision, and returns the changed ticket. */
  final JsonNode decide(
      HubClient hub, String decision, @Nullable String digest, @Nullable String comment) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("decision", decision);
    if (digest != null) {
      body.put("digest", digest);
    }
    if (comment != null) {
      body.put("comment", comment);
    }
    return hub.send(HubRequest.post("/tickets/%s/decisions", number).body(body));
  }

  /** Prints what the command has done. The ticket's state follows only a moment later. */
  final int report(String done, JsonNode ticket) {
    print(format.render(ticket, _ -> done));
    return ExitCodes.OK;
  }

  /** Waits until the run has ended, and prints its steps. */
  final JsonNode awaitEnd(HubClient hub, JsonNode ticket, TicketWait wait)
      throws InterruptedException {
    JsonNode last = wait.awaitEnd(hub, ticket, progress());
    print(format.render(last, options -> TicketText.progress(last, options)));
    return last;
  }

  /** Accepts {@code 12} and {@code #12}. */
  static final class NumberConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      if (!text.strip().matches("#?\\d{1,18}")) {
        throw new TypeConversionException(
            "'%s' is not the number of a ticket, such as 12".formatted(text));
      }
      return Long.parseLong(text.strip().replace("#", ""));
    }
  }
}
