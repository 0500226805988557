package io.upm.plugin.postgresql.upgrade;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import jakarta.validation.constraints.NotBlank;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks on a running primary that it can be upgraded, and creates an {@link UpgradePreparation}.
 */
public final class PrepareUpgrade implements AgentAction<PrepareUpgrade.Parameters> {
  static final String NAME = UpgradeActions.PREPARE;

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(
              "The future spec.version, such as \"18.6\". If only spec.image changes, give the current version.")
          @NotBlank
          String version,
      @JsonPropertyDescription(
              "Comma-separated extensions that your image has and the official image lacks.")
          @FormField(advanced = true)
          @Nullable String extensions,
      @JsonPropertyDescription(
              "If true, pg_upgrade may run the functions of the databases' owners as the superuser.")
          @FormField(advanced = true)
          @Nullable Boolean trustOwners) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Checks on the running primary that the data can be upgraded, and allows"
        + " spec.version to change to the given version.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Instance instance = context.instance();
    int major = PostgresEngine.majorVersion(instance);
    EngineVersion to =
        EngineVersion.tryParse(parameters.version().strip())
            .filter(candidate ->
                PostgresEngine.DESCRIPTOR.serves(candidate) && candidate.at(0) >= major)
            .orElseThrow(() ->
                PluginException.user(
                    new Problem(
                            "spec.parameters.version",
                            parameters.version(),
                            "a supported version of major version %d or later".formatted(major))
                        .sentence()));
    PostgresLogin login = PostgresLogin.administrator(instance, context.accounts());
    try (PostgresSession session = PostgresSession.open(login, TIMEOUT)) {
      if (session.inRecovery()) {
        throw PluginException.user("this unit is a standby. Run the action on the primary");
      }
      var info =
          new HashMap<>(
              session.pairs(
                  "SELECT name, setting FROM pg_config WHERE name ~ '^(BIN|PKGLIB|SHARE)DIR$'"));
      info.put("superuser", session.value("SELECT pg_get_userbyid(10)"));
      info.put("version", to.toString());
      if (to.at(0) > major) {
        FileWork.run(
            "the volume can't be inspected", () -> new UpgradePreparation(instance).discard());
        info.put(
            PrimaryDataCheck.EXTENSIONS, Objects.requireNonNullElse(parameters.extensions(), ""));
        if (Boolean.TRUE.equals(parameters.trustOwners())) {
          info.put(EvaluatedDefinitions.CONSENT, "on");
        }
        PrimaryDataCheck.requireStandbys(instance, login);
        PrimaryDataCheck.requireConvertible(to, info, context);
      }
      var tools = new ImageTools(instance, context.processes());
      CollationVersions current =
          FileWork.get("the image can't be examined", () -> CollationVersions.ofImage(tools));
      List<String> indexes =
          UpgradeChecks.queryAllDatabases(
              login, current.affectedIndexesQuery(CollationVersions.FUTURE));
      FileWork.run(
          "the current version's programs can't be saved",
          () ->
              new UpgradePreparation(instance).create(info, to.at(0) > major, context.processes()));
      return result(instance.version(), to, indexes);
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  private static ActionResult result(EngineVersion from, EngineVersion to, List<String> indexes) {
    String rebuilt =
        indexes.isEmpty()
            ? ""
            : "; if the new image has other collation versions, these indexes are rebuilt"
                + " before the server starts: "
                + UpgradeChecks.abbreviate(indexes);
    return new ActionResult(
        to.equals(from)
            ? "a change of spec.image can now be rolled out" + rebuilt
            : "spec.version can now be changed to %s%s".formatted(to, rebuilt),
        Map.of(
            "version",
            to.toString(),
            "sortedIndexes",
            Integer.toString(indexes.size()),
            UpgradeActions.REBUILDS,
            indexes.isEmpty()
                ? "No index has to be rebuilt."
                : "These indexes are rebuilt if the new image sorts text differently: %s."
                    .formatted(UpgradeChecks.abbreviate(indexes))));
  }
}
