package io.upm.plugin.mysql.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.client.GtidParameter;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import jakarta.validation.constraints.NotBlank;
import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Marks transactions as executed that the server's data already contains, for example after a
 * manual import from another server. Replication then continues after them. Nothing is ever removed
 * from the executed set.
 *
 * <p>A set with a plus sign is added to {@code gtid_purged}, and thereby to {@code gtid_executed}
 * (<a
 * href="https://dev.mysql.com/doc/refman/8.4/en/replication-options-gtids.html#sysvar_gtid_purged">manual,
 * 19.1.6.5</a>).
 */
public final class GtidPurge implements AgentAction<GtidPurge.Parameters> {
  private static final String RECEIVING =
      "SELECT COUNT(*) AS number FROM performance_schema.replication_connection_status"
          + " WHERE service_state <> 'OFF'";

  /**
   * The action's parameters.
   *
   * @param gtidSet the transactions that the data contains
   * @param username accepted for compatibility and ignored
   */
  public record Parameters(
      @JsonPropertyDescription(
              "Transactions that the data already contains, such as"
                  + " 3e11fa47-71ca-11e1-9e33-c80aa9429562:1-77.")
          @NotBlank
          String gtidSet,
      @JsonPropertyDescription("Ignored. The administrator account is always used.")
          @FormField(hidden = true)
          @Nullable String username) {
    GtidSet gtids() {
      return GtidParameter.of("gtidSet", gtidSet)
          .filter(set -> !set.isEmpty())
          .orElseThrow(() -> Place.wrong("gtidSet", gtidSet, GtidParameter.EXPECTED));
    }
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("gtid-purge", Parameters.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Adds transactions that the data already contains to gtid_purged, so that"
        + " they count as executed.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    GtidSet requested = parameters.gtids();
    try (MysqlSession session = LocalMysql.open(context)) {
      if (hasReplicas(session)) {
        throw refused("another server replicates from it and would never get them");
      }
      if (isReceiving(session)) {
        throw refused("it is a replica, and gets missing transactions through replication");
      }
      GtidSet added = requested.minus(session.executed());
      if (!added.isEmpty()) {
        session.run("SET @@GLOBAL.gtid_purged = ?", "+" + added);
      }
      GtidSet now = session.executed();
      return new ActionResult(
          added.isEmpty() ? "the server has already executed all of them" : "added " + added,
          Map.of("gtidExecuted", now.toString()));
    } catch (SQLException e) {
      throw PluginException.retryable(
          "gtid_purged can't be changed: " + MysqlFailure.describe(e), e);
    }
  }

  /** Uses the process list, because small servers run without the performance schema. */
  private static boolean hasReplicas(MysqlSession session) throws SQLException {
    return session.rows("SHOW PROCESSLIST").stream()
        .anyMatch(row -> row.getOrDefault("command", "").startsWith("Binlog Dump"));
  }

  /** A group member always has the performance schema, and its channel shows only there. */
  private static boolean isReceiving(MysqlSession session) throws SQLException {
    return !session.row(RECEIVING).orElseThrow().containsValue("0")
        || session.rows("SHOW REPLICA STATUS").stream()
            .anyMatch(row -> !row.getOrDefault("replica_io_running", "No").equals("No"));
  }

  private static PluginException refused(String reason) {
    return PluginException.user("no transactions are added to this server: " + reason);
  }
}
