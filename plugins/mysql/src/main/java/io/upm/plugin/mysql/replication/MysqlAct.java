package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ReplicationPassword;
import io.upm.plugin.mysql.client.SemiSyncCheck;
import io.upm.plugin.mysql.client.ServerReader;
import io.upm.plugin.mysql.client.ServerReader.UnsupportedServerException;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs one step, after checking that the conditions of the decision still hold. */
final class MysqlAct extends GuardedStep<MysqlSession, MysqlServerState> {
  static final Duration STEP_TIMEOUT = Duration.ofSeconds(20);

  /**
   * How long replicas may take to switch to a new source before it is made writable without them.
   * It is shorter than {@link #FRESH}, so that the last check stays valid.
   */
  private static final Duration REPOINT_TIMEOUT = Duration.ofSeconds(3);

  /** Shorter than the step's timeout, so that the cause of a failure can still be reported. */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(18);

  /** Shorter than the session's timeout, so that the server gives up first. */
  private static final int LOCK_WAIT_SECONDS = 10;

  private final ErrantFlushes flushes;
  private final Credential management;
  private final Credential replication;

  MysqlAct(Step step, Nodes nodes, ErrantFlushes flushes) {
    super(nodes, step, MysqlSteps.SERVER, STEP_TIMEOUT);
    this.flushes = flushes;
    this.management = nodes.credential(MysqlLogins.MANAGEMENT);
    this.replication = nodes.credential(MysqlLogins.REPLICATION);
  }

  void run() {
    switch (step.kind()) {
      case MysqlSteps.MAKE_WRITABLE -> makeWritable();
      case MysqlSteps.CHANGE_SOURCE -> changeSource();
      case MysqlSteps.SET_SOURCE_CA -> setSourceCa();
      case MysqlSteps.PREPARE -> prepareSource();
      case MysqlSteps.KILL -> nodes.killEngine(step.node(), step.reason());
      case MysqlSteps.STOP_RECEIVING ->
          onEach(names(MysqlSteps.REPLICAS), STEP_TIMEOUT, MysqlChanges::stopReceiving);
      case MysqlSteps.MAKE_READ_ONLY -> makeReadOnly();
      case MysqlSteps.COMMIT_EMPTY_TRANSACTIONS ->
          alter((session, state) -> MysqlChanges.commitEmptyTransactions(session, state, step));
      case MysqlSteps.START ->
          alter((session, state) -> MysqlChanges.startReplication(session, state, step));
      case MysqlSteps.START_APPLIER ->
          alter((session, state) -> MysqlChanges.startApplier(session, state, step));
      case MysqlSteps.DISCARD_RELAY_LOG ->
          alter((session, state) -> MysqlChanges.discardRelayLog(session, state, step));
      case MysqlSteps.REVOKE_IN_SYNC -> alter((session, _) -> MysqlChanges.revokeInSync(session));
      case MysqlSteps.STOP -> alter(MysqlChanges::stopReplication);
      case MysqlSteps.RESET_REPLICA -> alter(MysqlChanges::resetReplica);
      case MysqlSteps.SEMI_SYNC_SOURCE ->
          alter((session, state) ->
              MysqlChanges.switchSemiSyncSource(session, state, flag(MysqlSteps.ENABLED)));
      case MysqlSteps.SEMI_SYNC_REPLICA -> setSemiSyncReplica(flag(MysqlSteps.ENABLED));
      case MysqlSteps.ACKNOWLEDGE_APPLIED -> acknowledgeApplied();
      default -> throw noSuchStep();
    }
  }

  /**
   * Checks all other servers once more, and then makes the source writable. The decision already
   * considered the servers that were unreachable. One that has become unreachable since may have
   * taken over, so it blocks the step.
   */
  private void makeWritable() {
    LastLook<MysqlServerState> lastCheck =
        lookAtOthers(
            MysqlObserve.READ_TIMEOUT,
            this::readState,
            others -> others.forEach(this::requireNoConflict));
    lastCheck.own().ifPresent(this::repointInitialReplicas);
    openAfter(
        lastCheck,
        (session, state) -> {
          MysqlChanges.makeWritable(session, state, step);
          nodes.reportWritable(step.node());
        });
  }

  private void requireNoConflict(String name, Reading<MysqlServerState> reading) {
    if (!reading.known() && names(MysqlSteps.REACHABLE).contains(name)) {
      throw changed(name + " is unreachable");
    }
    reading
        .value()
        .ifPresent(state -> requireNoConflict(name, state, names(MysqlSteps.SUPERSEDED)));
  }

