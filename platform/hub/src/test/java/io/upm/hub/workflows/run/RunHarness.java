package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.TestStore;
import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.audit.AuditLog;
import io.upm.hub.engines.DatabaseFeatures;
import io.upm.hub.engines.backup.BucketReads;
import io.upm.hub.fleet.ChangeExecutor;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.PluginRoutes;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedConnection;
import io.upm.hub.recorded.RecordedHub;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The engine of runs with the real routes, store and audit log, on the recorded cluster. That
 * cluster is known as both local and remote. Replicas work on the test's thread, the clock only
 * moves when they wait, and a {@link Fault} is called before and after each of their writes.
 */
final class RunHarness implements AutoCloseable {
  static final Caller ADMIN = new Caller("ada", List.of(Caller.ADMINISTRATORS), "session", "");

  /** It may throw, or let other replicas work meanwhile. */
  @FunctionalInterface
  interface Fault {
    Fault NONE = _ -> {};

    /**
     * @param boundary such as {@code before store save} or {@code after cluster PATCH}
     */
    void at(String boundary);
  }

  /** Ends a replica. It is an error, so that no handler of the hub runs. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  /** A request or its answer is lost. */
  static final class Disconnected extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** A write that the API server has accepted. */
  record Write(String ticket, String request, String body) {}

  final ScriptedTickets tickets = new ScriptedTickets();
  final PlayedOperator operator;
  final HubDatabase database;
  final WorkflowCatalog catalog;
  final StepRoutes routes;
  final Runs runs;
  final Map<String, AccountDirectory.Account> accounts = new HashMap<>();
  final List<Write> writes = new ArrayList<>();
  final AtomicInteger requests = new AtomicInteger();
  volatile Fault fault = Fault.NONE;
  volatile Set<GatewayRequest.Kind> unreachable = Set.of();

  private final RecordedConnection connection;
  private final ClusterFleet fleet;
  private final DatabaseFeatures databases;
  private final FleetServices services;
  private final Set<String> running = new HashSet<>();
  private Duration skipped = Duration.ZERO;
  private int replicas;
  private long lastTicket;
  private RunWorker worker;

  RunHarness(RecordedCluster cluster, Path folder) {
    var feed = new ChangeFeed();
    operator = new PlayedOperator(cluster.server());
    connection = new RecordedConnection(cluster);
    database = TestStore.in(folder).open(feed);
    fleet = new ClusterFleet(new FleetCluster("local", this::send, feed).start());
    fleet.add(new FleetCluster("remote", this::send, feed).start());
    AuditTrail audit = new InterruptedAudit(new AuditLog(database, feed, fleet, this::now));
    var engines = new EngineCatalog();
    var clusterRoutes =
        new ClusterRoutes(new ApiRoutes(), new ChangeExecutor(audit), (_, reply) -> reply);
    databases =
        new DatabaseFeatures(
            fleet,
            engines,
            audit,
            Optional.empty(),
            new BucketReads(RecordedHub::resolveLoopback, /* allowsLoopback= */ false));
    databases.addTo(clusterRoutes);
    new PluginRoutes(fleet, engines).addTo(clusterRoutes);
    services =
        new FleetServices(
            fleet, database, audit, feed, new Accounts(), Optional.empty(), this::now);
    routes = new StepRoutes(clusterRoutes, fleet);
    catalog = new WorkflowCatalog(database);
    worker = newReplica();
    var store = new RunStore(services, tickets, RunStore.Replica.of(database));
    runs = new StoredRuns(catalog, routes, store, worker);
    addAccount(ADMIN);
    await().until(() -> fleet.all().stream().allMatch(FleetCluster::isReachable));
  }

  void addAccount(Caller caller) {
    accounts.put(caller.name(), new AccountDirectory.Account("first", caller));
  }

  Instant now() {
    return Instant.now().plus(skipped);
  }

  void skip(Duration duration) {
    skipped = skipped.plus(duration);
  }

  /** Single quotes in the parameters stand for double quotes. */
  static RunRequest request(String workflow, String parameters, Caller requester) {
    return new RunRequest(
        workflow, RunTable.fromJson(parameters.replace('\'', '"'), ObjectNode.class), requester);
  }

