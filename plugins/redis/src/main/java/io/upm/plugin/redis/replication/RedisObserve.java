package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.redis.client.BusyReply;
import io.upm.plugin.redis.client.ConnectedClient;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.engine.RedisHealthFacts;
import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.plugin.redis.sentinel.SentinelEngine;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the state of all servers in parallel. */
public final class RedisObserve {
  /** A frozen or partitioned server delays every observation by this long. */
  public static final Duration TIMEOUT = Duration.ofSeconds(2);

  /**
   * The timeout for connecting and for each reply. It is shorter than the overall timeout, so that
   * the cause of a failure can be reported.
   */
  public static final Duration REPLY_TIMEOUT = Duration.ofMillis(1500);

  /** The timeout for a server that its own agent or a replica can't reach either. */
  private static final Duration SUSPECT_TIMEOUT = Duration.ofMillis(500);

  /**
   * The TCP connect timeout for a source whose pings a replica misses. A server that is only slow
   * connects within it.
   */
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(250);

  /**
   * The reply timeout when a Sentinel is queried too. Sentinels don't wait for UPM's observation.
   */
  private static final Duration SENTINEL_REPLY_TIMEOUT = Duration.ofMillis(900);

  /** The settings that hold the address that a replica announces to its source. */
  static final String ANNOUNCED_HOST = "replica-announce-ip";

  static final String ANNOUNCED_PORT = "replica-announce-port";

  private final Nodes nodes;
  private final RedisReplicationSpec spec;
  private final Credential credential;

  /** Whether any replica's agent reports a missed ping from the source. */
  private final boolean replicaMissesPings;

  /** The servers whose host refused the connection. */
  private final Set<String> connectionRefused = ConcurrentHashMap.newKeySet();

  /** The suspect sources whose host did not answer at all. */
  private final Set<String> partitioned = ConcurrentHashMap.newKeySet();

  /** The state of a node's server and Sentinel. Each is empty if the node doesn't run it. */
  private record NodeState(
      Optional<Reading<RedisServerState>> server,
      Optional<Reading<SentinelState>> sentinel,
      Optional<Address> announced) {}

  private RedisObserve(Nodes nodes, RedisReplicationSpec spec) {
    this.nodes = nodes;
    this.spec = spec;
    this.credential = nodes.credential(RedisLogins.MANAGEMENT);
    this.replicaMissesPings =
        nodes.all().stream()
            .anyMatch(node -> agentReports(node, RedisHealthFacts.SOURCE_PINGS, "no"));
  }

  static RedisObservation observe(Nodes nodes, RedisReplicationSpec spec) {
    return new RedisObserve(nodes, spec).readAll();
  }

  private RedisObservation readAll() {
    var servers = new LinkedHashMap<String, Reading<RedisServerState>>();
    var sentinels = new HashMap<String, Reading<SentinelState>>();
    var dismissed = new HashMap<String, Reading<SentinelState>>();
    var announced = new HashMap<String, Address>();
    Map<String, Reading<NodeState>> answers = nodes.readAll(TIMEOUT, this::readNode);
    for (Node node : nodes.all()) {
      String name = node.name();
      Reading<NodeState> answer = Objects.requireNonNull(answers.get(name));
      if (node.attendant().isEmpty()) {
        servers.put(name, part(answer, NodeState::server));
      }
      if (SentinelTarget.of(node, spec).isPresent()) {
        boolean inSpec = node.attendant().isEmpty() || spec.sentinel().contains(name);
        (inSpec ? sentinels : dismissed).put(name, part(answer, NodeState::sentinel));
      } else if (spec.sentinel().contains(name) && isSentinel(node)) {
        sentinels.put(name, Reading.unknown(answer.at(), SentinelTarget.NOT_LINKED));
      }
      answer.value().flatMap(NodeState::announced).ifPresent(at -> announced.put(name, at));
    }
    return new RedisObservation(
        nodes.now(),
        refine(servers),
        unreachableWhere(servers, this::hasProcessEnded),
        unreachableWhere(
            servers, node -> HungServer.isHung(node) || partitioned.contains(node.name())),
        sentinels,
        dismissed,
        announced,
        unreachableWhere(servers, HungServer::canBeKilled),
        nodes.all().stream()
            .filter(node -> sentinels.containsKey(node.name()))
            .flatMap(node -> SentinelTarget.of(node, spec).stream())
            .toList());
  }

  private static <T> Reading<T> part(
      Reading<NodeState> answer, Function<NodeState, Optional<Reading<T>>> part) {
    return answer.value().flatMap(part).orElseGet(() -> Reading.unknown(answer.at(), answer.why()));
  }

