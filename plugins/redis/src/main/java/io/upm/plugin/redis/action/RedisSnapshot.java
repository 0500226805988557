package io.upm.plugin.redis.action;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.time.Duration;
import java.util.Map;

/** Runs BGSAVE and waits for it to finish. */
public final class RedisSnapshot implements AgentAction<RedisSnapshot.Parameters> {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String STOP_WRITES_ON_ERROR = "stop-writes-on-bgsave-error";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** The action has no parameters. */
  public record Parameters() {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("bgsave", Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Writes an RDB snapshot to the server's volume, and waits until it is complete.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    RedisInfo info = write(context);
    return new ActionResult(
        "the snapshot is written",
        Map.of(
            "seconds", info.get("rdb_last_bgsave_time_sec"), "keys", String.valueOf(info.keys())));
  }

  /**
   * Writes a snapshot that includes at least the server's current data.
   *
   * @return the server's INFO afterwards
   */
  public static RedisInfo write(ActionContext context) {
    RedisLogin login = RedisLogin.administrator(context.instance(), context.accounts());
    try (RedisSession session = RedisSession.open(login, TIMEOUT)) {
      long before = startBgsave(session, context);
      RedisInfo info = awaitIdle(session, context);
      if (!info.is("rdb_last_bgsave_status", "ok") || info.number("rdb_saves") == before) {
        throw PluginException.retryable(
            "the snapshot failed; see the server's log for the cause" + writeRefusalHint(session),
            null);
      }
      return info;
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable(
          "the wait was interrupted; the server continues writing the snapshot", e);
    }
  }

  /**
   * Starts a snapshot. Redis schedules it after an AOF rewrite, but rejects it during another
   * snapshot for a save point or a replica. That snapshot lacks later writes, so this retries.
   *
   * @return the number of snapshots written before
   */
  private static long startBgsave(RedisSession session, ActionContext context)
      throws RedisFailure, InterruptedException {
    while (true) {
      long before = awaitIdle(session, context).number("rdb_saves");
      try {
        session.call("BGSAVE", "SCHEDULE");
        return before;
      } catch (RedisFailure e) {
        if (!e.message().contains("already in progress")) {
          throw e;
        }
      }
    }
  }

  /** Waits until no snapshot or AOF rewrite is in progress. */
  private static RedisInfo awaitIdle(RedisSession session, ActionContext context)
      throws RedisFailure, InterruptedException {
    RedisInfo info = session.info();
    while (isWriting(info)) {
      context.progress(
          new Progress(
              info.number("current_save_keys_processed"),
              info.number("current_save_keys_total"),
              "writing keys"));
      Thread.sleep(POLL_INTERVAL);
      info = session.info();
    }
    return info;
  }

  /** A server with save points rejects writes after a failed snapshot. */
  private static String writeRefusalHint(RedisSession session) throws RedisFailure {
    boolean refuses =
        !session.pairs("CONFIG", "GET", "save").getOrDefault("save", "").isEmpty()
            && session
                .pairs("CONFIG", "GET", STOP_WRITES_ON_ERROR)
                .getOrDefault(STOP_WRITES_ON_ERROR, "yes")
                .equals("yes");
    return refuses
        ? ". It rejects writes until a snapshot succeeds: free disk space on its"
            + " volume, then run bgsave"
        : "";
  }

  private static boolean isWriting(RedisInfo info) {
    return info.is("rdb_bgsave_in_progress", "1") || info.is("aof_rewrite_in_progress", "1");
  }
}