  long start(RunRequest request) {
    return runs.start(request, runs.plan(request), _ -> ++lastTicket);
  }

  long startApproved(String workflow, String parameters) {
    long ticket = start(request(workflow, parameters, ADMIN));
    decide(ticket, RunSupervisor.Verdict.Kind.PROCEED);
    return ticket;
  }

  void decide(long ticket, RunSupervisor.Verdict.Kind verdict) {
    tickets.verdicts.put(ticket, verdict);
    runs.wake(ticket);
  }

  RunView view(long ticket) {
    return runs.find(ticket).orElseThrow();
  }

  RunTable.Row row(long ticket) {
    return database.read(handle -> RunTable.find(handle, ticket)).orElseThrow();
  }

  /** Returns the step, and how many of its writes are journaled as sent. */
  String positionOf(long ticket) {
    RunTable.Row row = row(ticket);
    JsonNode data =
        RunTable.fromJson(
            row.sealed().isEmpty() ? "{}" : database.secrets().open(row.sealed()), JsonNode.class);
    return "step %d, cleared %s, sent %s"
        .formatted(row.progress().index(), row.progress().cleared(), data.at("/journal/sent"));
  }

  /** Works from the time at which the run is due, until it waits again or has ended. */
  RunView work(long ticket) {
    RunTable.Row before = row(ticket);
    if (before.due() != null && !before.progress().state().hasEnded()) {
      Duration wait = Duration.between(now(), before.due());
      skip(wait.isNegative() ? Duration.ZERO : wait.plusMillis(1));
    }
    while (true) {
      try {
        worker.workOn(ticket);
        if (row(ticket).leaseOwner().isEmpty()) {
          return view(ticket);
        }
      } catch (Killed _) {
        replaceReplica();
      } catch (ApiProblem problem) {
        assertThat(problem.reason()).isEqualTo(ApiProblem.Reason.STORE_UNAVAILABLE);
      }
    }
  }

  /** Lets the run and the operator take turns until the run has ended. */
  RunView finish(long ticket) {
    for (int turn = 0; turn < 200 && !work(ticket).state().hasEnded(); turn++) {
      if (row(ticket).progress().outageSince() == null) {
        operator.reconcile();
      }
    }
    return view(ticket);
  }

  /** The store counts the current replica as dead from now on, whether it is or not. */
  void replaceReplica() {
    running.clear();
    worker = newReplica();
  }

  RunWorker newReplica() {
    String id = "replica-" + ++replicas;
    running.add(id);
    return new RunWorker(new RunStore(services, tickets, new InterruptedReplica(id)), routes);
  }

  /** Returns the actions of a ticket's audit entries that have this outcome. */
  List<String> audited(long ticket, String outcome) {
    return database.read(handle ->
        handle
            .select(
                """
                SELECT i.action_name FROM audit_log i WHERE i.via = ? AND EXISTS (SELECT 1 FROM audit_log o
                  WHERE o.completes = i.seq AND REPLACE(o.outcome, 'accepted', 'succeeded') = ?) ORDER BY i.seq\
                """,
                "ticket:" + ticket,
                outcome)
            .mapTo(String.class)
            .list());
  }

  List<String> writesOf(long ticket) {
    return writes.stream()
        .filter(write -> write.ticket().equals(String.valueOf(ticket)))
        .map(Write::request)
        .toList();
  }

  private GatewayResponse send(GatewayRequest request) throws IOException {
    if (unreachable.contains(request.kind())) {
      throw new IOException("the test has cut the connection");
    }
    requests.addAndGet(request.kind() == GatewayRequest.Kind.FEED ? 0 : 1);
    if (request.kind() != GatewayRequest.Kind.API
        || request.method().equals("GET")
        || (request.path() + request.body()).contains("dryRun")) {
      return connection.gateway().send(request);
    }
    // A restore first has the newest logs archived, which is safe to repeat.
    if (request.body().contains("\"flush-log-archive\"")) {
      GatewayResponse response = connection.gateway().send(request);
      operator.finishCalls("shop");
      return response;
    }
    try {
      fault.at("before cluster " + request.method());
      GatewayResponse response = sendAndRecord(request);
      fault.at("after cluster " + request.method());
      return response;
    } catch (Disconnected e) {
      throw new IOException("the connection was reset", e);
    }
  }

