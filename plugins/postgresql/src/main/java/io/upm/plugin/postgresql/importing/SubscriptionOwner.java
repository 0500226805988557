package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.load.RestrictedRole;
import java.sql.SQLException;

/**
 * Keeps a subscription from evaluating users' checks and triggers as the superuser. From PostgreSQL
 * 16 on, the server switches to each table's owner. In 15, the subscription gets a {@link
 * RestrictedRole} as its owner.
 */
final class SubscriptionOwner {
  /** Before 15.11, a database's connection limit also keeps out the workers of an ordinary role. */
  static final String MUST_BE_SUPERUSER = "current_setting('server_version_num')::int < 150011";

  private SubscriptionOwner() {}

  /** Call it in the transaction that creates the subscription. */
  static void restrict(SqlSession target, String name) throws SQLException {
    if (ImportCatalog.isTrue(
        target, MUST_BE_SUPERUSER + " OR current_setting('server_version_num')::int >= 160000")) {
      return;
    }
    var role = new RestrictedRole(target, name);
    role.create();
    role.grantAccess();
    target.run(
        PostgresSession.executeEach(
            "SELECT format('GRANT ALL ON %%s TO %s', c.oid::regclass) %s AND relkind IN ('r', 'p', 'v', 'S')"
                .formatted(role.quotedName(), ImportCatalog.RELATIONS)));
    // Only a superuser can become the owner. Workers need LOGIN, but no valid password.
    target.run(
        "ALTER ROLE %1$s SUPERUSER; ALTER SUBSCRIPTION %2$s OWNER TO %1$s; ALTER ROLE %1$s NOSUPERUSER CONNECTION LIMIT 0 VALID UNTIL '-infinity'"
            .formatted(role.quotedName(), name));
  }
}
