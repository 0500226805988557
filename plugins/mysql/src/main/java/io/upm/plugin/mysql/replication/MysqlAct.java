package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.mysql.client.Acknowledgement;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ReplicationPassword;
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
import java.util.List;
import java.util.Optional;

/** Runs one step, after checking that the conditions of the decision still hold. */
final class MysqlAct extends GuardedStep<MysqlSession, MysqlServerState> {
  static final Duration LIMIT = Duration.ofSeconds(20);

  /**
   * How long replicas may take to switch to a new source before it is made writable without them.
   * It is shorter than {@link #FRESH}, so that the last check stays valid.
   */
  private static final Duration SOON = Duration.ofSeconds(3);

  /** Shorter than the step's timeout, so that the cause of a failure can still be reported. */
  private static final Duration SESSION = Duration.ofSeconds(18);

  /** Shorter than the session's timeout, so that the server gives up first. */
  private static final int LOCK_WAIT_SECONDS = 10;

  private final Flushes flushes;
  private final Credential management;
  private final Credential replication;

  MysqlAct(Step step, Nodes nodes, Flushes flushes) {
    super(nodes, step, MysqlSteps.SERVER, LIMIT);
    this.flushes = flushes;
    this.management = nodes.credential(MysqlLogins.MANAGEMENT);
    this.replication = nodes.credential(MysqlLogins.REPLICATION);
  }

  void run() {
    switch (step.kind()) {
      case MysqlSteps.OPEN -> open();
      case MysqlSteps.FOLLOW -> follow();
      case MysqlSteps.PREPARE -> prepare();
      case MysqlSteps.KILL -> nodes.killEngine(step.node(), step.reason());
      case MysqlSteps.STOP_RECEIVING ->
          onEach(names(MysqlSteps.REPLICAS), LIMIT, MysqlChanges::stopReceiving);
      case MysqlSteps.CLOSE -> alter((session, state) -> MysqlChanges.close(session, state, step));
      case MysqlSteps.ADOPT -> alter((session, state) -> MysqlChanges.adopt(session, state, step));
      case MysqlSteps.START -> alter((session, state) -> MysqlChanges.start(session, state, step));
      case MysqlSteps.STOP -> alter(MysqlChanges::stop);
      case MysqlSteps.FORGET -> alter(MysqlChanges::forget);
      case MysqlSteps.SEMI_SYNC_SOURCE ->
          alter((session, state) -> MysqlChanges.semiSyncSource(session, flag(MysqlSteps.ENABLED)));
      case MysqlSteps.SEMI_SYNC_REPLICA -> semiSyncReplica(flag(MysqlSteps.ENABLED));
      default -> throw noSuchStep();
    }
  }

  /**
   * Checks all other servers once more, and then makes the source writable. The decision already
   * considered the servers that were unreachable. One that has become unreachable since may have
   * taken over, so it blocks the step.
   */
  private void open() {
    LastLook<MysqlServerState> look =
        lookAtOthers(
            MysqlObserve.LIMIT, this::look, others -> others.forEach(this::requireHarmless));
    look.own().ifPresent(this::followFirst);
    openAfter(look, (session, state) -> MysqlChanges.open(session, state, step));
  }

  private void requireHarmless(String name, Reading<MysqlServerState> reading) {
    if (!reading.known() && names(MysqlSteps.KNOWN).contains(name)) {
      throw changed(name + " is unreachable");
    }
    reading.value().ifPresent(state -> requireHarmless(name, state, names(MysqlSteps.FORMER)));
  }

  private void requireHarmless(String name, MysqlServerState state, List<String> former) {
    boolean stuck = former.contains(name) && state.semiSync().waiting() > 0;
    if (!state.isClosed() && !stuck) {
      throw changed(name + " is writable");
    }
    Optional<Channel> receiving =
        state.channel().filter(channel -> channel.receiver() != Receiver.NO);
    for (Node relieved : nodes.all()) {
      if (former.contains(relieved.name())
          && receiving.filter(channel -> channel.leadsTo(relieved.endpoint())).isPresent()) {
        throw changed("%s replicates from %s".formatted(name, relieved.name()));
      }
    }
  }

