package io.upm.plugin.mysql.event;

import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the disabled events from the previous source, which has the most recent state if it is
 * reachable. It is a replica by now, but its own events keep their state until the new source
 * alters them.
 *
 * @param administrator the login for it
 * @param uuid its {@code server_uuid}
 */
public record PreviousSourceEvents(MysqlLogin administrator, String uuid) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * Queries the server.
   *
   * @return the {@link EventNames} of its disabled events; empty if it is unreachable, was
   *     replaced, or has replicated event changes from a later source
   */
  public Optional<Set<String>> disabled() {
    try (MysqlSession session = SuperuserAccounts.openForReading(administrator, TIMEOUT)) {
      boolean same =
          session.row("SELECT @@GLOBAL.server_uuid AS uuid").orElseThrow().containsValue(uuid);
      return same ? EventWatch.disabled(session).map(Set::copyOf) : Optional.empty();
    } catch (SQLException e) {
      return Optional.empty();
    }
  }
}
