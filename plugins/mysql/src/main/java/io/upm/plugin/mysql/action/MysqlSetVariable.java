package io.upm.plugin.mysql.action;

import io.upm.plugin.kit.action.VariableParameters;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.live.VariableChange;
import io.upm.plugin.mysql.live.VariableChanges;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Changes variables of the running server, either all or none. They last until its next start.
 * Permanent values belong in {@code spec.parameters} of the UnitSet.
 *
 * <p>It uses {@code SET GLOBAL} and not {@code SET PERSIST}, because the server keeps persisted
 * values in a file that overrides the rendered one (<a
 * href="https://dev.mysql.com/doc/refman/8.4/en/persisted-system-variables.html">manual,
 * 7.1.9.3</a>).
 */
public final class MysqlSetVariable implements AgentAction<VariableParameters> {
  @Override
  public ActionDescriptor<VariableParameters> descriptor() {
    return new ActionDescriptor<>(
        "set-variable", VariableParameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Changes variables of the running server until its next start. Either all"
        + " change or none.";
  }

  @Override
  public ActionResult run(VariableParameters parameters, ActionContext context) {
    Map<String, String> requested = parameters.texts("ON", "OFF");
    try (MysqlSession session = LocalMysql.open(context)) {
      var changes =
          new LiveChanges(context.instance(), session.pairs("SHOW GLOBAL VARIABLES"), requested);
      if (!changes.problems().isEmpty()) {
        throw PluginException.user(
            changes.problems().stream().map(Problem::sentence).collect(Collectors.joining("; ")));
      }
      return apply(changes.changes(), session, context);
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  private static ActionResult apply(
      List<VariableChange> changes, MysqlSession session, ActionContext context) {
    Map<String, String> values =
        new VariableChanges(session)
            .applyAll(
                changes,
                (change, done) ->
                    context.progress(
                        new ActionContext.Progress(
                            done, changes.size(), "changes " + change.name())));
    changes.forEach(change ->
        context.log(
            "%s: %s -> %s".formatted(change.name(), change.before(), values.get(change.name()))));
    return new ActionResult(
        values.isEmpty()
            ? "every variable has its value already"
            : values.entrySet().stream()
                .map(one -> one.getKey() + " is " + one.getValue())
                .collect(Collectors.joining(", ", "", ", until the server's next start")),
        values);
  }
}
