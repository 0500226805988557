package io.upm.plugin.mysql.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.GtidParameter;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.engine.BinlogTruncation;
import io.upm.plugin.mysql.engine.HeldStart;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotBlank;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Releases the start of a killed source. If another server took over, it first truncates the
 * transactions that no other server has from the binary log, so that the server can rejoin as a
 * replica without a clone.
 */
public final class CutLog implements AgentAction<CutLog.Parameters> {
  public static final String NAME = "cut-log";

  /** The parameter with the id of the server run that was killed. */
  public static final String RUN_ID = "life";

  /** The parameter with the GTID set of the server that took over. */
  public static final String KNOWN = "known";

  private final HeldStart start;
  private final InstantSource clock;

  /**
   * The action's parameters.
   *
   * @param life the id of the killed server run, as the agent reports it
   * @param known the transactions of the server that took over
   */
  public record Parameters(
      @JsonPropertyDescription(
              "Id of the server run that was killed, as reported by the agent. Nothing is"
                  + " done if the server has been started since.")
          @NotBlank
          String life,
      @JsonPropertyDescription(
              "GTID set of the server that took over. If omitted, no failover happened"
                  + " and nothing is truncated.")
          @Nullable String known) {}

  /**
   * @param start holds the start of the server
   */
  public CutLog(HeldStart start, InstantSource clock) {
    this.start = start;
    this.clock = clock;
  }

  @Override
  public boolean internal() {
    return true;
  }

  /** The engine is normally down. If it is running, it must not be stopped for this action. */
  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, Engine.ANY, false);
  }

  @Override
  public String description() {
    return "Used by failovers: truncates the transactions that no other server has"
        + " from the binary log of a killed source.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Optional<GtidSet> known = GtidParameter.of(KNOWN, parameters.known());
    start.begin();
    try {
      return new ActionResult(
          known
              .map(gtids -> truncate(parameters.life(), gtids, context))
              .orElseGet(() -> keepWholeLog(parameters.life(), context)),
          Map.of());
    } finally {
      start.release(parameters.life());
    }
  }

  private static String keepWholeLog(String life, ActionContext context) {
    FileWork.run(
        "the pending truncation of the binary log can't be cancelled",
        () -> BinlogTruncation.cancel(MysqlDataLayout.of(context.instance()), life));
    return "the server starts with its whole binary log";
  }

  /**
   * If the truncation is not possible, the server starts with its whole log and is re-cloned later.
   */
  private String truncate(String life, GtidSet known, ActionContext context) {
    try {
      Optional<BinlogTruncation.Result> done =
          BinlogTruncation.run(
              MysqlDataLayout.of(context.instance()), life, known, clock.instant());
      return done.map(cut ->
              MessageText.truncate(
                  ("unreplicated transactions were truncated from the binary log, and are kept"
                              + " in %s until the next")
                          .formatted(cut.kept())
                      + " truncation or discard-replaced: %s".formatted(cut.transactions())))
          .orElse("the server has no transactions that the new source lacks");
    } catch (IOException e) {
      return "the binary log can't be truncated, so the server starts with all of it: "
          + e.getMessage();
    }
  }
}
