package io.upm.cli.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.HubSamples;
import io.upm.cli.ScriptedHub;
import io.upm.cli.ScriptedUser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The questions that the commands ask at a terminal, and what they send after each answer. */
@Timeout(60)
@SuppressWarnings("NullAway.Init") // set before each test
class TicketCommandsTest {
  private static final String CREATE =
      "ticket create Scale --set name=orders --set-file password=-";

  @TempDir Path home;
  private ScriptedHub hub;
  private ScriptedUser user;

  @BeforeEach
  void start() throws IOException {
    hub = new ScriptedHub();
    user = hub.user(home);
  }

  @AfterEach
  void stop() {
    hub.close();
  }

  private List<String> targets() {
    return hub.requests().stream().map(ScriptedHub.Request::target).toList();
  }

  @Test
  void approvesThePlanThatItHasShownEvenIfThereIsANewOne() {
    ObjectNode changed = HubSamples.ticket();
    changed.withObject("/plan").put("digest", "other");
    hub.on("GET /tickets/12", 200, HubSamples.ticket())
        .on("GET /tickets/12", 200, changed)
        .on("POST /tickets/12/decisions", 409, "{\"detail\": \"The plan has changed.\"}");

    ScriptedUser.Result result = user.types("Y").run("ticket approve 12");

    assertThat(result.failure(1)).isEqualTo("upm: The plan has changed.");
    assertThat(result.err()).containsSubsequence("6f1c2a", "spec.version: 17.9 -> 17.10", "[y/N]");
    assertThat(hub.requests().getLast().body())
        .isEqualTo("{\"decision\":\"approve\",\"digest\":\"6f1c2a\"}");
  }

  @Test
  void approvesNothingWithoutAYes() {
    hub.on("GET /tickets/12", 200, HubSamples.ticket());

    user.types("").run("ticket approve 12").failure(1);

    assertThat(user.run("ticket approve 12").failure(2))
        .endsWith("upm ticket approve 12 --digest 6f1c2a");
    assertThat(targets()).containsOnly("GET /tickets/12");
  }

  @Test
  void aChangeThatMayLoseDataNeedsItsConfirmationTyped() {
    ObjectNode preview = HubSamples.ticket().retain("plan", "approval");
    preview.withObject("/plan").put("confirmation", "orders");
    hub.on(
            "GET /workflows",
            200,
            "{\"items\": %s}".formatted(HubSamples.settings().path("workflows")))
        .on("POST /tickets", 200, preview)
        .on("POST /tickets", 200, preview)
        .on("POST /tickets", 200, preview)
        .on("POST /tickets", 202, HubSamples.ticket());

    assertThat(user.run(CREATE + " --dry-run").ok())
        .contains("It may lose data.", "Rule production");
    user.types("y").run(CREATE).failure(1);
    assertThat(targets()).containsOnly("GET /workflows", "POST /tickets?dryRun=true");
    String out =
        user.types("orders")
            .pipes(" p w \n")
            .run(CREATE + " --not-before 2027-03-01T23:00+01:00")
            .ok();

    assertThat(out).startsWith("Ticket 12 was created.").endsWith("upm ticket wait 12\n");
    assertThat(targets().getLast()).isEqualTo("POST /tickets?confirm=orders");
    assertThat(hub.requests().getLast().body())
        .contains(
            "\"parameters\":{\"name\":\"orders\",\"password\":\" p w \"}", "2027-03-01T22:00:00Z");
  }

  @Test
  void keepsWaitingWhileTheHubIsUnavailable() {
    hub.on("GET /tickets/12", 200, HubSamples.ticket())
        .on("GET /tickets/12", 503, "{\"detail\": \"The store is unavailable.\"}")
        .on("GET /tickets/12", 200, HubSamples.ticket().put("state", "done"));

    ScriptedUser.Result result = user.run("ticket wait 12 -o yaml");

    assertThat(result.ok()).containsPattern("(?m)^state: \"?done");
    assertThat(result.err()).startsWith("waiting: ").doesNotContain("unavailable");
  }

  @Test
  void readsFurtherPagesUpToTheLimit() {
    hub.on(
        "GET /tickets",
        200,
        "{\"items\": [%s], \"nextCursor\": \"a+b\"}".formatted(HubSamples.ticket()));

    ScriptedUser.Result result = user.run("ticket list --view Open --limit 2");

    assertThat(result.ok()).hasLineCount(3);
    assertThat(result.err()).contains("raise --limit");
    assertThat(targets())
        .containsExactly(
            "GET /tickets?view=open&limit=2", "GET /tickets?view=open&limit=1&cursor=a%2Bb");
  }

  @Test
  void savesNoRuleOfAFileThatHasAMistake() {
    String first = "name: a\napprovals: 1\nwindow: {from: 22:00, to: 2:00}\n";
    hub.on("PUT /approval-rules/a", 200, "{}");

    assertThat(user.pipes(first + "---\napprovals: 2\n").run("ticket rules apply -f -").failure(2))
        .isEqualTo("upm: standard input, line 5: the field name is missing");
    assertThat(hub.requests()).isEmpty();

    user.pipes(first).run("ticket rules apply -f -").ok();
    assertThat(hub.requests().getLast().body())
        .isEqualTo("{\"approvals\":1,\"window\":{\"from\":\"22:00\",\"to\":\"2:00\"}}");
  }
}
