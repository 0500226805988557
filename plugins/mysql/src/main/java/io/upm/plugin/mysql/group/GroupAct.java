package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ReplicationPassword;
import io.upm.plugin.mysql.client.ServerReader.UnsupportedServerException;
import io.upm.plugin.mysql.engine.CommunicationStack;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.replication.MysqlLogins;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Runs one step, after checking that the conditions of the decision still hold. */
final class GroupAct extends GuardedStep<MysqlSession, GroupMemberState> {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(60);

  /** Shorter than the step's timeout, so that the cause of a failure can still be reported. */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(25);

  /** A joining server continues by itself, and other servers may need attention meanwhile. */
  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(4);

  /** When the primary changes, clients whose transactions run longer than this are disconnected. */
  private static final int SWITCHOVER_SECONDS = 10;

  private final Credential management;

  GroupAct(Nodes nodes, Step step) {
    super(nodes, step, GroupSteps.SERVER, STEP_TIMEOUT);
    this.management = nodes.credential(MysqlLogins.MANAGEMENT);
  }

  void run() {
    switch (step.kind()) {
      case GroupSteps.BOOTSTRAP -> bootstrap();
      case GroupSteps.FORCE_MEMBERS -> {
        requireOthersOut();
        alter(this::forceMembers);
      }
      case GroupSteps.JOIN -> join();
      case GroupSteps.LEAVE -> alter(this::leave);
      case GroupSteps.SET_PRIMARY -> alter(this::setPrimary);
      case GroupSteps.CLEAR_BOOTSTRAP_FLAG ->
          alter((session, state) -> disableBootstrapFlag(session));
      default -> throw noSuchStep();
    }
  }

  @Override
  protected MysqlSession connect(Node node) throws SQLException {
    return MysqlLogins.session(nodes, node, management, SESSION_TIMEOUT);
  }

  @Override
  protected GroupMemberState read(MysqlSession session) throws SQLException {
    try {
      return GroupObserve.read(session);
    } catch (UnsupportedServerException e) {
      throw changed(String.valueOf(e.getMessage()));
    }
  }

  @Override
  protected Optional<String> explain(Exception failure) {
    return MysqlLogins.explain(failure);
  }

  /**
   * Sets the bootstrap flag before the last check of the other servers. If two runtimes are about
   * to bootstrap on different servers, at least one of them sees the other's flag.
   */
  private void bootstrap() {
    Credential login = replicationLogin(step.node());
    alter(this::enableBootstrapFlag);
    try {
      requireNoOtherGroup();
    } catch (PluginException e) {
      alter((session, state) -> disableBootstrapFlag(session));
      throw e;
    }
    alter((session, state) -> bootstrap(session, state, login));
  }

  private void enableBootstrapFlag(MysqlSession session, GroupMemberState state)
      throws SQLException {
    requireOffline(state);
    session.run("SET GLOBAL group_replication_bootstrap_group = ON");
  }

  /**
   * A server that has joined a group since the decision may be serving, and must not be made
   * read-only.
   */
  private void requireOffline(GroupMemberState state) {
    if (state.memberState() != State.OFFLINE) {
      throw changed("it is %s".formatted(state.memberState()));
    }
  }

  private void requireNoOtherGroup() {
    GtidSet bootstrapGtids = GtidSet.parse(step.argument(GroupSteps.GTIDS));
    checkAllServers((name, state) -> {
      if (state.memberState() != State.OFFLINE) {
        throw changed("%s is %s".formatted(name, state.memberState()));
      }
      if (state.group().settings().bootstrapFlag() && !name.equals(step.node())) {
        throw changed("%s is about to bootstrap a group".formatted(name));
      }
      if (!flag(GroupSteps.WITHOUT_OTHERS) && !bootstrapGtids.contains(state.received())) {
        throw changed("%s has more transactions".formatted(name));
      }
    });
  }

  /** Requires that every server whose address is not in the new membership has left the group. */
  private void requireOthersOut() {
    List<String> staying = names(GroupSteps.MEMBERS);
    checkAllServers((name, state) -> {
      boolean stays = staying.contains(state.group().settings().address());
      if (!flag(GroupSteps.WITHOUT_OTHERS) && !stays && !state.isOutsideGroup()) {
        throw changed("%s is %s".formatted(name, state.memberState()));
      }
    });
  }

