package io.upm.plugin.mysql.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.mysql.client.GtidParameter;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.CheckDescriptor;
import io.upm.spi.capability.SnapshotCapability;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code CHECK TABLE} on every user table, including its indexes, and counts the rows. This
 * verifies a restored backup.
 */
public final class CheckData implements AgentAction<CheckData.Parameters> {
  private static final int MAX_LISTED = 10;

  /**
   * The action's parameters.
   *
   * @param gtidExecuted the transactions that the server must have
   */
  public record Parameters(
      @JsonPropertyDescription(
              "GTID set that the server must have executed, as reported by the backup."
                  + " Not checked if omitted.")
          @Nullable String gtidExecuted) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("check-data", Parameters.class, false, Engine.RUNNING, true);
  }

  @Override
  public String description() {
    return "Checks all user tables and counts their rows, to verify a restored backup.";
  }

  @Override
  public Optional<CheckDescriptor> check() {
    return Optional.of(
        new CheckDescriptor(
            Set.of(
                "full-backup",
                "logical-backup",
                "physical-backup",
                SnapshotCapability.TAKE_ACTION)));
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Optional<GtidSet> required = GtidParameter.of("gtidExecuted", parameters.gtidExecuted());
    try (MysqlSession session = LocalMysql.open(context)) {
      GtidSet executed = session.executed();
      required.ifPresent(set -> requireTransactions(executed, set));
      List<CheckedTable> tables = CheckedTable.all(session);
      var damaged = new ArrayList<String>();
      long rows = 0;
      for (int index = 0; index < tables.size(); index++) {
        CheckedTable table = tables.get(index);
        context.progress(new Progress(index, tables.size(), "checking " + table));
        Optional<String> damage = StoppableCheck.run(table, table::check, context);
        damage.ifPresent(finding -> damaged.add("%s (%s)".formatted(table, finding)));
        if (damage.isEmpty()) {
          rows += StoppableCheck.run(table, table::countRows, context);
        }
      }
      context.progress(new Progress(tables.size(), tables.size(), "all tables are checked"));
      return result(tables.size(), rows, executed, damaged);
    } catch (SQLException e) {
      throw PluginException.retryable(
          "the server's tables can't be listed: " + MysqlFailure.describe(e), e);
    }
  }

  private static void requireTransactions(GtidSet executed, GtidSet required) {
    if (!executed.contains(required)) {
      throw PluginException.user(
          "the server lacks transactions that it should have: " + required.minus(executed));
    }
  }

  private static ActionResult result(
      int tables, long rows, GtidSet executed, List<String> damaged) {
    if (!damaged.isEmpty()) {
      String more =
          damaged.size() > MAX_LISTED ? " and %d more".formatted(damaged.size() - MAX_LISTED) : "";
      throw PluginException.user(
          "%d of %d tables are damaged: %s%s"
              .formatted(
                  damaged.size(),
                  tables,
                  String.join(", ", damaged.subList(0, Math.min(MAX_LISTED, damaged.size()))),
                  more));
    }
    return new ActionResult(
        "%d tables with %d rows are intact".formatted(tables, rows),
        Map.of(
            "tables",
            Integer.toString(tables),
            "rows",
            Long.toString(rows),
            "gtidExecuted",
            executed.toString()));
  }
}
