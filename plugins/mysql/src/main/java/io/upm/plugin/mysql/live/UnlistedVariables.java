package io.upm.plugin.mysql.live;

import io.upm.plugin.kit.config.UnlistedSettings;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.config.OptionValue;
import io.upm.plugin.mysql.config.UnlistedOptions;
import io.upm.spi.PluginException;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.config.ParameterType;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns changes of unlisted options into changes of variables. Only the running server knows their
 * types, and which of them it reads only at its start.
 */
record UnlistedVariables(UnlistedSettings record, MysqlSession session) {
  /** The variable is read-only, or is so while replication or the group is running. */
  private static final Set<Integer> FIXED_WHILE_RUNNING = Set.of(1238, 1198, 3017, 3021, 3093);

  /**
   * Returns the change to apply now, or empty if it needs a restart.
   *
   * @param variables the server's global variables
   * @throws PluginException of kind USER if the server has no such variable
   */
  Optional<VariableChange> toVariableChange(ParameterChange change, Map<String, String> variables)
      throws SQLException {
    String name = change.name();
    String current = variables.get(name);
    if (current == null && UnlistedOptions.isOfPlugin(name)) {
      return requireRemoval(change);
    }
    if (current == null || UnlistedOptions.needsRestart(name) || isFixed(name)) {
      requireNumberIfNumeric(change, current);
      record.recordNeedsRestart(name);
      return Optional.empty();
    }
    String value = change.after().isEmpty() ? null : OptionValue.read(change.after());
    Parameter parameter =
        Parameter.named(name, type(current, value == null ? current : value)).describe("");
    return Optional.of(new VariableChange(parameter, current, value));
  }

  /** The option file's parser reads a word that begins like a size suffix, such as "many", as 0. */
  private static void requireNumberIfNumeric(ParameterChange change, @Nullable String current) {
    if (current == null || !current.matches("-?\\d+") || change.after().isEmpty()) {
      return;
    }
    String value = OptionValue.read(change.after());
    if (type(current, value) != ParameterType.INTEGER) {
      throw PluginException.user(
          "spec.parameters.%s is \"%s\", but it must be an integer."
              .formatted(change.name(), value));
    }
  }

  /** The check of the option file loads no plugins, so a wrong name is noticed only here. */
  private static Optional<VariableChange> requireRemoval(ParameterChange change) {
    if (!change.after().isEmpty()) {
      throw PluginException.user(
          "spec.parameters.%s is not a variable of this server. Correct the name, or load its plugin or component first."
              .formatted(change.name()));
    }
    return Optional.empty();
  }

  /** The catalog has checked that the name has only letters, digits, underscores and dots. */
  private boolean isFixed(String name) throws SQLException {
    try {
      session.run("SET GLOBAL %1$s = @@GLOBAL.%1$s".formatted(name));
      return false;
    } catch (SQLException e) {
      if (e.getErrorCode() == 0) {
        throw e;
      }
      return FIXED_WHILE_RUNNING.contains(e.getErrorCode());
    }
  }

  /** The server accepts a number only as a number, and a size suffix only in the option file. */
  private static ParameterType type(String current, String value) {
    if (current.matches("ON|OFF") && value.matches("(?i)on|off|true|false|0|1")) {
      return ParameterType.BOOLEAN;
    }
    if (current.matches("-?\\d+") && value.matches("-?\\d{1,20}|\\d{1,15}[KMGTkmgt]")) {
      return ParameterType.INTEGER;
    }
    boolean decimals = current.matches("-?\\d+\\.\\d+") && value.matches("-?\\d+(\\.\\d+)?");
    return decimals ? ParameterType.DECIMAL : ParameterType.STRING;
  }
}