  /** An unreachable server fails the check, unless the user has accepted data loss. */
  private void checkAllServers(BiConsumer<String, GroupMemberState> check) {
    GroupObserve.readMembers(nodes)
        .forEach((name, reading) -> {
          if (reading.value().isPresent()) {
            check.accept(name, reading.value().get());
          } else if (!flag(GroupSteps.WITHOUT_OTHERS)) {
            throw changed("%s is unreachable".formatted(name));
          }
        });
  }

  private void forceMembers(MysqlSession session, GroupMemberState state) throws SQLException {
    if (state.isOutsideGroup() || state.group().hasMajority()) {
      throw changed("it is %s".formatted(state.memberState()));
    }
    try {
      session.run(
          "SET GLOBAL group_replication_force_members = ?", step.argument(GroupSteps.MEMBERS));
    } finally {
      session.within(SESSION_TIMEOUT);
      session.run("SET GLOBAL group_replication_force_members = ''");
    }
  }

  /** Returns the replication credential with the password that a server currently accepts. */
  private Credential replicationLogin(String server) {
    Credential replication = nodes.credential(MysqlLogins.REPLICATION);
    return nodes.on(
        server,
        STEP_TIMEOUT,
        node -> MysqlLogins.withAcceptedPassword(node, replication, SESSION_TIMEOUT));
  }

  private void bootstrap(MysqlSession session, GroupMemberState state, Credential login)
      throws SQLException {
    try {
      requireOffline(state);
      if (!state.received().contains(GtidSet.parse(step.argument(GroupSteps.GTIDS)))) {
        throw changed("it has lost transactions");
      }
      applyGroupSettings(session, state);
      chooseStack(new GroupCommunication(session));
      startGroupReplication(session, login);
    } finally {
      session.within(SESSION_TIMEOUT);
      disableBootstrapFlag(session);
    }
  }

  /** Servers outside Kubernetes keep the stack that their administrator has configured. */
  private void chooseStack(GroupCommunication communication) throws SQLException {
    boolean isNew = flag(GroupSteps.FIRST) && nodes.all().stream().allMatch(Node::managed);
    Optional<Node> node =
        nodes.all().stream().filter(one -> one.name().equals(step.node())).findFirst();
    // An existing group must not stay down for an unreachable agent.
    if (!communication.usesMysqlStack()
        && node.filter(one -> isNew || one.health().isPresent())
            .filter(CommunicationStack::isUnreportedBy)
            .isPresent()) {
      throw changed("its agent has not reported the desired communication stack yet");
    }
    CommunicationStack desired =
        node.flatMap(CommunicationStack::desiredBy)
            .orElse(isNew ? CommunicationStack.MYSQL : CommunicationStack.XCOM);
    if (communication.usesMysqlStack()
        || (desired == CommunicationStack.MYSQL && communication.supportsMysqlStack())) {
      communication.useMysqlStack(caFile(step.node()));
    }
  }

  private void join() {
    String donor = step.argument(GroupSteps.DONOR);
    Credential login = replicationLogin(donor);
    boolean usesMysqlStack =
        nodes.on(
            donor,
            STEP_TIMEOUT,
            node ->
                MysqlLogins.query(
                    nodes,
                    node,
                    management,
                    SESSION_TIMEOUT,
                    session -> new GroupCommunication(session).usesMysqlStack()));
    if (usesMysqlStack) {
      // The members log in to the server too, which may have missed a password change.
      Credential accepted = replicationLogin(step.node());
      tryEach(
          nodes.all().stream().map(Node::name).filter(name -> !name.equals(step.node())).toList(),
          JOIN_TIMEOUT,
          session -> new GroupCommunication(session).storeLogin(accepted));
    }
    alter((session, state) -> join(session, state, login, usesMysqlStack));
  }