  private GatewayResponse sendAndRecord(GatewayRequest request) throws IOException {
    long ticket =
        Objects.requireNonNull(Objects.requireNonNull(request.user()).approval()).ticket();
    try (GatewayResponse response = connection.gateway().send(request)) {
      String answer = response.text();
      if (response.succeeded()) {
        assertThat(lastAuditEntryOf(ticket)).as("An audit entry precedes each write").isPositive();
        String target = request.path().replaceFirst("^.*?/v\\w+/(namespaces/)?([^?]*).*", "$2");
        String created =
            request.method().equals("POST")
                ? "/" + PlayedOperator.name(RunTable.fromJson(answer, JsonNode.class))
                : "";
        writes.add(
            new Write(
                String.valueOf(ticket), request.method() + " " + target + created, request.body()));
      }
      return GatewayResponse.of(response.status(), answer);
    }
  }

  /** Returns 0 unless the ticket's latest entry still has no outcome. */
  private long lastAuditEntryOf(long ticket) {
    return database.read(handle ->
        handle
            .select(
                """
                SELECT COALESCE(MAX(seq), 0) FROM audit_log WHERE via = ? AND completes = 0
                AND seq > (SELECT COALESCE(MAX(completes), 0) FROM audit_log)\
                """,
                "ticket:" + ticket)
            .mapTo(Long.class)
            .one());
  }

  private <T> T storeWrite(String name, Supplier<T> write) {
    try {
      fault.at("before store " + name);
      T result = write.get();
      fault.at("after store " + name);
      return result;
    } catch (Disconnected _) {
      throw new ApiProblem(ApiProblem.Reason.STORE_UNAVAILABLE, "The store has failed over.");
    }
  }

  private final class InterruptedReplica implements RunStore.Replica {
    private final String id;

    InterruptedReplica(String id) {
      this.id = id;
    }

    @Override
    public String id() {
      return id;
    }

    @Override
    public boolean isRunning(Handle handle, String other) {
      return running.contains(other);
    }

    @Override
    public <T> T write(Function<Handle, T> transaction) {
      String caller =
          StackWalker.getInstance()
              .walk(frames ->
                  frames
                      .map(StackWalker.StackFrame::getMethodName)
                      .filter(method -> !Set.of("write", "fenced").contains(method))
                      .findFirst()
                      .orElseThrow());
      return storeWrite(caller, () -> database.write(transaction));
    }
  }

  private final class InterruptedAudit implements AuditTrail {
    private final AuditTrail real;

    InterruptedAudit(AuditTrail real) {
      this.real = real;
    }

    @Override
    public <T> T record(Caller caller, Intent intent, Supplier<T> change) {
      return storeWrite("audit record", () -> real.record(caller, intent, change));
    }

    @Override
    public <T> T start(Caller caller, Intent intent, LongFunction<T> change) {
      return storeWrite("audit start", () -> real.start(caller, intent, change));
    }

    @Override
    public void report(long entry, Outcome outcome) {
      var _ =
          storeWrite(
              "audit report",
              () -> {
                real.report(entry, outcome);
                return true;
              });
    }

    @Override
    public long begin(Caller caller, Intent intent) {
      return storeWrite("audit begin", () -> real.begin(caller, intent));
    }

    @Override
    public void complete(long entry, @Nullable ApiProblem failure) {
      var _ =
          storeWrite(
              "audit complete",
              () -> {
                real.complete(entry, failure);
                return true;
              });
    }

    @Override
    public void recordFailure(Handle transaction, Caller caller, Intent intent, String message) {
      real.recordFailure(transaction, caller, intent, message);
    }

    @Override
    public List<PastChange> changesOf(String cluster, String project, String object, int limit) {
      return real.changesOf(cluster, project, object, limit);
    }
  }

  private final class Accounts implements AccountDirectory {
    @Override
    public Optional<Account> byName(String name) {
      return Optional.ofNullable(accounts.get(name));
    }

    @Override
    public List<Account> all() {
      return List.copyOf(accounts.values());
    }
  }

  @Override
  public void close() {
    databases.close();
    fleet.close();
    connection.close();
    database.close();
  }
}
