package io.upm.plugin.mysql.event;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Peer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The events that users disabled, as recorded in a backup. A replica and its backup have all events
 * disabled. Only the source knows which ones should run, so it is asked when the backup is taken.
 *
 * @param names the {@link EventNames}, or {@link EventNames#TOO_MANY} if they are unknown
 */
public record DisabledEvents(String names) {
  /** The key in a manifest's position. */
  private static final String IDLE = "idleEvents";

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Reads the events from a backup's position. */
  public static DisabledEvents fromPosition(Map<String, String> position) {
    return new DisabledEvents(position.getOrDefault(IDLE, EventNames.TOO_MANY));
  }

  /** Returns the position with these events added. */
  public Map<String, String> addTo(Map<String, String> position) {
    var all = new LinkedHashMap<>(position);
    all.put(IDLE, names);
    return all;
  }

  /** Whether an event must stay disabled. If the list is unknown, none does. */
  public boolean contains(String database, String event) {
    return EventNames.split(names).contains(EventNames.of(database, event));
  }

  /** Reads the disabled events of a unit's set. A failure to read them never fails the backup. */
  public static DisabledEvents read(ActionContext context) {
    return new DisabledEvents(
        disabled(MysqlLogin.administrator(context.instance(), context.accounts()), false)
            .or(() ->
                context.instance().peers().stream()
                    .map(peer -> administratorLogin(peer, context))
                    .flatMap(login -> disabled(login, true).stream())
                    .findFirst())
            .map(EventNames::joined)
            .orElse(EventNames.TOO_MANY));
  }

  private static MysqlLogin administratorLogin(Peer peer, ActionContext context) {
    return MysqlLogin.at(peer, MysqlEngine.ADMIN, context.instance(), context.accounts());
  }

  /**
   * @param onlyIfWritable whether to ignore a read-only server
   * @return empty if replication has disabled some there, so that it can't be determined
   */
  private static Optional<List<String>> disabled(MysqlLogin login, boolean onlyIfWritable) {
    try (MysqlSession session = SuperuserAccounts.openForReading(login, TIMEOUT)) {
      boolean asked =
          !onlyIfWritable
              || session
                  .row("SELECT @@GLOBAL.read_only AS closed")
                  .orElseThrow()
                  .containsValue("0");
      return asked ? EventWatch.disabled(session) : Optional.empty();
    } catch (SQLException e) {
      return Optional.empty();
    }
  }
}