  private void join(
      MysqlSession session, GroupMemberState state, Credential login, boolean usesMysqlStack)
      throws SQLException {
    if (!state.isOutsideGroup()) {
      throw changed("it is %s".formatted(state.memberState()));
    }
    disableBootstrapFlag(session);
    if (state.memberState() == State.ERROR) {
      session.run("STOP GROUP_REPLICATION");
    }
    applyGroupSettings(session, state);
    session.run("SET GLOBAL group_replication_group_seeds = ?", step.argument(GroupSteps.SEEDS));
    session.run("SET GLOBAL group_replication_recovery_use_ssl = ?", flag(GroupSteps.TLS) ? 1 : 0);
    session.run("SET GLOBAL group_replication_recovery_get_public_key = ON");
    if (usesMysqlStack) {
      new GroupCommunication(session).useMysqlStack(caFile(step.node()));
    } else {
      new GroupCommunication(session).useXcomStack();
      configureDonorVerification(session);
    }
    session.within(JOIN_TIMEOUT);
    try {
      startGroupReplication(session, login);
    } catch (SQLException e) {
      if (!MysqlFailure.isTimeout(e)) {
        throw e;
      }
    }
  }

  /** The group may choose any member as the donor of binary logs or of a clone. */
  private void configureDonorVerification(MysqlSession session) throws SQLException {
    Optional<String> file = commonCaFile();
    if (file.isPresent()) {
      session.run("SET GLOBAL group_replication_recovery_use_ssl = ON");
      session.run("SET GLOBAL group_replication_recovery_ssl_ca = ?", file.get());
    } else if (session
        .global("group_replication_recovery_ssl_ca")
        .endsWith(PeerVerification.CA_FILE_SUFFIX)) {
      session.run("SET GLOBAL group_replication_recovery_ssl_ca = ''");
    }
  }

  /** Returns the file with which the step's server can verify all others. */
  private Optional<String> commonCaFile() {
    return caFile(step.node())
        .filter(_ -> nodes.all().stream().allMatch(other -> caFile(other.name()).isPresent()));
  }

  private Optional<String> caFile(String other) {
    return new ReplicationTrust(nodes.all()).caFile(step.node(), other);
  }

  /** Applies the settings that a server configured by UPM already has. */
  private void applyGroupSettings(MysqlSession session, GroupMemberState state)
      throws SQLException {
    GroupState.Settings settings = state.group().settings();
    if (!settings.group().equals(step.argument(GroupSteps.GROUP))) {
      session.run("SET GLOBAL group_replication_group_name = ?", step.argument(GroupSteps.GROUP));
    }
    if (!settings.address().equals(step.argument(GroupSteps.ADDRESS))) {
      session.run(
          "SET GLOBAL group_replication_local_address = ?", step.argument(GroupSteps.ADDRESS));
    }
    session.run("SET GLOBAL group_replication_force_members = ''");
    // No client may write to a member that is about to receive the group's transactions.
    session.run("SET GLOBAL super_read_only = ON");
  }

  private static void startGroupReplication(MysqlSession session, Credential login)
      throws SQLException {
    ReplicationPassword.check(login.user(), login.password());
    var communication = new GroupCommunication(session);
    if (communication.usesMysqlStack()) {
      communication.storeLogin(login);
      session.run("START GROUP_REPLICATION");
      return;
    }
    communication.allowPodsOfSet();
    session.run(
        "START GROUP_REPLICATION USER = ?, PASSWORD = ?", login.user(), login.password().reveal());
  }

  private void leave(MysqlSession session, GroupMemberState state) throws SQLException {
    if (!state.isOutsideGroup() && state.group().hasMajority()) {
      throw changed("it is in a group with a majority");
    }
    session.run("STOP GROUP_REPLICATION");
  }

  private void setPrimary(MysqlSession session, GroupMemberState state) throws SQLException {
    if (state.memberState() != State.ONLINE) {
      throw changed("it is %s".formatted(state.memberState()));
    }
    boolean supportsTimeout = state.server().identity().release().atLeast("8.0.29");
    if (supportsTimeout) {
      session.rows(
          "SELECT group_replication_set_as_primary(?, ?)", state.uuid(), SWITCHOVER_SECONDS);
    } else {
      session.rows("SELECT group_replication_set_as_primary(?)", state.uuid());
    }
  }

  private static void disableBootstrapFlag(MysqlSession session) throws SQLException {
    session.run("SET GLOBAL group_replication_bootstrap_group = OFF");
  }
}
