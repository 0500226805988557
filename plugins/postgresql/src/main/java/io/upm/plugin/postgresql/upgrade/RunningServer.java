package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A server that has an instance's data, as another Pod sees it.
 *
 * @param superuser the role that initdb created
 * @param collations the versions that its indexes were built with
 * @param preparation the info of its {@link UpgradePreparation} for the instance's version; empty
 *     without one
 */
record RunningServer(
    PostgresLogin login,
    int major,
    boolean isPrimary,
    String superuser,
    CollationVersions collations,
    Map<String, String> preparation) {
  /**
   * Returns the primary, or else a standby; empty if all servers are down.
   *
   * @throws SQLException if none answers, but one may be running
   */
  static Optional<RunningServer> find(Instance instance, Accounts accounts) throws SQLException {
    PostgresLogin own = PostgresLogin.administrator(instance, accounts);
    Optional<RunningServer> standby = Optional.empty();
    SQLException failure = null;
    for (Peer unit : unitsWithData(instance)) {
      PostgresLogin login = own.atPeer(unit, instance);
      try (PostgresSession session =
          PostgresSession.openOnceAdmitted(login, DataCompatibility.PEER_TIMEOUT)) {
        RunningServer server = read(instance, login, session);
        if (server.isPrimary()) {
          return Optional.of(server);
        }
        standby = Optional.of(server);
      } catch (SQLException e) {
        failure = isDown(e) ? failure : e;
      }
    }
    if (standby.isEmpty() && failure != null) {
      throw failure;
    }
    return standby;
  }

  private static List<Peer> unitsWithData(Instance instance) {
    Instance.Identity self = instance.identity();
    var units = new ArrayList<>(List.of(new Peer(self.unit(), self.ordinal(), self.host())));
    if (PostgresEngine.isReplicated(instance.mode())) {
      instance.peers().stream()
          .filter(peer -> peer.ordinal() != self.ordinal())
          .forEach(units::add);
    }
    return units;
  }

  private static boolean isDown(SQLException failure) {
    return NetworkFailure.isRefused(failure)
        || PostgresFailure.isNotAcceptingConnections(failure)
        || NetworkFailure.causes(failure).anyMatch(UnknownHostException.class::isInstance);
  }

  static RunningServer read(Instance instance, PostgresLogin login, PostgresSession session)
      throws SQLException {
    String file = "SELECT pg_read_file('%s', 0, 65536, true)";
    return new RunningServer(
        login,
        Integer.parseInt(session.value("SHOW server_version_num")) / 10_000,
        !session.inRecovery(),
        session.value("SELECT pg_get_userbyid(10)"),
        CollationVersions.parse(session.value(file.formatted(CollationVersions.FILE))),
        UpgradePreparation.infoFor(
            instance.version(),
            session.value(file.formatted(UpgradePreparation.INFO_FROM_DATA_DIRECTORY))));
  }

  /** Returns its indexes that are invalid with an image's collation versions. */
  List<String> indexesAffectedBy(CollationVersions image) throws SQLException {
    return UpgradeChecks.queryAllDatabases(login, image.affectedIndexesQuery(collations));
  }
}