  private void requireNoConflict(String name, MysqlServerState state, List<String> oldSource) {
    boolean stuck = oldSource.contains(name) && state.semiSync().waiting() > 0;
    if (!state.isReadOnly() && !stuck) {
      throw changed(name + " is writable");
    }
    Optional<Channel> receiving =
        state.channel().filter(channel -> channel.receiver() != Receiver.NO);
    for (Node superseded : nodes.all()) {
      if (oldSource.contains(superseded.name())
          && receiving.filter(channel -> channel.pointsTo(superseded.endpoint())).isPresent()) {
        throw changed("%s replicates from %s".formatted(name, superseded.name()));
      }
    }
  }

  /**
   * Points replicas at a source that is about to become writable. Failures and slow replicas are
   * left to later steps, because they must not delay writes.
   */
  private void repointInitialReplicas(MysqlServerState source) {
    List<String> replicas = names(MysqlSteps.REPLICAS);
    boolean same = source.identity().uuid().equals(step.argument(MysqlSteps.UUID));
    if (replicas.isEmpty() || !same || !source.isReadOnly()) {
      return;
    }
    Optional<Credential> login = findReplicationLogin(step.node());
    if (login.isEmpty()) {
      return;
    }
    boolean hasCa =
        nodes.find(step.node()).filter(node -> !ReportedCas.ofNode(node).isEmpty()).isPresent();
    tryEach(
        replicas,
        REPOINT_TIMEOUT,
        session -> {
          MysqlServerState replica = ServerReader.read(session);
          Optional<String> caFile = caFile(replica, step.node());
          // Without its agent's report, this replica's name is unknown here. A later step has it.
          boolean wouldSkipVerification = caFile.isEmpty() && hasCa;
          if (!wouldSkipVerification && source.gtids().executed().contains(replica.received())) {
            MysqlChanges.changeSource(session, replica, step, login.get(), caFile);
          }
        });
  }

  private void makeReadOnly() {
    if (!step.arguments().containsKey(MysqlSteps.SUCCESSOR)) {
      alter((session, state) -> MysqlChanges.makeReadOnly(session, state, step, nodes));
      return;
    }
    String successor = step.argument(MysqlSteps.SUCCESSOR);
    Optional<Credential> login = findReplicationLogin(successor);
    var replicas = new ArrayList<>(names(MysqlSteps.REPLICAS));
    replicas.add(successor);
    ask(step.node(), step.argument(MysqlSteps.UUID), this::stopCommits)
        .map(finalGtids -> new SourceHandover(step, nodes, finalGtids, login))
        .ifPresent(handover -> tryEachNode(replicas, REPOINT_TIMEOUT, handover::run));
  }

  /** Returns the final GTID set, or empty if the next step has to drain the source again. */
  private Optional<GtidSet> stopCommits(MysqlSession session, MysqlServerState state)
      throws SQLException {
    MysqlChanges.makeReadOnly(session, state, step, nodes);
    try {
      return Optional.of(SourceDrain.drainAndReadGtids(session, step, management.user()));
    } catch (PluginException e) {
      return Optional.empty();
    }
  }

  private Optional<Credential> findReplicationLogin(String source) {
    try {
      return Optional.of(replicationLogin(source));
    } catch (PluginException e) {
      return Optional.empty();
    }
  }

  private void prepareSource() {
    String oldSource = step.argument(MysqlSteps.OLD_SOURCE);
    GtidSet finalGtids =
        oldSource.isEmpty()
            ? GtidSet.EMPTY
            : ask(
                oldSource,
                step.argument(MysqlSteps.OLD_SOURCE_UUID),
                (session, state) -> {
                  MysqlChanges.requireReadOnly(state, step);
                  return SourceDrain.drainAndReadGtids(session, step, management.user());
                });
    alter((session, state) -> MysqlChanges.prepareSource(session, state, step, finalGtids));
  }

  private void changeSource() {
    MysqlServerState replica = nodes.on(step.node(), MysqlObserve.READ_TIMEOUT, this::readState);
    MysqlServerState source =
        nodes.on(step.argument(MysqlSteps.SOURCE), MysqlObserve.READ_TIMEOUT, this::readState);
    if (!source.identity().uuid().equals(step.argument(MysqlSteps.SOURCE_UUID))) {
      throw changed("the source was replaced by another server");
    }
    GtidSet ahead = replica.received().minus(source.gtids().executed());
    GtidSet errant =
        ahead.isEmpty() || source.semiSync().waiting() == 0
            ? ahead
            : ahead.minus(
                ask(
                    step.argument(MysqlSteps.SOURCE),
                    step.argument(MysqlSteps.SOURCE_UUID),
                    StuckCommits::readPending));
    if (!errant.isEmpty()
        && !errant.equals(
            ask(
                step.node(),
                step.argument(MysqlSteps.UUID),
                (session, state) -> flushes.findAmong(errant, replica, session)))) {
      throw changed("it has transactions that the source lacks");
    }
    Credential login = replicationLogin(step.argument(MysqlSteps.SOURCE));
    alter((session, state) -> MysqlChanges.changeSource(session, state, step, login, caFile()));
  }

