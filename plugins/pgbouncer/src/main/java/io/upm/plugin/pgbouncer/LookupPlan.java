package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.proxy.ProxyTarget;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Nodes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which {@link LookupRole} the poolers use, and which roles the primary lacks.
 *
 * @param toInstall always empty on a standby
 */
record LookupPlan(LookupRole role, List<LookupRole> toInstall) {

  /** Returns empty for a standby whose data has no role that its poolers can use. */
  static Optional<LookupPlan> read(
      SqlSession server, FollowedTopology database, PgbouncerSyncSpec spec, Nodes nodes)
      throws SQLException {
    LookupRole own =
        LookupRole.of(spec.authRole(), nodes.credential(PgbouncerSyncSpec.POOLER).password());
    Credential superuser = nodes.credential(PgbouncerSyncSpec.DATABASE);
    if (ProxyTarget.isStandby(database)) {
      return findReplicated(server, superuser, own).map(role -> new LookupPlan(role, List.of()));
    }
    var missing = new ArrayList<LookupRole>();
    for (LookupRole role : List.of(own, LookupRole.forStandbys(server, superuser.password()))) {
      if (!role.isInstalled(server)) {
        missing.add(role);
      }
    }
    return Optional.of(new LookupPlan(own, missing));
  }

  /** An old source's own role comes last, because the new primary's proxy may have its name. */
  private static Optional<LookupRole> findReplicated(
      SqlSession server, Credential superuser, LookupRole own) throws SQLException {
    for (Password password :
        Stream.concat(Stream.of(superuser.password()), superuser.former().stream()).toList()) {
      LookupRole role = LookupRole.forStandbys(server, password);
      if (role.isInstalled(server)) {
        return Optional.of(role);
      }
    }
    return own.isInstalled(server) ? Optional.of(own) : Optional.empty();
  }
}
