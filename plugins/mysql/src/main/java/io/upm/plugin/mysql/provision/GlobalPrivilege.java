package io.upm.plugin.mysql.provision;

import io.upm.plugin.kit.action.DeclaredUsers;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The global privileges that a user's options can declare. None of them leads to the
 * administrator's rights. {@code RELOAD} is missing because it can delete the binary logs, and
 * {@code PROCESS} because it shows other sessions' statements, which may contain passwords.
 */
enum GlobalPrivilege {
  REPLICATION("REPLICATION CLIENT, REPLICATION SLAVE"),
  FLUSH_TABLES("FLUSH_TABLES");

  private final String sql;

  GlobalPrivilege(String sql) {
    this.sql = sql;
  }

  /** Returns MySQL's names of the privileges. */
  Set<String> names() {
    return Set.of(sql.split(", ", -1));
  }

  /** Returns the option's value, or empty if it is omitted. */
  Optional<Boolean> declaredIn(ApplyUser.@Nullable Options options) {
    return Optional.ofNullable(options)
        .map(given -> this == REPLICATION ? given.replication() : given.flushTables())
        .map(DeclaredUsers::isTrue);
  }

  /**
   * Returns the user attribute that marks the privilege as declared. That distinguishes it from a
   * manual grant, which UPM doesn't revoke when the option is omitted.
   */
  String attribute() {
    return "upm:" + name();
  }
}
