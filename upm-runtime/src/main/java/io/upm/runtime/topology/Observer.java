package io.upm.runtime.topology;

import io.upm.host.plugin.Conversion;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.StuckCallException;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.lease.Term;
import io.upm.spi.Password;
import io.upm.spi.Problem;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the plugin to observe a topology and to perform steps. Every call has a timeout. */
final class Observer {
  /** The plugin's pure methods do no I/O. */
  private static final Duration THINKING = Duration.ofSeconds(10);

  private static final Duration OBSERVING = Duration.ofSeconds(60);
  private static final Duration ACTING = Duration.ofMinutes(3);

  private final Tools tools;
  private final CallLane lane;
  private final FormerPasswords former = new FormerPasswords();

  private final SilentNodes silence;
  private final Function<List<String>, Map<String, Reading<FollowedTopology>>> reports;
  private SessionShelf sessions = new SessionShelf();
  private @Nullable LoadedPlugin sessionsOf;
  private long looked = System.nanoTime();
  private boolean hurried;
  private boolean follower;
  private boolean retrySoon;

  /**
   * Creates an observer for one topology object.
   *
   * @param reports returns the last reports of the topologies with the given names
   */
  Observer(
      Tools tools,
      CallLane lane,
      Function<List<String>, Map<String, Reading<FollowedTopology>>> reports) {
    this.reports = reports;
    this.tools = tools;
    this.lane = lane;
    this.silence = new SilentNodes(tools.clock());
  }

  /**
   * Parses and validates the spec, observes the nodes, and gets the plugin's decision and report.
   *
   * <p>A node that doesn't answer gets a long timeout, because it may only be slow. If another
   * agent reports a change during that wait, for example that it has lost its connection to the
   * node too, the plugin may choose a shorter timeout. The observation is therefore repeated once.
   *
   * @param agentUpdate whether an agent has reported a change since the observation started
   * @throws InvalidSpecException if the spec is invalid
   */
  Finding look(
      ManagedTopology topology, TopologyResource object, Memory memory, BooleanSupplier said)
      throws InterruptedException {
    if (!topology.loaded().equals(sessionsOf)) {
      rest();
      sessionsOf = topology.loaded();
    }
    Record spec = spec(topology, object.spec());
    ReachedNodes first = nodes(topology, object.key(), spec, memory).until(said);
    Object hasty = observe(topology, spec, first);
    // Steps use these nodes too, and an agent's report must not cut their reads short.
    first.until(() -> false);
    ReachedNodes nodes = first.overtaken() ? nodes(topology, object.key(), spec, memory) : first;
    Object observed = first.overtaken() ? observe(topology, spec, nodes) : hasty;
    silence.note(nodes.unread());
    looked = System.nanoTime();
    Decision decision =
        ask(topology, "decide", THINKING, () -> topology.decide(spec, observed, memory));
    TopologyReport report =
        ask(topology, "report", THINKING, () -> topology.report(spec, observed, memory));
    ServiceOptions services =
        ask(topology, "service-type", THINKING, () -> topology.services(spec));
    boolean switchingOver =
        object.paused().isEmpty()
            && ask(
                topology,
                "switching-over",
                THINKING,
                () -> topology.isSwitchingOver(decision, memory));
    follower = nodes.isFollower();
    retrySoon = !slowProxies(nodes).isEmpty();
    return new Finding(spec, nodes, report, decision, services, switchingOver);
  }

  /**
   * Returns a follower's nodes that have just missed a read although they run. Their clients may be
   * held.
   */
  private List<String> slowProxies(ReachedNodes nodes) {
    return silence.recent().stream()
        .filter(name ->
            nodes.isFollower()
                && nodes.find(name).flatMap(Node::health).filter(Health::alive).isPresent())
        .toList();
  }

  /** Closes the cached sessions before a long delay, and returns the delay to use. */
  Duration pause(Duration planned) {
    Duration pause = retrySoon && planned.compareTo(Pace.BRISK) > 0 ? Pace.BRISK : planned;
    retrySoon = false;
    hurried = pause.isZero() && System.nanoTime() - looked < Pace.BRISK.toNanos();
    // A follower keeps its sessions, because clients wait while it reacts to a failover.
    if (pause.compareTo(follower ? Pace.WATCHFUL : Pace.BRISK) > 0) {
      rest();
    }
    return pause;
  }

