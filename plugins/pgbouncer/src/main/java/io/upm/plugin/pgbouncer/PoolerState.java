package io.upm.plugin.pgbouncer;

import io.upm.spi.Password;
import java.util.Map;

/**
 * What an agent was last told by the runtime. It is stored on the data volume, and is the response
 * to each control request.
 *
 * @param authUser the role that runs {@code auth_query}; empty until it exists
 */
record PoolerState(PoolerRouting routing, String authUser, Password authPassword) {
  static final String AUTH_USER = "authUser";
  static final String AUTH_PASSWORD = "authPassword";

  /** In a request: how many seconds to wait for running transactions. */
  static final String DRAIN_SECONDS = "drainSeconds";

  /** In a request to drain: the target that will probably follow the hold. */
  static final String SUCCESSOR = "successor";

  /** The major version of the server that was last routed to. Its report has this detail. */
  static final String MAJOR_VERSION = "majorVersion";

  /** In the response to a drain in session mode: the process ids of the sessions on the primary. */
  static final String SESSIONS = "sessions";

  static PoolerState from(Map<String, String> values) {
    return new PoolerState(
        PoolerRouting.from(values),
        values.getOrDefault(AUTH_USER, ""),
        Password.of(values.getOrDefault(AUTH_PASSWORD, "")));
  }

  PoolerState withPrimary(String target) {
    return new PoolerState(
        new PoolerRouting(routing.writes(), target, routing.replicas(), routing.service()),
        authUser,
        authPassword);
  }

  /** Returns what keeps the unit from serving, or the empty text. */
  String missing() {
    if (routing.target(Pooler.READ_WRITE).isEmpty()) {
      return "PgBouncer has no primary yet. It gets one from its PgbouncerSync when the database serves clients.";
    }
    return authUser.isEmpty()
        ? "PgBouncer can't verify logins until its PgbouncerSync has created the lookup role in PostgreSQL. A standby gets that role from its source, which needs spec.proxy too."
        : "";
  }
}