  /**
   * Points replicas at a source that is about to become writable. Failures and slow replicas are
   * left to later steps, because they must not delay writes.
   */
  private void followFirst(MysqlServerState source) {
    List<String> replicas = names(MysqlSteps.REPLICAS);
    boolean same = source.identity().uuid().equals(step.argument(MysqlSteps.UUID));
    if (replicas.isEmpty() || !same || !source.isClosed()) {
      return;
    }
    Credential login;
    try {
      login = replicationLogin(step.node());
    } catch (PluginException e) {
      return;
    }
    tryEach(
        replicas,
        SOON,
        session -> {
          MysqlServerState replica = ServerReader.read(session);
          if (source.gtids().executed().contains(replica.received())) {
            MysqlChanges.follow(session, replica, step, login);
          }
        });
  }

  private void prepare() {
    String former = step.argument(MysqlSteps.RELIEVES);
    GtidSet all =
        former.isEmpty()
            ? GtidSet.EMPTY
            : ask(
                former,
                step.argument(MysqlSteps.RELIEVES_UUID),
                (session, state) -> Relief.lastOf(session, state, step, management.user()));
    alter((session, state) -> MysqlChanges.prepare(session, state, step, all));
  }

  private void follow() {
    MysqlServerState replica = nodes.on(step.node(), MysqlObserve.LIMIT, this::look);
    MysqlServerState source =
        nodes.on(step.argument(MysqlSteps.SOURCE), MysqlObserve.LIMIT, this::look);
    if (!source.identity().uuid().equals(step.argument(MysqlSteps.SOURCE_UUID))) {
      throw changed("the source was replaced by another server");
    }
    GtidSet own = replica.received().minus(source.gtids().executed());
    if (!own.isEmpty()
        && !own.equals(
            ask(
                step.node(),
                step.argument(MysqlSteps.UUID),
                (session, state) -> flushes.among(own, replica, session)))) {
      throw changed("it has transactions that the source lacks");
    }
    Credential login = replicationLogin(step.argument(MysqlSteps.SOURCE));
    alter((session, state) -> MysqlChanges.follow(session, state, step, login));
  }

  /** Returns the replication credential with the password that the source currently accepts. */
  private Credential replicationLogin(String source) {
    Credential login =
        nodes.on(
            source,
            MysqlObserve.LIMIT,
            node -> MysqlLogins.taken(node.endpoint(), replication, MysqlObserve.SESSION));
    ReplicationPassword.check(login.user(), login.password());
    return login;
  }

  /**
   * Enables or disables acknowledgements on a replica. It never acknowledges what it received
   * before, so a pending commit could wait forever if no other client commits. An extra commit on
   * the source releases it, because an ack also covers all earlier commits.
   */
  private void semiSyncReplica(boolean enabled) {
    alter((session, state) -> MysqlChanges.semiSyncReplica(session, state, step, enabled));
    if (enabled) {
      nodes.on(
          step.argument(MysqlSteps.SOURCE),
          MysqlObserve.LIMIT,
          node -> {
            try (MysqlSession session =
                MysqlLogins.session(nodes, node, management, MysqlObserve.SESSION)) {
              Acknowledgement.followUp(session);
            }
            return true;
          });
    }
  }

  private MysqlServerState look(Node node) throws SQLException, UnsupportedServerException {
    try (MysqlSession session = connect(node)) {
      return ServerReader.read(session);
    }
  }

  @Override
  protected MysqlSession connect(Node node) throws SQLException {
    return MysqlLogins.session(nodes, node, management, SESSION);
  }

  @Override
  protected MysqlServerState read(MysqlSession session)
      throws SQLException, UnsupportedServerException {
    session.run("SET SESSION lock_wait_timeout = " + LOCK_WAIT_SECONDS);
    return ServerReader.read(session);
  }

  @Override
  protected Optional<String> explain(Exception failure) {
    return MysqlLogins.explain(failure);
  }
}