  private NodeState readNode(Node node) throws RedisFailure {
    Optional<SentinelTarget> watch = SentinelTarget.of(node, spec);
    if (node.attendant().isPresent()) {
      return new NodeState(
          Optional.empty(), watch.map(target -> readSentinel(node, target)), Optional.empty());
    }
    if (watch.isPresent()) {
      return readServerAndSentinel(node, watch.get());
    }
    try (RedisSession session = session(node)) {
      Map<String, String> settings = settings(session);
      return new NodeState(
          Optional.of(Reading.of(state(session, settings), nodes.now())),
          Optional.empty(),
          Optional.of(
              new Address(
                  settings.getOrDefault(ANNOUNCED_HOST, ""),
                  Integer.parseInt(settings.getOrDefault(ANNOUNCED_PORT, "0")))));
    } catch (RedisFailure e) {
      recordFailure(node, e);
      throw e;
    }
  }

  /** Skips the Sentinel if the server times out. The other Sentinels have the same information. */
  private NodeState readServerAndSentinel(Node node, SentinelTarget watch) {
    Reading<RedisServerState> server =
        reading(
            () -> RedisLogins.session(node, credential, SENTINEL_REPLY_TIMEOUT),
            RedisObserve::state,
            e -> recordFailure(node, e));
    return new NodeState(
        Optional.of(server),
        Optional.of(
            server.why().contains(RedisFailure.TIMED_OUT)
                ? Reading.unknown(server.at(), server.why())
                : readSentinel(node, watch)),
        Optional.empty());
  }

  private Reading<SentinelState> readSentinel(Node node, SentinelTarget watch) {
    return reading(
        () -> RedisLogins.sessionAt(node, watch.at(), credential, SENTINEL_REPLY_TIMEOUT),
        session -> {
          SentinelState state =
              SentinelState.read(session, watch, SentinelUser.desiredFor(nodes.all()));
          return session.tlsAccess().required() ? state.withTls(authorities(node)) : state;
        },
        _ -> {});
  }

  /** A query to run in a session. */
  @FunctionalInterface
  private interface Query<T> {
    T run(RedisSession session) throws RedisFailure;
  }

  @FunctionalInterface
  private interface Login {
    RedisSession open() throws RedisFailure;
  }

  private <T> Reading<T> reading(Login login, Query<T> query, Consumer<RedisFailure> failed) {
    try (RedisSession session = login.open()) {
      return Reading.of(query.run(session), nodes.now());
    } catch (RedisFailure e) {
      failed.accept(e);
      return Reading.unknown(nodes.now(), e.message());
    }
  }

  private Map<String, Reading<RedisServerState>> refine(
      Map<String, Reading<RedisServerState>> first) {
    long sourceOffset = RedisObservation.sourceOffset(first.values());
    var readings = new LinkedHashMap<String, Reading<RedisServerState>>();
    first.forEach((name, reading) ->
        readings.put(
            name,
            withBusy(
                name,
                withAgentFacts(
                    name,
                    reading
                        .value()
                        .filter(state -> state.mayBeBehind(sourceOffset))
                        .map(state -> reread(name, reading))
                        .orElse(reading)))));
    return readings;
  }

  /**
   * Adds the agent's report that the server is running a script. Redis replies BUSY only
   * occasionally, and the agent waits longer for that reply.
   */
  private Reading<RedisServerState> withBusy(String name, Reading<RedisServerState> reading) {
    return reading.known()
        ? reading
        : nodes
            .find(name)
            .flatMap(Node::health)
            .flatMap(
                health -> BusyReply.findIn(health.facts().getOrDefault(RedisHealthFacts.PROBE, "")))
            .map(busy -> Reading.<RedisServerState>unknown(reading.at(), busy))
            .orElse(reading);
  }

  private Reading<RedisServerState> withAgentFacts(String name, Reading<RedisServerState> reading) {
    return reading
        .value()
        .flatMap(state ->
            nodes
                .find(name)
                .map(node ->
                    state.withAgentFacts(
                        volume(node, state),
                        dataWrittenAt(node, state),
                        missesPings(node, state),
                        authorities(node))))
        .map(state -> Reading.of(state, reading.at()))
        .orElse(reading);
  }

  /**
   * Returns the state of the server's volume. Without an agent, an empty server is assumed to have
   * lost its data, because making it the source would empty all replicas.
   */
  static Volume volume(Node node, RedisServerState state) {
    if (!node.managed()) {
      return Volume.NEW;
    }
    return agentFacts(node, state)
        .map(facts ->
            switch (facts.getOrDefault(RedisHealthFacts.VOLUME, "")) {
              case RedisHealthFacts.USED -> Volume.CURRENT;
              case RedisHealthFacts.STALE -> Volume.STALE;
              default -> Volume.NEW;
            })
        .orElse(Volume.UNREPORTED);
  }

  private static Set<String> authorities(Node node) {
    return node.fact(RedisHealthFacts.AUTHORITIES)
        .map(digests -> Set.copyOf(NamesFact.split(digests)))
        .orElse(Set.of());
  }