  /** Closes the sessions that were cached for the next reconciliation. */
  void rest() {
    sessions.close();
    sessions = new SessionShelf();
    sessionsOf = null;
  }

  private Object observe(ManagedTopology topology, Record spec, ReachedNodes nodes)
      throws InterruptedException {
    var silent = new HashSet<>(silence.recent());
    silent.removeAll(slowProxies(nodes));
    nodes.withSilent(silent, hurried);
    return ask(topology, "observe", OBSERVING, () -> topology.observe(spec, nodes));
  }

  void act(ManagedTopology topology, Step step, Finding finding) throws InterruptedException {
    try (Term.Step _ = tools.term().step()) {
      ask(
          topology,
          "act",
          ACTING,
          () -> {
            topology.act(step, finding.spec(), finding.nodes().acting(tools.term()::await));
            return true;
          });
    }
  }

  private Record spec(ManagedTopology topology, Map<String, Object> tree)
      throws InterruptedException {
    Conversion<Record> read = ask(topology, "read", THINKING, () -> topology.read(tree));
    Record spec = read.value().orElseThrow(() -> new InvalidSpecException(read.problems()));
    List<Problem> problems = ask(topology, "validate", THINKING, () -> topology.validate(spec));
    if (!problems.isEmpty()) {
      throw new InvalidSpecException(problems);
    }
    return spec;
  }

  private ReachedNodes nodes(ManagedTopology topology, ObjectKey key, Record spec, Memory memory)
      throws InterruptedException {
    String namespace = key.namespace();
    List<Endpoint> endpoints = ask(topology, "endpoints", THINKING, () -> topology.endpoints(spec));
    var credentials =
        new CredentialReader(
            tools.client(),
            namespace,
            ask(topology, "credentials", THINKING, () -> topology.credentials(spec)),
            former);
    var nodes = new ArrayList<Node>();
    endpoints.forEach(endpoint -> nodes.add(node(namespace, endpoint)));
    for (String unit :
        ask(topology, "attendants", THINKING, () -> topology.attendants(spec, memory))) {
      if (tools.caches().hasUnit(namespace, unit)
          && nodes.stream().noneMatch(node -> node.name().equals(unit))) {
        Optional<AgentView.Report> said = said(namespace, unit);
        tools
            .attendants()
            .find(key, unit, said.map(AgentView.Report::health))
            .ifPresent(node -> nodes.add(node.withProcess(SeenEngines.phase(said))));
      }
    }
    var engines =
        new SeenEngines(
            tools.agents(),
            namespace,
            nodes.stream().filter(Node::managed).map(Node::endpoint).toList());
    return new ReachedNodes(
            nodes,
            withOutdated(credentials, namespace, nodes),
            topology.loaded(),
            tools.clock(),
            engines)
        .keeping(sessions)
        .withDeclaredPasswords(new DeclaredPasswords(tools.client(), namespace))
        .following(reports.apply(ask(topology, "follows", THINKING, () -> topology.follows(spec))));
  }

  private Function<String, Credential> withOutdated(
      CredentialReader credentials, String namespace, List<Node> nodes) {
    List<Map<String, Password>> outdated =
        nodes.stream()
            .filter(Node::managed)
            .flatMap(node -> said(namespace, node.name()).stream())
            .map(report -> report.accounts().outdated())
            .toList();
    return credentials.andThen(credential -> FormerPasswords.withOutdated(credential, outdated));
  }

  /** Counts a timeout as a plugin fault. Faults inside the call are counted where they happen. */
  private <T> T ask(ManagedTopology topology, String operation, Duration limit, Supplier<T> work)
      throws InterruptedException {
    try {
      return lane.call(topology.loaded(), operation, limit, work);
    } catch (StuckCallException e) {
      topology.engine().failed(operation, e);
      throw e;
    }
  }

  private Node node(String namespace, Endpoint endpoint) {
    boolean managed = tools.caches().hasUnit(namespace, endpoint.name());
    Optional<AgentView.Report> said = managed ? said(namespace, endpoint.name()) : Optional.empty();
    return new Node(endpoint, managed, said.map(AgentView.Report::health))
        .withProcess(SeenEngines.phase(said))
        .withWithdrawn(managed && !tools.caches().hasRunningPod(namespace, endpoint.name()));
  }

  private Optional<AgentView.Report> said(String namespace, String unit) {
    return tools
        .agents()
        .view(new UnitKey(namespace, unit))
        .filter(AgentView::connected)
        .flatMap(AgentView::report);
  }
}
