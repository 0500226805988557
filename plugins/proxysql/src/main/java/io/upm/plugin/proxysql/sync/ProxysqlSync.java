package io.upm.plugin.proxysql.sync;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.proxy.BackendTrust;
import io.upm.plugin.kit.proxy.ProxyReports;
import io.upm.plugin.kit.proxy.ProxySteps;
import io.upm.plugin.kit.proxy.ProxyTarget;
import io.upm.plugin.kit.proxy.RoutingChange;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.proxysql.ProxysqlEngine;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes ProxySQL follow the observed roles and the users of a MySQL topology. */
public final class ProxysqlSync implements TopologyManager<ProxysqlSyncSpec, ProxysqlObservation> {
  /** A routing change may have to wait this long for a frozen server. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(ProxysqlSync.class);

  @Override
  public TopologyDescriptor<ProxysqlSyncSpec> descriptor() {
    return new TopologyDescriptor<>(
        ProxysqlEngine.SYNC_KIND,
        "proxysqlsyncs",
        "ps",
        ProxysqlSyncSpec.class,
        "compose-operator/proxysql-sync",
        List.of(ProxyReports.ROLE),
        List.of(new TopologyDescriptor.Column("DATABASE", ".spec.mysqlReplication")));
  }

  @Override
  public List<Problem> validate(ProxysqlSyncSpec spec) {
    return ProxysqlSpecRules.check(spec);
  }

  @Override
  public List<String> follows(ProxysqlSyncSpec spec) {
    return List.of(spec.mysqlReplication());
  }

  @Override
  public boolean hasServices() {
    return false;
  }

  @Override
  public ProxysqlObservation observe(ProxysqlSyncSpec spec, Nodes nodes) {
    Reading<FollowedTopology> database = nodes.report(spec.mysqlReplication());
    if (database
        .value()
        .filter(one -> !one.kind().matches("Mysql(Group)?Replication"))
        .isPresent()) {
      throw PluginException.user(
          new Problem(
                  "spec.mysqlReplication",
                  spec.mysqlReplication(),
                  "the name of a MysqlReplication or MysqlGroupReplication")
              .sentence());
    }
    var sessions = new SyncSessions(nodes, READ_TIMEOUT);
    Map<String, Reading<ProxysqlObservation.Proxy>> proxies =
        ProxySteps.readAll(
            nodes,
            database,
            ProxysqlObservation.Proxy.class,
            node ->
                new SyncSessions(nodes, ProxySteps.READ_TIMEOUT)
                    .onProxy(
                        node,
                        admin ->
                            new ProxysqlObservation.Proxy(
                                ServerTable.read(node, admin), UserTable.read(admin))),
            (roles, proxy) -> !new ServerPlan(spec, roles, proxy.servers()).statements().isEmpty());
    List<String> withOutdatedCa = BackendTrust.findOutdated(nodes, database);
    var routing =
        new ProxysqlObservation(
            spec, database, proxies, withOutdatedCa, Optional.empty(), Map.of(), Optional.empty());
    Optional<Endpoint> server = ProxyTarget.ifSteady(database);
    if (server.isEmpty() || routing.decide() instanceof Decision.Perform) {
      return routing;
    }
    try {
      List<MysqlAccount> accounts =
          sessions.onMysql(server.get(), mysql -> MysqlAccount.read(mysql, spec.rule()));
      Stream<UserPlan> plans =
          proxies.values().stream()
              .flatMap(proxy -> proxy.value().stream())
              .map(proxy -> new UserPlan(spec, accounts, proxy.users()));
      return new ProxysqlObservation(
          spec,
          database,
          proxies,
          withOutdatedCa,
          Optional.of(accounts),
          readFollowedPasswords(plans, database.value().orElseThrow(), nodes),
          Optional.empty());
    } catch (SQLException | PluginException e) {
      // The database's own status reports a primary that is unreachable.
      return e instanceof SQLException sql && !WireSession.isRefusal(sql)
          ? routing
          : new ProxysqlObservation(
              spec,
              database,
              proxies,
              withOutdatedCa,
              Optional.empty(),
              Map.of(),
              Optional.of(
                  "The users on %s can't be read, so the proxies keep theirs: %s"
                      .formatted(server.get().name(), e.getMessage())));
    }
  }

  /** Only a standby needs these requests to Kubernetes, and no failover waits for them there. */
  private static Map<String, List<Password>> readFollowedPasswords(
      Stream<UserPlan> plans, FollowedTopology database, Nodes nodes) {
    return ProxyTarget.isStandby(database)
        ? nodes.declaredPasswords(plans.flatMap(UserPlan::hashedUsers).collect(Collectors.toSet()))
        : Map.of();
  }

