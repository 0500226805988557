package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.hubclient.ReplyFormat;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.text.RunPlanText;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Turns the protection of a project on or off. That change may itself need a ticket. */
abstract class ProjectProtection extends HubClientCommand {
  @Parameters(paramLabel = "PROJECT", description = "Name of the project.")
  private String project;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "The project's cluster. It is required if several clusters have such a project.")
  private @Nullable String cluster;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why the change is needed, if it needs approval.")
  private @Nullable String reason;

  @Option(names = "--dry-run", description = "Only shows the change and what it needs.")
  private boolean dryRun;

  @Mixin private final Confirmation confirmation = new Confirmation();
  @Mixin private final ReplyFormat format = new ReplyFormat();

  abstract boolean desiredProtection();

  @Override
  protected int run(HubClient hub) {
    JsonNode found = findProject(hub);
    JsonNode preview = hub.send(request(found).dryRun());
    if (dryRun) {
      print(format.render(preview, options -> RunPlanText.change(preview, options)));
      return ExitCodes.OK;
    }
    note(RunPlanText.change(preview, format.textOptions()));
    note("");
    String text = preview.path("confirmation").textValue();
    if (text == null) {
      confirmation.requireYes(
          preview.has("approval") ? "Request this change?" : "Make this change?");
    } else {
      confirmation.require(Printable.line(text));
    }
    JsonNode change = hub.send(request(found).query("confirm", text));
    print(format.render(change, _ -> result(found, change)));
    return ExitCodes.OK;
  }

  private HubRequest request(JsonNode found) {
    return HubRequest.patch(
            "/clusters/%s/projects/%s", found.path("cluster").asText(), found.path("name").asText())
        .query("reason", reason)
        .body(Map.of("protected", desiredProtection()));
  }

  private String result(JsonNode found, JsonNode change) {
    if (change.has("ticket")) {
      return "Ticket %1$s was created for this change. To follow it, run: upm ticket wait %1$s"
          .formatted(Printable.field(change, "ticket"));
    }
    return "Project %s in cluster %s is %s."
        .formatted(
            Printable.field(found, "name"),
            Printable.field(found, "cluster"),
            desiredProtection() ? "protected" : "not protected");
  }

  private JsonNode findProject(HubClient hub) {
    List<JsonNode> found =
        hub.list(HubRequest.get("/projects").query("cluster", cluster)).stream()
            .filter(one -> one.path("name").asText().equalsIgnoreCase(project.strip()))
            .toList();
    if (found.isEmpty()) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "project \"%s\" doesn't exist%s, or you may not see it"
              .formatted(project, cluster == null ? "" : " in cluster " + cluster));
    }
    if (found.size() > 1) {
      throw new CliException(
          ExitCodes.USAGE,
          "several clusters have a project %s: %s. Select one with --cluster"
              .formatted(
                  project,
                  found.stream()
                      .map(one -> Printable.field(one, "cluster"))
                      .collect(Collectors.joining(", "))));
    }
    return found.getFirst();
  }

  /** {@code upm ticket protect}. */
  @Command(
      name = "protect",
      description =
          "Protects a project. Its cluster then refuses changes that don't come from an approved ticket.",
      footer = "  upm ticket protect shop --cluster east")
  static final class Protect extends ProjectProtection {
    @Override
    boolean desiredProtection() {
      return true;
    }
  }

  /** {@code upm ticket unprotect}. */
  @Command(
      name = "unprotect",
      description = "Requests that a project's protection ends. That needs an approval too.",
      footer = "  upm ticket unprotect shop --cluster east --reason \"Now a test system\"")
  static final class Unprotect extends ProjectProtection {
    @Override
    boolean desiredProtection() {
      return false;
    }
  }
}
