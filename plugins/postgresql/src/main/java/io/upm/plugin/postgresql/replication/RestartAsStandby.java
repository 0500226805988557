package io.upm.plugin.postgresql.replication;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.engine.SuccessorHeadStart;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Restarts a server as a standby. The agent shuts the server down cleanly for this action, and that
 * sends a primary's last WAL to its standbys.
 */
public final class RestartAsStandby implements AgentAction<RestartAsStandby.Parameters> {

  static final String NAME = "restart-as-standby";

  private static final Duration CHECKPOINT_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration SHORT_CHECKPOINT = Duration.ofMillis(200);
  private static final int MAX_CHECKPOINTS = 3;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final int MAX_POLLS = 100;

  /**
   * A standby fetches the current WAL file again from its new primary, before it acknowledges a
   * commit. An archiving server switches files at shutdown anyway.
   */
  private static final String SWITCH_WAL =
      """
      SELECT pg_switch_wal() WHERE CASE WHEN pg_is_in_recovery() OR current_setting('archive_mode') <> 'off' THEN false
        ELSE (pg_walfile_name_offset(pg_current_wal_lsn())).file_offset > 2000000 END
      """;

  /** A commit that has only an ID is asynchronous, so it needs no standby. */
  private static final String WRITE_WAL =
      "SELECT pg_current_wal_insert_lsn(), pg_current_xact_id()";

  private static final String STANDBYS_BEFORE =
      "SELECT 1 FROM pg_stat_replication WHERE starts_with(application_name, 'upm_') AND flush_lsn < ?::pg_lsn";

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(
              "If true, a primary applies the lowered values of max_connections and"
                  + " similar settings from its configuration.")
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String lower,
      @JsonPropertyDescription(
              "If true, a primary prepares its shutdown, and waits until its PostgresReplication triggers it.")
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String armed) {}

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, Parameters.class, false, ActionDescriptor.Engine.STOPPED, false);
  }

  @Override
  public String description() {
    return "Shuts the server down cleanly and starts it as a standby. A"
        + " PostgresReplication does this for a switchover.";
  }

  /**
   * Runs a checkpoint while clients can still write, because they have to wait for the shutdown
   * checkpoint.
   */
  @Override
  public void precheck(Parameters parameters, ActionContext context) {
    if (!PostgresEngine.isReplicated(context.instance().mode())
        && StandbyStart.epoch(PostgresLayout.of(context.instance()).data()) == 0) {
      throw PluginException.user(
          "%s is not part of a PostgresReplication, so nothing would promote it again"
              .formatted(context.instance().identity().unit()));
    }
    checkpoint(context);
    if ("true".equals(parameters.armed())) {
      ArmedShutdown.awaitTrigger(context);
    }
  }

  /** Clients dirty further buffers during a long checkpoint, so another one follows it. */
  public static void checkpoint(ActionContext context) {
    try (var session =
        PostgresSession.openLocal(context.instance(), context.accounts(), CHECKPOINT_TIMEOUT)) {
      for (int round = 0; round < MAX_CHECKPOINTS; round++) {
        switchWal(session);
        long began = System.nanoTime();
        session.run("CHECKPOINT");
        if (System.nanoTime() - began < SHORT_CHECKPOINT.toNanos()) {
          break;
        }
      }
    } catch (SQLException e) {
      context.log("the checkpoint before the shutdown failed: " + PostgresFailure.message(e));
    }
  }

  /**
   * Commits wait while the servers create the new file, so that must end before a checkpoint
   * saturates the disk.
   */
  private static void switchWal(PostgresSession session) throws SQLException {
    if (session.rows(SWITCH_WAL).isEmpty()) {
      return;
    }
    String position = session.value(WRITE_WAL);
    for (int poll = 0;
        poll < MAX_POLLS && !session.rows(STANDBYS_BEFORE, position).isEmpty();
        poll++) {
      session.pause(POLL_INTERVAL);
    }
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    var start = new StandbyStart(context.instance(), context.processes());
    if ("true".equals(parameters.lower())) {
      start.applyLoweredSettings();
      if (PostgresEngine.isReplicated(context.instance().mode())) {
        // Its start adds the signal, unless it can keep its unlogged tables as the primary.
        return new ActionResult("the server is starting with its configured settings", Map.of());
      }
    } else {
      SuccessorHeadStart.await(context.instance());
    }
    StandbyStart.createStandbySignal(PostgresLayout.of(context.instance()).data());
    return new ActionResult("the server is starting as a standby", Map.of());
  }
}