  private static boolean missesPings(Node node, RedisServerState state) {
    return agentFacts(node, state).isPresent()
        && agentReports(node, RedisHealthFacts.SOURCE_PINGS, "no");
  }

  private static Instant dataWrittenAt(Node node, RedisServerState state) {
    return agentFacts(node, state)
        .map(facts -> facts.getOrDefault(RedisHealthFacts.DATA_UNTIL, ""))
        .filter(until -> !until.isEmpty())
        .map(Instant::parse)
        .orElse(Instant.EPOCH);
  }

  /** The agent's health facts, if they are about this run of the server. */
  private static Optional<Map<String, String>> agentFacts(Node node, RedisServerState state) {
    return node.health()
        .map(Health::facts)
        .filter(facts -> state.runId().equals(facts.get(RedisHealthFacts.RUN_ID)));
  }

  /**
   * Reads a replica again. Servers are read in parallel, so it may have been read just before its
   * source. The second reading shows whether it really lags or, if the source has stopped,
   * everything that it received.
   */
  private Reading<RedisServerState> reread(String name, Reading<RedisServerState> before) {
    try {
      return Reading.of(nodes.on(name, TIMEOUT, this::read), nodes.now());
    } catch (PluginException e) {
      // The first reading is still valid.
      return before;
    }
  }

  private RedisServerState read(Node node) throws RedisFailure {
    try (RedisSession session = session(node)) {
      return state(session);
    }
  }

  private RedisSession session(Node node) throws RedisFailure {
    boolean suspect = replicaMissesPings && isReportedWritable(node);
    if (suspect) {
      probeTcp(node);
    }
    return RedisLogins.session(
        node, credential, suspect || HungServer.isHung(node) ? SUSPECT_TIMEOUT : REPLY_TIMEOUT);
  }

  /**
   * Distinguishes a partitioned host from a slow server, whose kernel still accepts connections.
   */
  private void probeTcp(Node node) throws RedisFailure {
    // Resolve the name first, because slow DNS says nothing about the host.
    var address = new InetSocketAddress(node.endpoint().host(), node.endpoint().port());
    partitioned.add(node.name());
    try (var socket = new Socket()) {
      socket.connect(address, Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
      partitioned.remove(node.name());
    } catch (SocketTimeoutException e) {
      throw new RedisFailure(RedisFailure.Kind.SILENT, RedisFailure.TIMED_OUT);
    } catch (IOException e) {
      // An observation that times out interrupts this thread. The session reports any other
      // failure.
      if (!Thread.currentThread().isInterrupted()) {
        partitioned.remove(node.name());
      }
    }
  }

  static RedisServerState state(RedisSession session) throws RedisFailure {
    return state(session, settings(session));
  }

  private static RedisServerState state(RedisSession session, Map<String, String> settings)
      throws RedisFailure {
    RedisServerState.Hold hold =
        "no".equals(settings.get(WriteHold.READ_ONLY))
            ? new RedisServerState.Hold(
                true,
                ConnectedClient.list(session).stream()
                    .filter(ConnectedClient::isWaitingApplication)
                    .count())
            : RedisServerState.Hold.NONE;
    return RedisServerState.of(session.info(), settings, hold);
  }

  private static Map<String, String> settings(RedisSession session) throws RedisFailure {
    var settings = new HashMap<>(session.pairs("CONFIG", "GET", "*replica*"));
    settings.putAll(session.pairs("CONFIG", "GET", "tls-*"));
    return settings;
  }

  private Set<String> unreachableWhere(
      Map<String, Reading<RedisServerState>> readings, Predicate<Node> condition) {
    return nodes.all().stream()
        .filter(node -> {
          Reading<RedisServerState> reading = readings.get(node.name());
          return reading != null && !reading.known();
        })
        .filter(condition)
        .map(Node::name)
        .collect(Collectors.toSet());
  }

  private void recordFailure(Node server, RedisFailure failure) {
    if (failure.kind() == RedisFailure.Kind.ABSENT) {
      connectionRefused.add(server.name());
    }
  }

  /**
   * The agent's report may be stale, so the server's port must also refuse connections. An agent
   * doesn't probe a crashed server, so only its process phase shows that.
   */
  private boolean hasProcessEnded(Node node) {
    return connectionRefused.contains(node.name())
        && (node.process() == Node.ProcessPhase.ENDED
            || agentReports(node, RedisHealthFacts.LISTENING, "no"));
  }

  private static boolean isSentinel(Node node) {
    return node.attendant().filter(unit -> unit.engine().equals(SentinelEngine.NAME)).isPresent();
  }

  private static boolean isReportedWritable(Node node) {
    return agentReports(node, RedisHealthFacts.READ_ONLY, "false");
  }

  private static boolean agentReports(Node node, String fact, String value) {
    return node.fact(fact).filter(value::equals).isPresent();
  }
}
