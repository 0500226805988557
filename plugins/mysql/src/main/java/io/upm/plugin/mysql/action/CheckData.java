package io.upm.plugin.mysql.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerBeside;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.CheckDescriptor;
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
public final class CheckData implements AgentAction<CheckData.Wanted> {
  private static final int NAMED = 10;

  /**
   * The action's parameters.
   *
   * @param gtidExecuted the transactions that the server must have
   */
  public record Wanted(
      @JsonPropertyDescription(
              "GTID set that the server must have executed, as reported by the backup."
                  + " Not checked if omitted.")
          @Nullable String gtidExecuted) {}

  @Override
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>("check-data", Wanted.class, false, Engine.RUNNING, true);
  }

  @Override
  public String description() {
    return "Checks all user tables and counts their rows, to verify a restored backup.";
  }

  @Override
  public Optional<CheckDescriptor> check() {
    return Optional.of(new CheckDescriptor(Set.of("logical-backup", "physical-backup")));
  }

  @Override
  public ActionResult run(Wanted parameters, ActionContext context) {
    Optional<GtidSet> wanted = GtidParameter.of("gtidExecuted", parameters.gtidExecuted());
    try (MysqlSession session = ServerBeside.open(context)) {
      GtidSet executed = session.executed();
      wanted.ifPresent(set -> compare(executed, set));
      List<CheckedTable> tables = CheckedTable.all(session);
      var damaged = new ArrayList<String>();
      long rows = 0;
      for (int place = 0; place < tables.size(); place++) {
        CheckedTable table = tables.get(place);
        context.progress(new Progress(place, tables.size(), "checks " + table));
        Optional<String> wrong = StoppableCheck.run(table, table::check, context);
        wrong.ifPresent(why -> damaged.add("%s (%s)".formatted(table, why)));
        if (wrong.isEmpty()) {
          rows += StoppableCheck.run(table, table::rows, context);
        }
      }
      context.progress(new Progress(tables.size(), tables.size(), "all tables are checked"));
      return result(tables.size(), rows, executed, damaged);
    } catch (SQLException e) {
      throw PluginException.retryable(
          "the server's tables can't be listed: " + MysqlFailure.sentence(e), e);
    }
  }

  private static void compare(GtidSet executed, GtidSet wanted) {
    if (!executed.contains(wanted)) {
      throw PluginException.user(
          "the server lacks transactions that it should have: " + wanted.minus(executed));
    }
  }

  private static ActionResult result(
      int tables, long rows, GtidSet executed, List<String> damaged) {
    if (!damaged.isEmpty()) {
      String more = damaged.size() > NAMED ? " and %d more".formatted(damaged.size() - NAMED) : "";
      throw PluginException.user(
          "%d of %d tables are damaged: %s%s"
              .formatted(
                  damaged.size(),
                  tables,
                  String.join(", ", damaged.subList(0, Math.min(NAMED, damaged.size()))),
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
