package io.upm.plugin.postgresql.provision;

import io.upm.plugin.kit.action.DeclaredUsers;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A role attribute that a user's options can declare. A user with a declared attribute is also a
 * member of its {@linkplain GrantRoles#of(RoleAttribute) grant role}. That distinguishes it from an
 * attribute that was given manually, which UPM doesn't revoke when the option is omitted.
 */
enum RoleAttribute {
  CREATEDB,
  REPLICATION;

  /** Returns the option's value, or empty if it is omitted. */
  Optional<Boolean> declaredIn(ApplyPostgresUser.Options options) {
    return parse(this == CREATEDB ? options.createdb() : options.replication());
  }

  /** Returns the attribute's column in {@code pg_authid}. */
  String column() {
    return "rol" + name().toLowerCase(Locale.ROOT);
  }

  private static Optional<Boolean> parse(@Nullable String value) {
    return Optional.ofNullable(value).map(DeclaredUsers::isTrue);
  }
}
