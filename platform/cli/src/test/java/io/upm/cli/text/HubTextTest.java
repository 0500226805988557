package io.upm.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.cli.Golden;
import io.upm.cli.HubSamples;
import io.upm.cli.support.Printable;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how the hub's replies are rendered as text. */
class HubTextTest {
  private static final StatusText.Options OPTIONS =
      new StatusText.Options(/* wide= */ false, Style.PLAIN, Instant.parse("2027-03-01T10:00:00Z"));

  /** Clears the screen in two ways, returns the cursor, reverses the text, and forges a line. */
  private static final String HOSTILE = "a\u001b[2J\u009b2J\r\b" + (char) 0x202e + "\nFORGED";

  @Test
  void showsATicket() {
    Golden.assertMatches("hub/ticket.txt", TicketText.show(HubSamples.ticket(), OPTIONS));
  }

  @Test
  void showsWhatRemainsOfAFailedRun() {
    ObjectNode ticket =
        HubSamples.ticket().put("state", "failed").put("message", "The backup has failed.");
    ticket.put("canDecide", false).put("canRetry", true);
    ticket
        .withObject("/run/steps/1")
        .put("state", "done")
        .put("message", "")
        .put("ended", "2027-03-01T09:45:00Z");
    ticket.withObject("/run/steps/2").put("state", "failed").put("message", "The bucket is full.");
    ticket.withArray("/run/remains").add("The backup orders-run12-backup is kept.");

    Golden.assertMatches("hub/failed.txt", TicketText.progress(ticket, OPTIONS));
  }

  @Test
  void saysWhichApprovalsAreMissing() {
    ObjectNode ticket = HubSamples.ticket();
    assertThat(TicketText.missingApprovals(ticket))
        .isEqualTo("Rule production has 1 of 2 approvals from group dba.");

    ticket.withArray("/approval/requirements/0/approvedBy").add("dave");
    assertThat(TicketText.missingApprovals(ticket))
        .isEqualTo("It has all approvals that it needs.");
  }

  @Test
  void showsTheLists() {
    Golden.assertMatches("hub/lists.txt", lists(HubSamples.ticket(), HubSamples.settings()));
  }

  @Test
  void noFieldCanControlTheTerminalOrForgeALine() {
    JsonNode ticket = withHostileText(HubSamples.ticket());

    String text =
        String.join(
            "\n",
            TicketText.show(ticket, OPTIONS),
            TicketText.awaited(ticket),
            TicketText.stateSentence(ticket),
            RunPlanText.preview(ticket, OPTIONS),
            lists(ticket, withHostileText(HubSamples.settings())));

    assertThat(text).contains("a\\u001b[2J\\u009b2J", "| FORGED", "> FORGED", "Fields:");
    assertThat(text).doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\\n]]").doesNotContain("\nFORGED");
  }

  @Test
  void escapedJsonKeepsItsValues() throws JsonProcessingException {
    JsonNode ticket = withHostileText(HubSamples.ticket());

    String json = Printable.escape(ticket.toPrettyString());

    assertThat(json).doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\\n]]");
    assertThat(new JsonMapper().readTree(json)).isEqualTo(ticket);
  }

  private static String lists(JsonNode ticket, JsonNode settings) {
    ObjectNode page = JsonNodeFactory.instance.objectNode();
    page.putArray("items").add(ticket);
    return String.join(
        "\n",
        TicketText.list(page, OPTIONS),
        ClusterText.list(settings.path("clusters"), OPTIONS),
        ClusterText.joinToken(settings.path("joinToken")),
        TicketSettingsText.workflows(settings.path("workflows").valueStream().toList(), OPTIONS),
        TicketSettingsText.workflow(settings.at("/workflows/0"), OPTIONS),
        TicketSettingsText.rules(settings.path("rules").valueStream().toList(), OPTIONS),
        TicketSettingsText.webhooks(settings.path("webhooks").valueStream().toList(), OPTIONS));
  }

  /** Replaces each string that is not an enum's value. */
  private static JsonNode withHostileText(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.properties().stream()
          .filter(field -> !Set.of("verb", "fate", "state").contains(field.getKey()))
          .forEach(field -> field.setValue(withHostileText(field.getValue())));
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, withHostileText(array.path(i)));
      }
    }
    return node.isTextual() ? TextNode.valueOf(HOSTILE) : node;
  }
}
