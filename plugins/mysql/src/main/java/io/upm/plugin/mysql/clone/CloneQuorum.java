package io.upm.plugin.mysql.clone;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerReader;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses the rebuild of a replica whose acknowledgements the source needs. Commits would wait for
 * the clone, and the clone waits for pending commits, so neither would end.
 */
public final class CloneQuorum {
  /** The way to clone a replica when no other one can acknowledge commits. */
  public static final String ASYNC_ADVICE =
      "set the UnitSet's spec.topology.mode to rpl_async until the clone is done. A failure of the source can then lose commits";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private CloneQuorum() {}

  /**
   * Checks that the source's commits don't depend on this unit.
   *
   * @throws PluginException of kind USER if they do
   */
  public static void requireOtherReplicas(ActionContext context) {
    Instance instance = context.instance();
    var servers = new HashMap<String, MysqlServerState.SemiSync>();
    for (Peer peer : instance.peers()) {
      MysqlLogin login = MysqlLogin.at(peer, MysqlEngine.ADMIN, instance, context.accounts());
      try (MysqlSession session = SuperuserAccounts.openForReading(login, TIMEOUT)) {
        servers.put(peer.unit(), ServerReader.read(session).semiSync());
      } catch (SQLException | ServerReader.UnsupportedServerException e) {
        // An unreachable server doesn't count as a replica that acknowledges.
      }
    }
    refusal(instance, servers)
        .ifPresent(message -> {
          throw PluginException.user(message);
        });
  }

  private static Optional<String> refusal(
      Instance instance, Map<String, MysqlServerState.SemiSync> servers) {
    Instance.Identity self = instance.identity();
    boolean acknowledges =
        servers.getOrDefault(self.unit(), MysqlServerState.SemiSync.NONE).replicaActive();
    long others =
        servers.values().stream().filter(MysqlServerState.SemiSync::replicaActive).count()
            - (acknowledges ? 1 : 0);
    return servers.values().stream()
        .filter(source ->
            source.sourceActive() && source.waitsForever() && others < source.requiredAcks())
        .filter(source -> acknowledges || source.waiting() > 0)
        .findFirst()
        .map(source -> {
          int unitsNeeded = source.requiredAcks() + 2;
          String alternative = "";
          if (instance.peers().size() >= unitsNeeded) {
            alternative = "wait until another replica is ready; or ";
          } else if (acknowledges) {
            alternative =
                "add a replica with: upm scale %s --units %d -n %s; or "
                    .formatted(self.set(), unitsNeeded, self.namespace());
          }
          return "commits need the acknowledgement of %s, so they and its clone would wait for each other. First %s%s"
              .formatted(self.unit(), alternative, ASYNC_ADVICE);
        });
  }
}
