package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerReader;
import io.upm.plugin.mysql.client.ServerReader.UnsupportedServerException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Takes a switchover's replicas off the drained source, in parallel. The successor loses its
 * channel, and the others connect to it. It is still read-only, so they acknowledge nothing before
 * its quorum is recorded. A server that isn't ready at once is left to a later step.
 *
 * @param finalGtids all that the old source has committed
 * @param login the replication account, if the successor accepts it
 */
record SourceHandover(Step step, Nodes nodes, GtidSet finalGtids, Optional<Credential> login) {
  private static final int CATCH_UP_SECONDS = 1;

  void run(MysqlSession session, Node node) throws SQLException, UnsupportedServerException {
    if (!MysqlChanges.awaitExecuted(session, finalGtids, CATCH_UP_SECONDS)) {
      return;
    }
    MysqlServerState state = ServerReader.readWithoutSemiSync(session);
    String successor = step.argument(MysqlSteps.SUCCESSOR);
    if (node.name().equals(successor)) {
      if (state.identity().uuid().equals(step.argument(MysqlSteps.SOURCE_UUID))
          && stopReplication(session, state, "STOP REPLICA")) {
        MysqlChanges.removeChannelOfSuccessor(session, step);
      }
    } else if (login.isPresent()
        && state.channel().filter(one -> one.source().autoPosition()).isPresent()
        && stopReplication(session, state, "STOP REPLICA IO_THREAD")) {
      MysqlChanges.redirectReceiver(
          session,
          state,
          step,
          login.get(),
          new ReplicationTrust(nodes.all()).caFile(node.name(), successor));
    }
  }

  /** Returns whether it has stopped, and its relay log can be discarded. */
  private boolean stopReplication(MysqlSession session, MysqlServerState state, String statement)
      throws SQLException, UnsupportedServerException {
    Endpoint oldSource = nodes.find(step.node()).orElseThrow().endpoint();
    // A stopped receiver may be fencing the old source for a failover.
    if (!state.isReadOnly()
        || !finalGtids.contains(state.received())
        || state.channel().filter(one -> one.isRunning() && one.pointsTo(oldSource)).isEmpty()) {
      return false;
    }
    session.run(statement);
    return finalGtids.contains(ServerReader.readWithoutSemiSync(session).received());
  }
}
