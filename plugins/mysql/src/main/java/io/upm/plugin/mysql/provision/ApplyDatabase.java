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
public final class ApplyDatabase implements AgentAction<ApplyDatabase.Wanted> {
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
  public record Wanted(
      @JsonPropertyDescription("Name of the database.")
          @NotNull
          @Pattern(regexp = Sql.DATABASE, message = Sql.DATABASE_WORDS)
          String name,
      @JsonPropertyDescription("Defaults for its tables: characterSet, collation.")
          @Nullable Options options) {
    Options wish() {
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
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>("apply-database", Wanted.class, false, Engine.RUNNING, false);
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
  public ActionResult run(Wanted wanted, ActionContext context) {
    return WritableServer.use(context, session -> apply(wanted, session));
  }

  private static ActionResult apply(Wanted wanted, MysqlSession session) throws SQLException {
    Optional<Map<String, String>> before = defaults(wanted, session);
    boolean met = before.filter(wanted.wish()::isMetBy).isPresent();
    if (!met) {
      run(
          wanted,
          before.isPresent() ? "ALTER DATABASE " : "CREATE DATABASE IF NOT EXISTS ",
          session);
    }
    Map<String, String> now = defaults(wanted, session).orElseThrow();
    return new ActionResult(
        "database %s %s"
            .formatted(
                wanted.name(),
                met ? "is up to date" : before.isPresent() ? "has new defaults" : "was created"),
        Map.of(
            "characterSet", now.getOrDefault("charset", ""),
            "collation", now.getOrDefault("collation", "")));
  }

  private static Optional<Map<String, String>> defaults(Wanted wanted, MysqlSession session)
      throws SQLException {
    return session.rows(DEFAULTS, wanted.name()).stream().findFirst();
  }

  private static void run(Wanted wanted, String verb, MysqlSession session) throws SQLException {
    try {
      session.run(verb + Sql.quoted(wanted.name()) + wanted.wish().clause());
    } catch (SQLException e) {
      if (WRONG_OPTION.contains(e.getErrorCode())) {
        throw PluginException.user(
            "options: this server has no \"%s\"".formatted(wanted.wish().clause().strip()));
      }
      throw e;
    }
  }
}
