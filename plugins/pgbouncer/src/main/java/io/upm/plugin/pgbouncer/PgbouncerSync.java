package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.proxy.BackendTrust;
import io.upm.plugin.kit.proxy.ProxyReports;
import io.upm.plugin.kit.proxy.ProxySteps;
import io.upm.plugin.kit.proxy.ProxyTarget;
import io.upm.plugin.kit.proxy.RoutingChange;
import io.upm.plugin.kit.proxy.RunningTransactions;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes PgBouncer units follow the observed roles of a PostgresReplication. */
final class PgbouncerSync implements TopologyManager<PgbouncerSyncSpec, PgbouncerObservation> {
  static final String KIND = "PgbouncerSync";

  /** A routing change may have to wait this long for a frozen server. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration INSTALL_TIMEOUT = Duration.ofSeconds(6);

  private static final Duration DRAIN_POLL = Duration.ofMillis(10);

  private static final String TRANSACTIONS =
      "SELECT pid, xact_start FROM pg_stat_activity WHERE xact_start IS NOT NULL AND pid::text = ANY (string_to_array(?, ','))";

  private static final Logger LOG = LoggerFactory.getLogger(PgbouncerSync.class);

  @Override
  public TopologyDescriptor<PgbouncerSyncSpec> descriptor() {
    return new TopologyDescriptor<>(
        KIND,
        "pgbouncersyncs",
        "pbs",
        PgbouncerSyncSpec.class,
        "compose-operator/pgbouncer-sync",
        List.of(ProxyReports.ROLE),
        List.of(new TopologyDescriptor.Column("DATABASE", ".spec.postgresReplication")));
  }

  @Override
  public List<Problem> validate(PgbouncerSyncSpec spec) {
    var problems = new SpecProblems();
    problems.servers(spec.pgbouncer(), "spec.pgbouncer[%d]"::formatted);
    problems.require(
        spec.postgresReplication().matches("[a-z]([-a-z0-9]{0,51}[a-z0-9])?"),
        "spec.postgresReplication",
        spec.postgresReplication(),
        "the name of a PostgresReplication in the same namespace");
    problems.require(
        spec.authRole().matches(LookupRole.NAME),
        "spec.authRole",
        spec.authRole(),
        LookupRole.PREFIX + " and up to 52 lower-case letters, digits and underscores");
    return problems.list();
  }

  @Override
  public List<String> follows(PgbouncerSyncSpec spec) {
    return List.of(spec.postgresReplication());
  }

  @Override
  public boolean hasServices() {
    return false;
  }

  @Override
  public PgbouncerObservation observe(PgbouncerSyncSpec spec, Nodes nodes) {
    String topology = spec.postgresReplication();
    Reading<FollowedTopology> database = nodes.report(topology);
    if (database.value().filter(one -> !one.kind().equals("PostgresReplication")).isPresent()) {
      throw PluginException.user(
          new Problem("spec.postgresReplication", topology, "the name of a PostgresReplication")
              .sentence());
    }
    Map<String, Reading<PoolerState>> poolers =
        ProxySteps.readAll(
            nodes,
            database,
            PoolerState.class,
            node -> PoolerState.from(nodes.control(node, Map.of())),
            (roles, pooler) ->
                !pooler.routing().following(topology, roles).equals(pooler.routing()));
    List<String> withOutdatedCa = BackendTrust.findOutdated(nodes, database);
    var routing =
        new PgbouncerObservation(
            topology, database, poolers, withOutdatedCa, Optional.empty(), Optional.empty());
    Optional<Endpoint> server = ProxyTarget.ifSteady(database);
    if (server.isEmpty() || routing.decide() instanceof Decision.Perform) {
      return routing;
    }
    boolean allServe = ProxySteps.select(poolers, pooler -> pooler.authUser().isEmpty()).isEmpty();
    try (SqlSession session =
        LookupRole.connect(nodes, server.get(), allServe ? READ_TIMEOUT : INSTALL_TIMEOUT)) {
      Optional<LookupPlan> lookup =
          LookupPlan.read(session, database.value().orElseThrow(), spec, nodes);
      return new PgbouncerObservation(
          topology,
          database,
          poolers,
          withOutdatedCa,
          lookup,
          lookup.isPresent() ? Optional.empty() : Optional.of(explainMissingRole(spec)));
    } catch (SQLException | PluginException e) {
      // The database's own status reports a primary that is unreachable or stopping.
      boolean unavailable =
          e instanceof SQLException sql
              && (sql.getSQLState() == null || sql.getSQLState().matches("(08|57).*"));
      return unavailable
          ? routing
          : new PgbouncerObservation(
              topology,
              database,
              poolers,
              withOutdatedCa,
              Optional.empty(),
              Optional.of(
                  "The role %s can't be checked on %s: %s"
                      .formatted(spec.authRole(), server.get().name(), e.getMessage())));
    }
  }

  private static String explainMissingRole(PgbouncerSyncSpec spec) {
    return "PgBouncer can't verify logins, because the standby %1$s lacks the current role %2$s, which its source's proxy creates. Add spec.proxy to the source's UnitSet, or upgrade its pgbouncer plugin. The role arrives when %1$s has applied the source's logs up to then."
        .formatted(spec.postgresReplication(), LookupRole.FOR_STANDBYS);
  }

  @Override
  public Decision decide(PgbouncerSyncSpec spec, PgbouncerObservation observed, Memory memory) {
    return observed.decide();
  }

  @Override
  public void act(Step step, PgbouncerSyncSpec spec, Nodes nodes) {
    FollowedTopology database = nodes.report(spec.postgresReplication()).value().orElseThrow();
    if (step.kind().equals(BackendTrust.STEP)) {
      BackendTrust.send(step, nodes, database);
      return;
    }
    if (step.kind().equals(PgbouncerObservation.INSTALL_LOOKUP)) {
      installLookupRole(step, spec, database, nodes);
      return;
    }
    long deadline = System.nanoTime() + Duration.ofSeconds(spec.drainSeconds()).toNanos();
    Set<String> sessions = ConcurrentHashMap.newKeySet();
    try {
      route(step, spec, database, nodes, sessions::add);
    } finally {
      if (!sessions.isEmpty()) {
        awaitTransactions(String.join(",", sessions), database, nodes, deadline);
      }
    }
  }

  /** The switchover rolls back the transactions that remain, or that can't be read. */
  private static void awaitTransactions(
      String processIds, FollowedTopology database, Nodes nodes, long deadline) {
    Endpoint primary = ProxyTarget.of(database).orElseThrow();
    try (SqlSession session = LookupRole.connect(nodes, primary, READ_TIMEOUT)) {
      RunningTransactions.await(
          () -> {
            session.within(READ_TIMEOUT);
            return session.rows(TRANSACTIONS, processIds).stream().map(String::valueOf).toList();
          },
          deadline,
          DRAIN_POLL);
    } catch (SQLException | PluginException e) {
      LOG.warn("The drain can't read the transactions on {}: {}", primary.name(), e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * @param onSessions gets the process ids that a pooler in session mode has left to drain
   */
  private static void route(
      Step step,
      PgbouncerSyncSpec spec,
      FollowedTopology database,
      Nodes nodes,
      Consumer<String> onSessions) {
    ProxySteps.run(
        step,
        nodes,
        node -> {
          // The route to a primary doesn't depend on the previous one, and held clients wait for
          // each request.
          boolean routes = RoutingChange.hasRoute(database);
          PoolerRouting current =
              PoolerRouting.from(routes ? Map.of() : nodes.control(node, Map.of()));
          var request =
              new HashMap<>(current.following(spec.postgresReplication(), database).toMap());
          if (routes) {
            majorVersionOf(database).ifPresent(one -> request.put(PoolerState.MAJOR_VERSION, one));
          }
          if (RoutingChange.decide(database, current.writes()) == RoutingChange.DRAIN) {
            request.put(PoolerState.DRAIN_SECONDS, Integer.toString(spec.drainSeconds()));
            database
                .successor()
                .ifPresent(next ->
                    request.put(
                        PoolerState.SUCCESSOR, PoolerRouting.targetOf(next.host(), next.port())));
          }
          String sessions = nodes.control(node, request).getOrDefault(PoolerState.SESSIONS, "");
          if (!sessions.isEmpty()) {
            onSessions.accept(sessions);
          }
          return true;
        });
  }

  private static Optional<String> majorVersionOf(FollowedTopology database) {
    String target = ProxyTarget.of(database).orElseThrow().name();
    return database.report().nodes().stream()
        .filter(node -> node.name().equals(target))
        .flatMap(node -> Stream.ofNullable(node.details().get(PoolerState.MAJOR_VERSION)))
        .map(Object::toString)
        .findFirst();
  }

  private static void installLookupRole(
      Step step, PgbouncerSyncSpec spec, FollowedTopology database, Nodes nodes) {
    Endpoint server = ProxyTarget.of(database).orElseThrow();
    LookupRole role;
    try (SqlSession session = LookupRole.connect(nodes, server, INSTALL_TIMEOUT)) {
      LookupPlan plan =
          LookupPlan.read(session, database, spec, nodes)
              .orElseThrow(() -> PluginException.retryable(explainMissingRole(spec), null));
      for (LookupRole missing : plan.toInstall()) {
        missing.install(session);
      }
      role = plan.role();
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The role %s can't be created on %s: %s"
              .formatted(spec.authRole(), server.name(), e.getMessage()),
          null);
    }
    ProxySteps.run(
        step,
        nodes,
        node ->
            nodes.control(
                node,
                Map.of(
                    PoolerState.AUTH_USER,
                    role.name(),
                    PoolerState.AUTH_PASSWORD,
                    role.password().reveal())));
  }

  @Override
  public TopologyReport report(
      PgbouncerSyncSpec spec, PgbouncerObservation observed, Memory memory) {
    return observed.report();
  }

  @Override
  public Optional<PgbouncerSyncSpec> specFor(SetView set, Optional<PgbouncerSyncSpec> current) {
    return set.backend()
        .filter(_ -> set.mode().equals(PgbouncerPlugin.PROXY_MODE))
        .map(backend -> {
          CredentialRef superuser = backend.administrator();
          String admin =
              set.users()
                  .getOrDefault(
                      PgbouncerPlugin.ADMIN.purpose(), PgbouncerPlugin.ADMIN.defaultUser());
          return new PgbouncerSyncSpec(
              ListedServer.of(set),
              backend.topology(),
              new PgbouncerSyncSpec.Login(set.secret(), admin, AesKeyRef.of(set)),
              new PgbouncerSyncSpec.Login(
                  superuser.secret(),
                  superuser.key(),
                  superuser.cipher().map(key -> new AesKeyRef(key.name(), key.key()))),
              LookupRole.PREFIX + set.name().replace('-', '_'),
              current
                  .map(PgbouncerSyncSpec::drainSeconds)
                  .orElse(RoutingChange.DEFAULT_DRAIN_SECONDS));
        });
  }
}