  private void setSourceCa() {
    alter((session, state) -> MysqlChanges.setSourceCa(session, state, step, caFile()));
    // The reconnect may have cost the acknowledgement of a commit.
    releasePendingCommits();
  }

  /** Returns the file with which the step's server can verify the step's source. */
  private Optional<String> caFile() {
    return new ReplicationTrust(nodes.all()).caFile(step.node(), step.argument(MysqlSteps.SOURCE));
  }

  private Optional<String> caFile(MysqlServerState replica, String source) {
    Optional<String> uuid = Optional.of(replica.identity().uuid());
    return nodes.all().stream()
        .filter(node -> node.fact(MysqlHealthFacts.SERVER_UUID).equals(uuid))
        .findFirst()
        .flatMap(node -> new ReplicationTrust(nodes.all()).caFile(node.name(), source));
  }

  private void acknowledgeApplied() {
    Credential login = replicationLogin(step.argument(MysqlSteps.SOURCE));
    alter((session, state) -> {
      MysqlChanges.requireReadOnly(state, step);
      // A stopped receiver may be fencing this source for a failover.
      if (state
          .channel()
          .filter(channel ->
              channel.isRunning()
                  && channel.source().host().equalsIgnoreCase(step.argument(MysqlSteps.HOST)))
          .isEmpty()) {
        throw changed("it doesn't replicate from this source");
      }
      StuckCommits.reconnectAtAppliedPosition(session, step);
      MysqlChanges.changeSource(session, state, step, login, caFile());
    });
    // The last reconnect may have cost the acknowledgement of a new commit.
    releasePendingCommits();
  }

  /** Returns the replication credential with the password that the source currently accepts. */
  private Credential replicationLogin(String source) {
    Credential login =
        nodes.on(
            source,
            MysqlObserve.READ_TIMEOUT,
            node ->
                MysqlLogins.withAcceptedPassword(node, replication, MysqlObserve.SESSION_TIMEOUT));
    ReplicationPassword.check(login.user(), login.password());
    return login;
  }

  /**
   * Enables or disables acknowledgements on a replica. It never acknowledges what it received
   * before, so a pending commit could wait forever if no other client commits. An extra commit on
   * the source releases it, because an ack also covers all earlier commits.
   */
  private void setSemiSyncReplica(boolean enabled) {
    alter((session, state) -> MysqlChanges.setSemiSyncReplica(session, state, step, enabled));
    if (enabled) {
      releasePendingCommits();
    }
  }

  private void releasePendingCommits() {
    nodes.on(
        step.argument(MysqlSteps.SOURCE),
        MysqlObserve.READ_TIMEOUT,
        node -> {
          try (MysqlSession session =
              MysqlLogins.session(nodes, node, management, MysqlObserve.SESSION_TIMEOUT)) {
            SemiSyncCheck.releasePendingCommits(session);
          }
          return true;
        });
  }

  private MysqlServerState readState(Node node) throws SQLException, UnsupportedServerException {
    try (MysqlSession session = connect(node)) {
      return readForStep(session);
    }
  }

  @Override
  protected MysqlSession connect(Node node) throws SQLException {
    return MysqlLogins.session(nodes, node, management, SESSION_TIMEOUT);
  }

  @Override
  protected MysqlServerState read(MysqlSession session)
      throws SQLException, UnsupportedServerException {
    session.run("SET SESSION lock_wait_timeout = " + LOCK_WAIT_SECONDS);
    return readForStep(session);
  }

  /**
   * Clients wait for two of the steps. Those need the semi-sync state only of a superseded source.
   */
  private MysqlServerState readForStep(MysqlSession session)
      throws SQLException, UnsupportedServerException {
    boolean brief =
        step.kind().equals(MysqlSteps.MAKE_READ_ONLY)
            || (step.kind().equals(MysqlSteps.MAKE_WRITABLE)
                && names(MysqlSteps.SUPERSEDED).isEmpty());
    return brief ? ServerReader.readWithoutSemiSync(session) : ServerReader.read(session);
  }

  @Override
  protected Optional<String> explain(Exception failure) {
    return MysqlLogins.explain(failure);
  }
}