  @Override
  public Decision decide(ProxysqlSyncSpec spec, ProxysqlObservation observed, Memory memory) {
    return observed.decide();
  }

  @Override
  public void act(Step step, ProxysqlSyncSpec spec, Nodes nodes) {
    FollowedTopology database = nodes.report(spec.mysqlReplication()).value().orElseThrow();
    if (step.kind().equals(BackendTrust.STEP)) {
      BackendTrust.send(step, nodes, database);
      return;
    }
    var sessions = new SyncSessions(nodes, STATEMENT_TIMEOUT);
    long deadline = System.nanoTime() + Duration.ofSeconds(spec.routing().drainSeconds()).toNanos();
    var hasSessionsToDrain = new AtomicBoolean();
    try {
      changeProxies(step, spec, database, sessions, () -> hasSessionsToDrain.set(true));
    } finally {
      if (hasSessionsToDrain.get()) {
        awaitTransactions(ProxyTarget.of(database).orElseThrow(), nodes, deadline);
      }
    }
  }

  /** The switchover rolls back the transactions that remain, or that can't be read. */
  private static void awaitTransactions(Endpoint primary, Nodes nodes, long deadline) {
    try {
      new SyncSessions(nodes, READ_TIMEOUT)
          .onMysql(primary, mysql -> ProxysqlDrain.awaitTransactions(mysql, deadline));
    } catch (SQLException | PluginException e) {
      LOG.warn("The drain can't read the transactions on {}: {}", primary.name(), e.getMessage());
    }
  }

  /**
   * @param onSessionsLeft runs if a proxy without multiplexing has left its sessions to drain
   */
  private static void changeProxies(
      Step step,
      ProxysqlSyncSpec spec,
      FollowedTopology database,
      SyncSessions sessions,
      Runnable onSessionsLeft) {
    ProxySteps.run(
        step,
        sessions.nodes(),
        node ->
            sessions.onProxy(
                node,
                admin -> {
                  switch (step.kind()) {
                    case ProxysqlObservation.SYNC_USERS ->
                        syncUsers(node, admin, spec, database, sessions);
                    case ProxysqlObservation.SET_VERSION ->
                        admin.runAll(
                            List.of(
                                AdminSql.setVariable(
                                    "mysql-server_version", readVersion(database, sessions)),
                                AdminSql.LOAD_VARIABLES));
                    default -> route(node, admin, spec, database, onSessionsLeft);
                  }
                  return true;
                }));
  }

  /** A standby's report has no version. */
  private static String readVersion(FollowedTopology database, SyncSessions sessions)
      throws SQLException {
    Optional<String> reported = ProxysqlObservation.version(database);
    return reported.isPresent()
        ? reported.get()
        : sessions.onMysql(
            ProxyTarget.of(database).orElseThrow(), mysql -> mysql.value("SELECT VERSION()"));
  }

