package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.PartialTransaction;
import io.upm.plugin.mysql.client.ServerReader;
import io.upm.plugin.mysql.client.ServerReader.UnsupportedServerException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.util.Map;

/** The statements behind each step. Every one may be repeated. */
final class MysqlChanges {
  /**
   * The heartbeat fits the timeout in the template, and {@link ServerReader#SILENCE}: a source
   * whose node died says nothing, and a replica that is idle must notice.
   */
  private static final String CHANGE_SOURCE =
      """
      CHANGE REPLICATION SOURCE TO
        SOURCE_HOST = ?, SOURCE_PORT = ?, SOURCE_USER = ?, SOURCE_PASSWORD = ?,
        SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1, SOURCE_SSL = ?,
        SOURCE_CONNECT_RETRY = 1, SOURCE_RETRY_COUNT = 0, SOURCE_HEARTBEAT_PERIOD = 0.5\
      """;

  private static final int APPLY_SECONDS = 5;

  /** The next step has the rest. */
  private static final int MOST_ADOPTED = 100;

  private MysqlChanges() {}

  static void close(MysqlSession session, MysqlServerState state, Step step) throws SQLException {
    if (state.isOpen() && step.arguments().containsKey(MysqlSteps.RELIEVED_BY)) {
      Relief.refuseForgottenXa(session, step);
    }
    // Includes read_only.
    session.run("SET GLOBAL super_read_only = ON");
  }

  static void open(MysqlSession session, MysqlServerState state, Step step) throws SQLException {
    if (state.isOpen()) {
      return;
    }
    GtidSet decidedOn = GtidSet.parse(step.argument(MysqlSteps.GTIDS));
    if (!state.gtids().executed().contains(decidedOn)) {
      throw GuardedStep.changed(step, "it has lost transactions");
    }
    if (state.channel().isPresent()) {
      throw GuardedStep.changed(step, "it has a source");
    }
    if (Boolean.parseBoolean(step.argument(MysqlSteps.SEMI_SYNC))
        && !state.semiSync().sourceEnabled()) {
      semiSyncSource(session, true);
    }
    // Includes super_read_only.
    session.run("SET GLOBAL read_only = OFF");
  }

  static void follow(MysqlSession session, MysqlServerState state, Step step, Credential login)
      throws SQLException {
    requireClosed(state, step);
    waitForNobody(session, state);
    if (state.semiSync().replicaEnabled() && !hasAppliedAll(session)) {
      // What it has received is thrown away now, so it is no witness any more.
      session.run("SET GLOBAL rpl_semi_sync_replica_enabled = OFF");
    }
    stopReplica(session, state);
    session.run(
        CHANGE_SOURCE,
        step.argument(MysqlSteps.HOST),
        Integer.parseInt(step.argument(MysqlSteps.PORT)),
        login.user(),
        login.password().reveal(),
        Boolean.parseBoolean(step.argument(MysqlSteps.TLS)) ? 1 : 0);
    session.run("START REPLICA");
    if (state.channel().isEmpty()) {
      // They came to a server that took writes, and are to connect anew.
      MysqlClients.cut(session, login.user());
    }
  }

  /** Stops receiving, and gives the rest a moment to be applied. */
  private static boolean hasAppliedAll(MysqlSession session) throws SQLException {
    session.run("STOP REPLICA IO_THREAD");
    for (Map<String, String> channel : session.rows("SHOW REPLICA STATUS")) {
      String received = channel.getOrDefault("retrieved_gtid_set", "");
      boolean applied =
          session
              .rows("SELECT WAIT_FOR_EXECUTED_GTID_SET(?, ?) AS late", received, APPLY_SECONDS)
              .getFirst()
              .containsValue("0");
      if (!applied) {
        return false;
      }
    }
    return true;
  }

  static void start(MysqlSession session, MysqlServerState state, Step step) throws SQLException {
    requireClosed(state, step);
    Channel channel =
        state.channel().orElseThrow(() -> GuardedStep.changed(step, "it has no source"));
    boolean same =
        channel.source().host().equalsIgnoreCase(step.argument(MysqlSteps.HOST))
            && channel.source().port() == Integer.parseInt(step.argument(MysqlSteps.PORT));
    if (!same) {
      throw GuardedStep.changed(step, "it has another source");
    }
    waitForNobody(session, state);
    // Clears the errors of a thread that runs, and of one that doesn't.
    session.run("START REPLICA");
  }

