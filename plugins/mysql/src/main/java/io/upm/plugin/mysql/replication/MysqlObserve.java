package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerReader;
import io.upm.plugin.mysql.event.ReportedEvents;
import io.upm.plugin.mysql.replication.MysqlLogins.ServerQuery;
import io.upm.plugin.mysql.replication.MysqlLogins.UnreadableException;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads all servers in parallel. */
final class MysqlObserve {
  static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** Shorter than the read timeout, so that the cause of a failure can still be reported. */
  static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);

  /** The timeout for a server whose agent is disconnected or can't reach it either. */
  private static final Duration UNHEALTHY_TIMEOUT = Duration.ofMillis(800);

  /**
   * The timeout for the source once a replica has had no heartbeat for {@link
   * ServerReader#SILENCE}.
   */
  private static final Duration LOST_SOURCE_TIMEOUT = Duration.ofMillis(500);

  /** The receiver states that an agent reports for a replica that has lost its source. */
  private static final Set<String> DISCONNECTED_STATES =
      Set.of(Channel.Receiver.SILENT.text(), Channel.Receiver.CONNECTING.text());

  private final Nodes nodes;
  private final ErrantFlushes flushes;
  private final Credential credential;
  private final String preferred;

  /** Whether any replica reports that it can't reach its source. */
  private final boolean replicaLostSource;

  private final Set<String> processEnded = ConcurrentHashMap.newKeySet();
  private final Map<String, MysqlObservation.CommitWait> commitWaits = new ConcurrentHashMap<>();

  private MysqlObserve(Nodes nodes, String preferred, ErrantFlushes flushes) {
    this.nodes = nodes;
    this.flushes = flushes;
    this.credential = nodes.credential(MysqlLogins.MANAGEMENT);
    this.preferred = preferred;
    this.replicaLostSource = nodes.all().stream().anyMatch(MysqlObserve::hasLostItsSource);
  }

  static MysqlObservation observe(
      MysqlReplicationSpec spec, Nodes nodes, ErrantFlushes flushes, SwitchoverFailures failures) {
    return new MysqlObserve(nodes, spec.source().name(), flushes).run(failures);
  }

  private MysqlObservation run(SwitchoverFailures failures) {
    Map<String, Reading<MysqlServerState>> first =
        new LinkedHashMap<>(nodes.readAll(READ_TIMEOUT, this::read));
    Set<String> caughtUp = findCaughtUp(first);
    var readings = new LinkedHashMap<String, Reading<MysqlServerState>>();
    first.forEach((name, reading) ->
        readings.put(
            name,
            reading
                .value()
                .filter(state -> mayBeSource(name, state) && isBehind(state, first.values()))
                .map(state -> rereadExecuted(name, state, reading))
                .orElse(reading)));
    GtidSet flushed = removeErrantFlushes(readings);
    return new MysqlObservation(
        nodes.now(),
        readings,
        new MysqlObservation.Evidence(
            names(Node::managed),
            processEnded,
            names(Node::withdrawn),
            names(node -> node.health().isPresent()),
            caughtUp,
            flushed,
            ReportedEvents.of(nodes)),
        killedSources(),
        commitWaits,
        new ReplicationTrust(nodes.all()),
        findSwitchoverObstacle(readings),
        readings.values().stream()
            .flatMap(reading -> reading.value().stream())
            .flatMap(state -> failures.lasting(state.identity().uuid()).stream())
            .toList(),
        ConvertedUnit.among(nodes));
  }

  /** It queries nothing unless the preferred source is a replica that could take over. */
  private Optional<MysqlObservation.Obstacle> findSwitchoverObstacle(
      Map<String, Reading<MysqlServerState>> readings) {
    Optional<String> writable =
        readings.keySet().stream()
            .filter(name -> state(readings, name).filter(MysqlServerState::isWritable).isPresent())
            .findFirst();
    if (writable.isEmpty()
        || state(readings, preferred)
            .filter(state -> MysqlSwitchover.lagReason(state).isEmpty())
            .isEmpty()) {
      return Optional.empty();
    }
    String source = writable.get();
    GtidSet committed = state(readings, source).orElseThrow().gtids().executed();
    try {
      return query(source, session -> SwitchoverObstacles.onSource(session, source))
          .or(() ->
              query(
                  preferred,
                  session -> SwitchoverObstacles.onCandidate(session, preferred, committed)))
          .map(end -> new MysqlObservation.Obstacle(end, Optional.empty()))
          // This is last, because a write whose time is up must not hide another obstacle.
          .or(() -> query(source, session -> SwitchoverObstacles.oldestWrite(session, source)));
    } catch (PluginException e) {
      // The steps have their own timeouts.
      return Optional.empty();
    }
  }

  private Map<String, String> killedSources() {
    var killed = new HashMap<String, String>();
    for (Node node : nodes.all()) {
      node.fact(MysqlHealthFacts.KILLED)
          .filter(runId -> processEnded.contains(node.name()))
          .ifPresent(runId -> killed.put(node.name(), runId));
    }
    return killed;
  }

  /** Removes errant FLUSH transactions from the readings, because they change no data. */
  private GtidSet removeErrantFlushes(Map<String, Reading<MysqlServerState>> readings) {
    GtidSet flushed = GtidSet.EMPTY;
    for (String name : List.copyOf(readings.keySet())) {
      Optional<MysqlServerState> state = state(readings, name).filter(MysqlServerState::isReadOnly);
      GtidSet found = state.map(one -> flushesOf(name, one, readings)).orElse(GtidSet.EMPTY);
      if (!found.isEmpty()) {
        MysqlServerState known = state.orElseThrow();
        readings.put(
            name,
            Reading.of(known.withExecuted(known.gtids().executed().minus(found)), nodes.now()));
        flushed = flushed.plus(found);
      }
    }
    return flushed;
  }

  private GtidSet flushesOf(
      String name, MysqlServerState state, Map<String, Reading<MysqlServerState>> readings) {
    List<MysqlServerState> others =
        readings.keySet().stream()
            .filter(other -> !other.equals(name))
            .flatMap(other -> state(readings, other).stream())
            .toList();
    GtidSet errant = state.errantAmong(others);
    if (others.isEmpty() || !ErrantFlushes.mayContainFlushes(errant, state)) {
      return GtidSet.EMPTY;
    }
    try {
      return query(name, session -> flushes.findAmong(errant, state, session));
    } catch (PluginException e) {
      // They count as data until the binary log can be read.
      return GtidSet.EMPTY;
    }
  }

  private Set<String> names(Predicate<Node> condition) {
    return nodes.all().stream().filter(condition).map(Node::name).collect(Collectors.toSet());
  }

  /**
   * Returns the replicas that have received what the writable server had executed. A replica that
   * seems to lag is read again, because it may have been read before the source.
   */
  private Set<String> findCaughtUp(Map<String, Reading<MysqlServerState>> readings) {
    List<String> writable =
        readings.keySet().stream()
            .filter(name -> state(readings, name).filter(state -> !state.isReadOnly()).isPresent())
            .toList();
    if (writable.size() != 1) {
      return Set.of();
    }
    GtidSet executed = state(readings, writable.getFirst()).orElseThrow().gtids().executed();
    var caughtUp = new TreeSet<String>();
    for (String name : List.copyOf(readings.keySet())) {
      Optional<MysqlServerState> replica =
          state(readings, name).filter(state -> state.isReadOnly() && state.channel().isPresent());
      if (replica.filter(state -> !state.received().contains(executed)).isPresent()) {
        reread(name).ifPresent(later -> readings.put(name, later));
      }
      if (replica.isPresent()
          && state(readings, name)
              .filter(state -> state.received().contains(executed))
              .isPresent()) {
        caughtUp.add(name);
      }
    }
    return caughtUp;
  }

  private static Optional<MysqlServerState> state(
      Map<String, Reading<MysqlServerState>> readings, String name) {
    return Optional.ofNullable(readings.get(name)).flatMap(Reading::value);
  }

  private Optional<Reading<MysqlServerState>> reread(String name) {
    try {
      return Optional.of(Reading.of(nodes.on(name, READ_TIMEOUT, this::read), nodes.now()));
    } catch (PluginException e) {
      return Optional.empty();
    }
  }

  private MysqlServerState read(Node node) throws UnreadableException {
    try {
      return MysqlLogins.query(
          nodes,
          node,
          credential,
          timeoutFor(node),
          session -> {
            MysqlServerState state =
                ServerReader.read(session, _ -> {}, _ -> hasLostItsSource(node));
            if (state.semiSync().waiting() > 0) {
              commitWaits.put(node.name(), StuckCommits.readWait(session, state));
            }

            return state;
          });
    } catch (UnreadableException e) {
      // The agent's report may be stale. Only a refused connection shows that the process is down
      // now.
      if (e.refused) {
        processEnded.add(node.name());
      }
      throw e;
    }
  }

  private <T> T query(String name, ServerQuery<T> query) {
    return nodes.on(
        name,
        READ_TIMEOUT,
        node -> MysqlLogins.query(nodes, node, credential, timeoutFor(node), query));
  }

  /**
   * Reads {@code gtid_executed} of a possible source again, after all other servers. The first
   * reads run in parallel, so a replica that was read slightly later may seem to have errant
   * transactions. What the source lacks after the second read is really missing.
   */
  private Reading<MysqlServerState> rereadExecuted(
      String name, MysqlServerState state, Reading<MysqlServerState> before) {
    try {
      GtidSet executed = query(name, MysqlSession::executed);
      return Reading.of(state.withExecuted(executed), nodes.now());
    } catch (PluginException e) {
      // Keep the first reading. At worst a replica seems to be ahead, and is left alone until the
      // next observation.
      return before;
    }
  }

  private boolean mayBeSource(String name, MysqlServerState state) {
    return !state.isReadOnly() || name.equals(preferred);
  }

  private static boolean isBehind(
      MysqlServerState state, Collection<Reading<MysqlServerState>> all) {
    return all.stream()
        .flatMap(reading -> reading.value().stream())
        .anyMatch(other -> !state.gtids().executed().contains(other.received()));
  }

  private Duration timeoutFor(Node node) {
    boolean writable = node.fact(MysqlHealthFacts.READ_ONLY).equals(Optional.of("false"));
    if (node.managed() && writable && replicaLostSource) {
      return LOST_SOURCE_TIMEOUT;
    }
    boolean unhealthy = node.managed() && node.health().filter(Health::alive).isEmpty();
    return unhealthy ? UNHEALTHY_TIMEOUT : SESSION_TIMEOUT;
  }

  private static boolean hasLostItsSource(Node node) {
    return node.fact(MysqlHealthFacts.REPLICA_IO).filter(DISCONNECTED_STATES::contains).isPresent();
  }
}
