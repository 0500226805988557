package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerReader;
import io.upm.plugin.mysql.event.SeenEvents;
import io.upm.plugin.mysql.replication.MysqlLogins.ServerQuestion;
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
  static final Duration LIMIT = Duration.ofSeconds(5);

  /** Shorter than the read timeout, so that the cause of a failure can still be reported. */
  static final Duration SESSION = Duration.ofSeconds(4);

  /** The timeout for a server whose agent is disconnected or can't reach it either. */
  private static final Duration DOUBTFUL = Duration.ofMillis(800);

  /**
   * The timeout for the source once a replica has had no heartbeat for {@link
   * ServerReader#SILENCE}.
   */
  private static final Duration LOST_SOURCE = Duration.ofMillis(500);

  /** The receiver states that an agent reports for a replica that has lost its source. */
  private static final Set<String> LOST =
      Set.of(Channel.Receiver.SILENT.word(), Channel.Receiver.CONNECTING.word());

  private final Nodes nodes;
  private final Flushes flushes;
  private final Credential credential;
  private final String preferred;

  /** Whether any replica reports that it can't reach its source. */
  private final boolean lost;

  private final Set<String> gone = ConcurrentHashMap.newKeySet();

  private MysqlObserve(Nodes nodes, String preferred, Flushes flushes) {
    this.nodes = nodes;
    this.flushes = flushes;
    this.credential = nodes.credential(MysqlLogins.MANAGEMENT);
    this.preferred = preferred;
    this.lost = nodes.all().stream().anyMatch(MysqlObserve::hasLostItsSource);
  }

  static MysqlObservation observe(MysqlReplicationSpec spec, Nodes nodes, Flushes flushes) {
    return new MysqlObserve(nodes, spec.source().name(), flushes).run();
  }

  private MysqlObservation run() {
    Map<String, Reading<MysqlServerState>> first =
        new LinkedHashMap<>(nodes.readAll(LIMIT, this::read));
    Set<String> current = current(first);
    var readings = new LinkedHashMap<String, Reading<MysqlServerState>>();
    first.forEach((name, reading) ->
        readings.put(
            name,
            reading
                .value()
                .filter(state -> mayTakeWrites(name, state) && isBehind(state, first.values()))
                .map(state -> again(name, state, reading))
                .orElse(reading)));
    GtidSet flushed = takeOutFlushes(readings);
    return new MysqlObservation(
        nodes.now(),
        readings,
        new MysqlObservation.Signs(
            names(Node::managed),
            gone,
            names(Node::withdrawn),
            names(node -> node.health().isPresent()),
            current,
            flushed,
            SeenEvents.of(nodes)),
        killed());
  }

  private Map<String, String> killed() {
    var killed = new HashMap<String, String>();
    for (Node node : nodes.all()) {
      node.fact(MysqlHealthFacts.KILLED)
          .filter(life -> gone.contains(node.name()))
          .ifPresent(life -> killed.put(node.name(), life));
    }
    return killed;
  }

  /** Removes errant FLUSH transactions from the readings, because they change no data. */
  private GtidSet takeOutFlushes(Map<String, Reading<MysqlServerState>> readings) {
    GtidSet flushed = GtidSet.EMPTY;
    for (String name : List.copyOf(readings.keySet())) {
      Optional<MysqlServerState> state = state(readings, name).filter(MysqlServerState::isClosed);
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
    GtidSet alone = state.aloneAmong(others);
    if (others.isEmpty() || !Flushes.mayBeIn(alone, state)) {
      return GtidSet.EMPTY;
    }
    try {
      return ask(name, session -> flushes.among(alone, state, session));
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
  private Set<String> current(Map<String, Reading<MysqlServerState>> readings) {
    List<String> writable =
        readings.keySet().stream()
            .filter(name -> state(readings, name).filter(state -> !state.isClosed()).isPresent())
            .toList();
    if (writable.size() != 1) {
      return Set.of();
    }
    GtidSet executed = state(readings, writable.getFirst()).orElseThrow().gtids().executed();
    var current = new TreeSet<String>();
    for (String name : List.copyOf(readings.keySet())) {
      Optional<MysqlServerState> replica =
          state(readings, name).filter(state -> state.isClosed() && state.channel().isPresent());
      if (replica.filter(state -> !state.received().contains(executed)).isPresent()) {
        reread(name).ifPresent(later -> readings.put(name, later));
      }
      if (replica.isPresent()
          && state(readings, name)
              .filter(state -> state.received().contains(executed))
              .isPresent()) {
        current.add(name);
      }
    }
    return current;
  }

  private static Optional<MysqlServerState> state(
      Map<String, Reading<MysqlServerState>> readings, String name) {
    return Optional.ofNullable(readings.get(name)).flatMap(Reading::value);
  }

  private Optional<Reading<MysqlServerState>> reread(String name) {
    try {
      return Optional.of(Reading.of(nodes.on(name, LIMIT, this::read), nodes.now()));
    } catch (PluginException e) {
      return Optional.empty();
    }
  }

  private MysqlServerState read(Node node) throws UnreadableException {
    try {
      return MysqlLogins.ask(
          nodes,
          node,
          credential,
          patience(node),
          session -> ServerReader.read(session, _ -> {}, _ -> hasLostItsSource(node)));
    } catch (UnreadableException e) {
      // The agent's report may be stale. Only a refused connection shows that the process is down
      // now.
      if (e.refused) {
        gone.add(node.name());
      }
      throw e;
    }
  }

  private <T> T ask(String name, ServerQuestion<T> question) {
    return nodes.on(
        name, LIMIT, node -> MysqlLogins.ask(nodes, node, credential, patience(node), question));
  }

  /**
   * Reads {@code gtid_executed} of a possible source again, after all other servers. The first
   * reads run in parallel, so a replica that was read slightly later may seem to have errant
   * transactions. What the source lacks after the second read is really missing.
   */
  private Reading<MysqlServerState> again(
      String name, MysqlServerState state, Reading<MysqlServerState> before) {
    try {
      GtidSet executed = ask(name, MysqlSession::executed);
      return Reading.of(state.withExecuted(executed), nodes.now());
    } catch (PluginException e) {
      // Keep the first reading. At worst a replica seems to be ahead, and is left alone until the
      // next observation.
      return before;
    }
  }

  private boolean mayTakeWrites(String name, MysqlServerState state) {
    return !state.isClosed() || name.equals(preferred);
  }

  private static boolean isBehind(
      MysqlServerState state, Collection<Reading<MysqlServerState>> all) {
    return all.stream()
        .flatMap(reading -> reading.value().stream())
        .anyMatch(other -> !state.gtids().executed().contains(other.received()));
  }

  private Duration patience(Node node) {
    boolean leads = node.fact(MysqlHealthFacts.READ_ONLY).equals(Optional.of("false"));
    if (node.managed() && leads && lost) {
      return LOST_SOURCE;
    }
    boolean doubtful = node.managed() && node.health().filter(Health::alive).isEmpty();
    return doubtful ? DOUBTFUL : SESSION;
  }

  private static boolean hasLostItsSource(Node node) {
    return node.fact(MysqlHealthFacts.REPLICA_IO).filter(LOST::contains).isPresent();
  }
}
