package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.live.UpmAddresses;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Logs the runtime in to a server. If {@code superuser_networks} doesn't include the runtime's
 * address, it asks the server's agent to admit that address first.
 */
final class RuntimeLogin {
  private RuntimeLogin() {}

  static PostgresSession open(Nodes nodes, Node node, PostgresLogin login, Duration timeout)
      throws SQLException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      return PostgresSession.open(login, timeout);
    } catch (SQLException refusal) {
      Optional<String> address = PostgresFailure.rejectedAddress(refusal);
      if (address.isEmpty() || !node.managed()) {
        throw refusal;
      }
      try {
        if (nodes.control(node, Map.of(UpmAddresses.ADMIT, address.get())).isEmpty()) {
          throw refusal;
        }
      } catch (PluginException e) {
        refusal.addSuppressed(e);
        throw refusal;
      }
      return PostgresSession.openOnceAdmitted(
          login, Duration.ofNanos(deadline - System.nanoTime()));
    }
  }
}
