package io.upm.plugin.mysql.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.WritableServer;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates a database, or sets the defaults of an existing one. Its content is not changed. */
public final class ApplyDatabase implements AgentAction<ApplyDatabase.Parameters> {
  private static final String OPTION = "[a-z0-9_]{1,64}";
  private static final String DEFAULTS =
      """
      SELECT default_character_set_name AS charset, default_collation_name AS collation
      FROM information_schema.schemata WHERE schema_name = ?\
      """;

  /** The errors for an unknown character set, an unknown collation, and a mismatch between them. */
  private static final Set<Integer> WRONG_OPTION = Set.of(1115, 1273, 1253);

  /**
   * The action's parameters.
   *
   * @param name the database
   * @param options its defaults
   */
  public record Parameters(
      @JsonPropertyDescription("Name of the database.")
          @NotNull
          @Pattern(regexp = Sql.DATABASE, message = Sql.DATABASE_WORDS)
          String name,
      @JsonPropertyDescription("Defaults for its tables: characterSet, collation.")
          @Nullable Options options) {
    Options optionsOrDefault() {
      return options == null ? new Options(null, null) : options;
    }
  }

  /**
   * The defaults for new tables.
   *
   * @param characterSet MySQL's name of the character set
   * @param collation MySQL's name of the collation
   */
  public record Options(
      @JsonPropertyDescription("Default character set of new tables, such as utf8mb4.")
          @Pattern(regexp = OPTION, message = "the name of a character set, such as utf8mb4")
          @Nullable String characterSet,
      @JsonPropertyDescription("Default collation of new tables, such as utf8mb4_0900_ai_ci.")
          @Pattern(regexp = OPTION, message = "the name of a collation, such as utf8mb4_bin")
          @Nullable String collation) {
    /** Returns the SQL clause, which is empty if neither is set. */
    String clause() {
      return (characterSet == null ? "" : " CHARACTER SET " + characterSet)
          + (collation == null ? "" : " COLLATE " + collation);
    }

    boolean isMetBy(Map<String, String> defaults) {
      return (characterSet == null || characterSet.equals(defaults.get("charset")))
          && (collation == null || collation.equals(defaults.get("collation")));
    }
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("apply-database", Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Creates a declared database, or sets its defaults.";
  }

  @Override
  public Optional<ProvisionDescriptor> provision() {
    return Optional.of(new ProvisionDescriptor(Subject.DATABASE, DropDatabase.NAME));
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    return WritableServer.use(context, session -> apply(parameters, session));
  }

  private static ActionResult apply(Parameters parameters, MysqlSession session)
      throws SQLException {
    Optional<Map<String, String>> before = defaults(parameters, session);
    boolean met = before.filter(parameters.optionsOrDefault()::isMetBy).isPresent();
    if (!met) {
      run(
          parameters,
          before.isPresent() ? "ALTER DATABASE " : "CREATE DATABASE IF NOT EXISTS ",
          session);
    }
    Map<String, String> now = defaults(parameters, session).orElseThrow();
    return new ActionResult(
        "database %s %s"
            .formatted(
                parameters.name(),
                met ? "is up to date" : before.isPresent() ? "has new defaults" : "was created"),
        Map.of(
            "characterSet", now.getOrDefault("charset", ""),
            "collation", now.getOrDefault("collation", "")));
  }

  private static Optional<Map<String, String>> defaults(Parameters parameters, MysqlSession session)
      throws SQLException {
    return session.rows(DEFAULTS, parameters.name()).stream().findFirst();
  }

  private static void run(Parameters parameters, String verb, MysqlSession session)
      throws SQLException {
    try {
      WritableServer.runWithShortLockWait(
          session, verb + Sql.quoted(parameters.name()) + parameters.optionsOrDefault().clause());
    } catch (SQLException e) {
      if (WRONG_OPTION.contains(e.getErrorCode())) {
        throw PluginException.user(
            "options: this server has no \"%s\""
                .formatted(parameters.optionsOrDefault().clause().strip()));
      }
      throw e;
    }
  }
}
