package io.upm.plugin.postgresql.backup;

import io.upm.plugin.postgresql.archive.BaseBackups;
import io.upm.plugin.postgresql.client.PostgresClient;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.CheckDescriptor;
import io.upm.spi.capability.SnapshotCapability;
import io.upm.spi.instance.ProcessRunner.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The action {@code check-data}, which verifies the data of a test restore. */
public final class CheckRelations implements AgentAction<CheckRelations.Parameters> {
  private static final Pattern PROGRESS =
      Pattern.compile("\\d+/(\\d+) relations .*?\\d+/(\\d+) pages");

  /** The action has no parameters. */
  public record Parameters() {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("check-data", Parameters.class, false, Engine.RUNNING, true);
  }

  @Override
  public String description() {
    return "Checks all tables and B-tree indexes with pg_amcheck. Installs the"
        + " extension amcheck in each database.";
  }

  @Override
  public Optional<CheckDescriptor> check() {
    return Optional.of(
        new CheckDescriptor(Set.of(BaseBackups.METHOD, SnapshotCapability.TAKE_ACTION)));
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    List<String> arguments =
        List.of("--all", "--install-missing", "--heapallindexed", "--progress");
    Result result =
        context
            .processes()
            .run(
                PostgresClient.superuser(context).spec("pg_amcheck", "postgres", arguments),
                new byte[0],
                PrivateRecovery.UNLIMITED);
    if (!result.succeeded()) {
      throw PluginException.user(
          "pg_amcheck failed: "
              + PostgresPrograms.lastLines(result.output().replaceAll(".*relations \\(.*", "")));
    }
    Map<String, String> values =
        PROGRESS
            .matcher(result.output())
            .results()
            .map(found -> Map.of("relations", found.group(1), "pages", found.group(2)))
            .findFirst()
            .orElse(Map.of());
    return new ActionResult("all tables and B-tree indexes are intact", values);
  }
}