  static void stopReceiving(MysqlSession session) throws SQLException, UnsupportedServerException {
    session.run("STOP REPLICA IO_THREAD");
    waitForNobody(session, ServerReader.read(session));
  }

  static void stop(MysqlSession session, MysqlServerState state) throws SQLException {
    waitForNobody(session, state);
    stopReplica(session, state);
  }

  /** A receiver without a source is stopped first, as it won't complete a partial transaction. */
  private static void stopReplica(MysqlSession session, MysqlServerState state)
      throws SQLException {
    if (state.channel().filter(one -> one.receiver() != Channel.Receiver.YES).isPresent()) {
      session.run("STOP REPLICA IO_THREAD");
    }
    PartialTransaction.stopReplica(session);
  }

  /**
   * Then every server has them, and none that connects to another one asks for what is long gone
   * from its binary logs.
   */
  static void adopt(MysqlSession session, MysqlServerState state, Step step) throws SQLException {
    if (!state.isOpen()) {
      throw GuardedStep.changed(step, "it takes no writes");
    }
    GtidSet lacking =
        GtidSet.parse(step.argument(MysqlSteps.GTIDS)).minus(state.gtids().executed());
    for (String gtid : lacking.first(MOST_ADOPTED)) {
      session.run("SET SESSION gtid_next = ?", gtid);
      session.run("COMMIT");
    }
    session.run("SET SESSION gtid_next = 'AUTOMATIC'");
  }

  /**
   * What it still got since it was decided on isn't thrown away before it is applied.
   *
   * @param all what the source that it relieves has
   */
  static void prepare(MysqlSession session, MysqlServerState state, Step step, GtidSet all)
      throws SQLException, UnsupportedServerException {
    requireClosed(state, step);
    if (!state.gtids().executed().contains(all)) {
      throw GuardedStep.changed(step, "%s has more".formatted(step.argument(MysqlSteps.RELIEVES)));
    }
    session.run("STOP REPLICA IO_THREAD");
    MysqlServerState stopped = ServerReader.read(session);
    if (!stopped.gtids().executed().contains(stopped.received())) {
      throw GuardedStep.changed(step, "it has received more than it has applied");
    }
    PartialTransaction.stopReplica(session);
    session.run("RESET REPLICA ALL");
    if (Boolean.parseBoolean(step.argument(MysqlSteps.SEMI_SYNC))) {
      semiSyncSource(session, true);
    }
  }

  static void forget(MysqlSession session, MysqlServerState state) throws SQLException {
    if (state.channel().filter(channel -> !channel.isActive()).isPresent()) {
      session.run("RESET REPLICA ALL");
    }
  }

  /**
   * On a replica that was the source the applier would wait for replicas of its own, without an
   * end, and can't be stopped while it does. Clients wait for none there: a server is closed only
   * once their commits are done.
   */
  static void waitForNobody(MysqlSession session, MysqlServerState state) throws SQLException {
    if (state.isClosed() && state.semiSync().sourceEnabled()) {
      semiSyncSource(session, false);
    }
  }

  static void semiSyncSource(MysqlSession session, boolean enabled) throws SQLException {
    session.run("SET GLOBAL rpl_semi_sync_source_enabled = ?", enabled ? 1 : 0);
  }

  static void semiSyncReplica(
      MysqlSession session, MysqlServerState state, Step step, boolean enabled)
      throws SQLException {
    if (enabled
        && state.channel().filter(one -> one.receiver() == Channel.Receiver.YES).isEmpty()) {
      // It may have started anew since, without what it had received.
      throw GuardedStep.changed(step, "it does not receive");
    }
    if (!state.received().contains(GtidSet.parse(step.argument(MysqlSteps.GTIDS)))) {
      throw GuardedStep.changed(step, "it has received less than it had");
    }
    session.run("SET GLOBAL rpl_semi_sync_replica_enabled = ?", enabled ? 1 : 0);
    if (state.channel().filter(Channel::isActive).isPresent()) {
      // A receiver asks only once, when it connects.
      session.run("STOP REPLICA IO_THREAD");
      session.run("START REPLICA IO_THREAD");
    }
  }

  static void requireClosed(MysqlServerState state, Step step) {
    if (!state.isClosed()) {
      throw GuardedStep.changed(step, "it is writable");
    }
  }
}