  private static void route(
      Node proxy,
      WireSession admin,
      ProxysqlSyncSpec spec,
      FollowedTopology database,
      Runnable onSessionsLeft)
      throws SQLException, InterruptedException {
    var plan =
        new ServerPlan(
            spec,
            database,
            RoutingChange.hasRoute(database)
                ? ServerTable.readForRoute(proxy, admin)
                : ServerTable.read(proxy, admin));
    if (plan.conflict().isPresent()) {
      throw PluginException.user(plan.conflict().get());
    }
    if (plan.change() != RoutingChange.DRAIN) {
      admin.runAll(plan.statements());
    } else if (ProxysqlDrain.keepsSessions(admin)) {
      admin.runAll(plan.statements());
      onSessionsLeft.run();
    } else {
      ProxysqlDrain.run(admin, plan);
    }
  }

  private static void syncUsers(
      Node proxy,
      WireSession admin,
      ProxysqlSyncSpec spec,
      FollowedTopology database,
      SyncSessions sessions)
      throws SQLException {
    List<MysqlAccount> accounts =
        sessions.onMysql(
            ProxyTarget.of(database).orElseThrow(), mysql -> MysqlAccount.read(mysql, spec.rule()));
    UserTable table = UserTable.read(admin);
    Map<String, List<Password>> followed =
        readFollowedPasswords(
            Stream.of(new UserPlan(spec, accounts, table)), database, sessions.nodes());
    var plan = new UserPlan(spec, accounts, table, followed);
    admin.runAll(
        plan.statements(
            sessions
                .nodes()
                .declaredPasswords(
                    plan.outdated().stream().map(MysqlAccount::name).collect(Collectors.toSet()))));
    plan.retiredPasswords().forEach((user, old) -> cachePassword(proxy, user, old));
  }

  /** After one login over TLS, ProxySQL accepts a hashed password without TLS too. */
  private static void cachePassword(Node proxy, String user, Password password) {
    var clientPort =
        new Endpoint(proxy.name(), proxy.endpoint().host(), ProxysqlEngine.CLIENT_PORT.number());
    try {
      WireSession.open(
              WireSession.Peer.MYSQL,
              clientPort,
              ReportedCas.of(proxy),
              user,
              password,
              STATEMENT_TIMEOUT)
          .close();
    } catch (SQLException ignored) {
      // ProxySQL 2 has no second password.
    }
  }

  @Override
  public TopologyReport report(ProxysqlSyncSpec spec, ProxysqlObservation observed, Memory memory) {
    return observed.report();
  }

  @Override
  public List<TopologyCondition> conditions(ProxysqlSyncSpec spec, ProxysqlObservation observed) {
    return observed.conditions();
  }

  /** The filter, the routing options and the query rules are the user's, and stay. */
  @Override
  public Optional<ProxysqlSyncSpec> specFor(SetView set, Optional<ProxysqlSyncSpec> current) {
    return set.backend()
        .filter(_ -> set.mode().equals(ProxysqlEngine.PROXY_MODE))
        .map(backend -> {
          CredentialRef root = backend.administrator();
          String admin =
              set.users()
                  .getOrDefault(
                      ProxysqlEngine.REMOTE_ADMIN.purpose(),
                      ProxysqlEngine.REMOTE_ADMIN.defaultUser());
          return new ProxysqlSyncSpec(
              set.units().stream()
                  .map(unit ->
                      new ListedServer(
                          unit.name(), unit.host(), ProxysqlEngine.ADMIN_PORT.number()))
                  .toList(),
              new ProxysqlSyncSpec.SecretRef(set.secret(), admin, root.key()),
              AesKeyRef.of(set),
              Optional.of(
                  new ProxysqlSyncSpec.MysqlSecret(
                      root.secret(),
                      root.cipher().map(key -> new AesKeyRef(key.name(), key.key())))),
              backend.topology(),
              current.map(ProxysqlSyncSpec::rule).orElse(ProxysqlSyncSpec.UserFilter.DEFAULT),
              current.map(ProxysqlSyncSpec::routing).orElse(ProxysqlSyncSpec.Routing.DEFAULT),
              current.map(ProxysqlSyncSpec::queryRules).orElse(List.of()));
        });
  }
}
