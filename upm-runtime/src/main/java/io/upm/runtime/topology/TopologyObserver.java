package io.upm.runtime.topology;

import io.upm.api.ObjectLimits;
import io.upm.host.codec.Conversion;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginFault;
import io.upm.host.plugin.StuckCallException;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.lease.LeaderTerm;
import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.CredentialRef;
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
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Calls the plugin to observe a topology and to perform steps. Every call has a timeout. */
final class TopologyObserver {
  /** The plugin's pure methods do no I/O. */
  private static final Duration PURE_CALL_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration OBSERVE_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration ACT_TIMEOUT = Duration.ofMinutes(3);

  private final TopologyDependencies dependencies;
  private final ExclusivePluginCalls pluginCalls;
  private final CredentialHistory credentialHistory = new CredentialHistory();

  private final UnresponsiveNodes unresponsive;
  private final KnownCas knownCas;
  private final StandbyObserver standby;
  private final TopologyProbation probation;
  private final Function<List<String>, Map<String, Reading<FollowedTopology>>> reports;
  private SessionCache sessions = new SessionCache();
  private @Nullable LoadedPlugin sessionsPlugin;
  private long lastObservedNanos = System.nanoTime();
  private boolean followsImmediately;
  private boolean followsStep;
  private boolean follower;
  private boolean retrySoon;
  private boolean followsChangingPrimary;
  private Optional<CredentialReader> lastCredentials = Optional.empty();
  private Optional<Reusable> reusable = Optional.empty();

  /** It is an object of the plugin, so it is dropped with the sessions. */
  private @Nullable ParsedSpec parsed;

  private record ParsedSpec(Map<String, Object> tree, Record spec) {}

  /** They share one call of the plugin, because each call changes threads twice. */
  private record SpecReferences(
      List<Endpoint> endpoints,
      List<String> followed,
      List<CredentialRef> credentials,
      Collection<String> attendants) {}

  private record Observation(Record spec, ObservedNodes nodes, Object value) {}

  /** An observation that the next decision may use, if only this memory was persisted since. */
  private record Reusable(
      Observation observation, Map<String, Object> spec, Memory memory, long observedNanos) {
    boolean isValidFor(TopologyResource object, Memory persisted) {
      return spec.equals(object.spec())
          && memory.epoch() == persisted.epoch()
          && memory.facts().equals(persisted.facts())
          && memory.source().equals(persisted.source())
          && System.nanoTime() - observedNanos < RequeuePolicy.OPERATION_INTERVAL.toNanos();
    }
  }

  /**
   * Creates an observer for one topology object.
   *
   * @param reports returns the last reports of the topologies with the given names
   */
  TopologyObserver(
      TopologyDependencies dependencies,
      ExclusivePluginCalls pluginCalls,
      Function<List<String>, Map<String, Reading<FollowedTopology>>> reports) {
    this.reports = reports;
    this.probation =
        new TopologyProbation(
            dependencies,
            context ->
                new TopologyObserver(dependencies, new ExclusivePluginCalls(), reports)
                    .observeOnce(context));
    this.standby = new StandbyObserver(dependencies);
    this.dependencies = dependencies;
    this.pluginCalls = pluginCalls;
    this.knownCas = new KnownCas(dependencies.client(), dependencies.clock());
    this.unresponsive = new UnresponsiveNodes(dependencies.clock());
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
  ReconcileResult observeAndDecide(
      ManagedTopology topology, TopologyResource object, Memory memory, BooleanSupplier agentUpdate)
      throws InterruptedException {
    if (!topology.loaded().equals(sessionsPlugin)) {
      closeSessions();
      sessionsPlugin = topology.loaded();
    }
    Optional<Observation> reused =
        reusable.filter(last -> last.isValidFor(object, memory)).map(Reusable::observation);
    reusable = Optional.empty();
    var context = new ReconcileContext(object, topology, memory);
    if (standby.replacesManager(context)) {
      Record spec = parseAndValidate(topology, object.spec());
      return standby.observe(context, spec, buildNodes(topology, object.key(), spec, memory));
    }
    Observation observation;
    ReconcileResult evaluated;
    try {
      observation =
          reused.isPresent() ? reused.get() : observeNodes(topology, object, memory, agentUpdate);
      evaluated = evaluate(topology, object, observation, memory);
    } catch (InvalidSpecException | PluginException | PluginFault e) {
      probation.onFailure(context, e);
      throw e;
    }
    requireAccepted(context, evaluated);
    ReconcileResult result =
        new SwitchoverGate(
                dependencies.client(), object.namespace(), memory, dependencies.clock().instant())
            .apply(evaluated, other -> decide(topology, observation, other));
    if (result.decision() instanceof Decision.Remember remember
        && callPlugin(
            topology,
            "reuses-observation",
            PURE_CALL_TIMEOUT,
            () -> topology.reusesObservationAfter(remember, memory))) {
      reusable =
          Optional.of(
              new Reusable(observation, object.spec(), remember.memory(), lastObservedNanos));
    }
    return standby.amend(context, result);
  }

  private void requireAccepted(ReconcileContext context, ReconcileResult result)
      throws InterruptedException {
    if (!probation.accepts(context, result)) {
      // The next observation gets the same timeouts as the previous version's had.
      unresponsive.update(Set.of());
      throw PluginException.retryable(
          "nothing is changed while plugin %s disagrees with its previous version; it is rolled back if that persists"
              .formatted(context.topology().plugin()),
          null);
    }
  }

  private ReconcileResult observeOnce(ReconcileContext context) throws InterruptedException {
    try {
      return evaluate(
          context.topology(),
          context.object(),
          observeNodes(context.topology(), context.object(), context.memory(), () -> false),
          context.memory());
    } finally {
      closeSessions();
    }
  }

  /** Observes the nodes for a {@link ReplacementCheck}, and asks the plugin if they are ready. */
  Optional<String> findReplacementObstacle(ReconcileContext context, String node)
      throws InterruptedException {
    ManagedTopology topology = context.topology();
    Memory memory = context.memory();
    try {
      Observation seen = observeNodes(topology, context.object(), memory, () -> false);
      return callPlugin(
          topology,
          "replacementObstacle",
          OBSERVE_TIMEOUT,
          () -> {
            TopologyReport report = topology.report(seen.spec(), seen.value(), memory);
            return ReplacementCheck.findObstacleIn(report, context.object().namespace())
                .or(() -> ReplacementCheck.findPrimaryObstacle(report, memory, node))
                .or(() ->
                    topology.replacementObstacle(
                        seen.spec(), seen.value(), memory, node, seen.nodes()));
          });
    } finally {
      closeSessions();
    }
  }

  private Observation observeNodes(
      ManagedTopology topology, TopologyResource object, Memory memory, BooleanSupplier agentUpdate)
      throws InterruptedException {
    Record spec = parseAndValidate(topology, object.spec());
    ObservedNodes first = buildNodes(topology, object.key(), spec, memory).abortWhen(agentUpdate);
    // A server that a step has just stopped may still accept connections, without answering them.
    Optional<String> stopping =
        memory
            .source()
            .filter(unit ->
                followsStep
                    && memory
                        .intent()
                        .filter(intent -> intent.kind().equals("switchover"))
                        .isPresent()
                    && agentReport(object.namespace(), unit)
                        .filter(report ->
                            report.process() == AgentView.Process.STOPPING
                                || report.process() == AgentView.Process.STOPPED)
                        .isPresent());
    Object firstObservation = observe(topology, spec, first, stopping);
    // Steps use these nodes too, and an agent's report must not cut their reads short.
    first.abortWhen(() -> false);
    ObservedNodes nodes =
        first.wasAborted() ? buildNodes(topology, object.key(), spec, memory) : first;
    Object observed =
        first.wasAborted() ? observe(topology, spec, nodes, stopping) : firstObservation;
    unresponsive.update(nodes.unreachable());
    lastObservedNanos = System.nanoTime();
    return new Observation(spec, nodes, observed);
  }

  private Decision decide(ManagedTopology topology, Observation observation, Memory memory)
      throws InterruptedException {
    return callPlugin(
        topology,
        "decide",
        PURE_CALL_TIMEOUT,
        () -> topology.decide(observation.spec(), observation.value(), memory));
  }

  private ReconcileResult evaluate(
      ManagedTopology topology, TopologyResource object, Observation observation, Memory memory)
      throws InterruptedException {
    Record spec = observation.spec();
    ObservedNodes nodes = observation.nodes();
    Object observed = observation.value();
    Decision decision = decide(topology, observation, memory);
    follower = nodes.isFollower();
    retrySoon = !slowProxies(nodes).isEmpty();
    return callPlugin(
        topology,
        "report",
        PURE_CALL_TIMEOUT,
        () ->
            new ReconcileResult(
                spec,
                nodes,
                topology.report(spec, observed, memory),
                decision,
                topology.services(spec),
                object.pauseAnnotation().isEmpty() && topology.isSwitchingOver(decision, memory),
                topology.conditions(spec, observed)));
  }

  /**
   * Returns a follower's nodes that have just missed a read although they run. Their clients may be
   * held.
   */
  private List<String> slowProxies(ObservedNodes nodes) {
    return unresponsive.recent().stream()
        .filter(name -> nodes.isFollower() && isAlive(nodes, name))
        .toList();
  }

  private static boolean isAlive(ObservedNodes nodes, String name) {
    return nodes.find(name).flatMap(Node::health).filter(Health::alive).isPresent();
  }

  /** Closes the cached sessions before a long delay, and returns the delay to use. */
  Duration prepareForDelay(Duration planned) {
    Duration delay = standby.limitDelay(planned);
    if (retrySoon) {
      delay = RequeuePolicy.min(planned, RequeuePolicy.OPERATION_INTERVAL);
    } else if (followsChangingPrimary) {
      delay = RequeuePolicy.min(delay, RequeuePolicy.FOLLOWER_INTERVAL);
    }
    retrySoon = false;
    followsStep = delay.isZero();
    followsImmediately =
        delay.isZero()
            && System.nanoTime() - lastObservedNanos < RequeuePolicy.OPERATION_INTERVAL.toNanos();
    // A follower keeps its sessions, because clients wait while it reacts to a failover.
    if (delay.compareTo(follower ? RequeuePolicy.POLL_INTERVAL : RequeuePolicy.OPERATION_INTERVAL)
        > 0) {
      closeSessions();
    }
    return delay;
  }

  /** Closes the sessions that were cached for the next reconciliation. */
  void closeSessions() {
    sessions.close();
    sessions = new SessionCache();
    sessionsPlugin = null;
    parsed = null;
    reusable = Optional.empty();
    lastCredentials = Optional.empty();
  }

  private Object observe(
      ManagedTopology topology, Record spec, ObservedNodes nodes, Optional<String> stopping)
      throws InterruptedException {
    var recentlyUnresponsive =
        new HashSet<>(
            unresponsive.notAwaited(
                nodes.all().stream().map(Node::name).collect(Collectors.toSet()),
                name -> isAlive(nodes, name)));
    recentlyUnresponsive.removeAll(slowProxies(nodes));
    stopping.ifPresent(nodes::skipStopped);
    nodes.withUnresponsive(recentlyUnresponsive, followsImmediately);
    return callPlugin(topology, "observe", OBSERVE_TIMEOUT, () -> topology.observe(spec, nodes));
  }

  void act(ManagedTopology topology, Step step, ReconcileResult finding)
      throws InterruptedException {
    try (LeaderTerm.Step _ = dependencies.term().beginStep()) {
      callPlugin(
          topology,
          "act",
          ACT_TIMEOUT,
          () -> {
            topology.act(
                step, finding.spec(), finding.nodes().forStep(dependencies.term()::awaitActive));
            return true;
          });
    }
  }

  private Record parseAndValidate(ManagedTopology topology, Map<String, Object> tree)
      throws InterruptedException {
    if (parsed != null && parsed.tree().equals(tree)) {
      return parsed.spec();
    }
    Optional<ObjectLimits.Excess> excess = ObjectLimits.firstExcess(Map.of("spec", tree));
    if (excess.isPresent()) {
      throw new InvalidSpecException(
          List.of(new Problem(excess.get().field(), "...", excess.get().limit())));
    }
    Conversion<Record> read =
        callPlugin(topology, "read", PURE_CALL_TIMEOUT, () -> topology.read(tree));
    Record spec = read.value().orElseThrow(() -> new InvalidSpecException(read.problems()));
    List<Problem> problems =
        callPlugin(topology, "validate", PURE_CALL_TIMEOUT, () -> topology.validate(spec));
    if (!problems.isEmpty()) {
      throw new InvalidSpecException(problems);
    }
    parsed = new ParsedSpec(tree, spec);
    return spec;
  }

  private ObservedNodes buildNodes(
      ManagedTopology topology, ObjectKey key, Record spec, Memory memory)
      throws InterruptedException {
    String namespace = key.namespace();
    SpecReferences references =
        callPlugin(
            topology,
            "endpoints",
            PURE_CALL_TIMEOUT,
            () ->
                new SpecReferences(
                    topology.endpoints(spec),
                    topology.follows(spec),
                    topology.credentials(spec),
                    topology.attendants(spec, memory)));
    Map<String, Reading<FollowedTopology>> followed = reports.apply(references.followed());
    boolean clientsWait =
        followsImmediately || followsChangingPrimary || memory.intent().isPresent();
    followsChangingPrimary = followed.values().stream().anyMatch(ReportRegistry::isPrimaryChanging);
    var credentials =
        new CredentialReader(
            dependencies.client(),
            namespace,
            references.credentials(),
            credentialHistory,
            lastCredentials.filter(_ -> clientsWait));
    lastCredentials = Optional.of(credentials);
    var nodes = new ArrayList<Node>();
    references.endpoints().forEach(endpoint -> nodes.add(buildNode(namespace, endpoint)));
    for (String unit : references.attendants()) {
      if (dependencies.caches().hasUnit(namespace, unit)
          && nodes.stream().noneMatch(node -> node.name().equals(unit))) {
        Optional<AgentView.Report> agentUpdate = agentReport(namespace, unit);
        dependencies
            .attendants()
            .find(key, unit, agentUpdate.map(AgentView.Report::health))
            .ifPresent(node -> nodes.add(node.withProcess(ObservedEngines.phase(agentUpdate))));
      }
    }
    var engines =
        new ObservedEngines(
            dependencies.agents(),
            namespace,
            nodes.stream().filter(Node::managed).map(Node::endpoint).toList());
    return new ObservedNodes(
            nodes,
            withOutdated(credentials, namespace, nodes),
            topology.loaded(),
            dependencies.clock(),
            engines)
        .withSessionCache(sessions)
        .withDeclaredPasswords(new DeclaredPasswords(dependencies.client(), namespace))
        .withFollowedReports(followed, endpoint -> buildNode(namespace, endpoint));
  }

  private Function<String, Credential> withOutdated(
      CredentialReader credentials, String namespace, List<Node> nodes) {
    List<Map<String, Password>> outdated =
        nodes.stream()
            .filter(Node::managed)
            .flatMap(node -> agentReport(namespace, node.name()).stream())
            .map(report -> report.accounts().outdated())
            .toList();
    return credentials.andThen(credential -> CredentialHistory.withOutdated(credential, outdated));
  }

  /** Counts a timeout as a plugin fault. Faults inside the call are counted where they happen. */
  private <T> T callPlugin(
      ManagedTopology topology, String operation, Duration timeout, Supplier<T> work)
      throws InterruptedException {
    try {
      return pluginCalls.call(topology.loaded(), operation, timeout, work);
    } catch (StuckCallException e) {
      if (e.key().equals(topology.plugin())) {
        topology.engine().recordFault(operation, e);
      }
      throw e;
    }
  }

  private Node buildNode(String namespace, Endpoint endpoint) {
    boolean managed = dependencies.caches().hasUnit(namespace, endpoint.name());
    Optional<AgentView.Report> agentUpdate =
        managed ? agentReport(namespace, endpoint.name()) : Optional.empty();
    boolean lossAccepted = dependencies.caches().hasAcceptedDataLoss(namespace, endpoint.name());
    Optional<Health> health =
        agentUpdate
            .map(AgentView.Report::health)
            .map(one -> lossAccepted ? one.withFact(Health.DATA_LOSS_ACCEPTED, "true") : one);
    Node node =
        new Node(endpoint, managed, health)
            .withProcess(ObservedEngines.phase(agentUpdate))
            .withWithdrawn(
                managed && !dependencies.caches().hasRunningPod(namespace, endpoint.name()));
    return dependencies
        .caches()
        .certificate(namespace, endpoint.name())
        .map(mount -> knownCas.addTo(node, namespace, mount))
        .orElse(node);
  }

  private Optional<AgentView.Report> agentReport(String namespace, String unit) {
    return dependencies
        .agents()
        .view(new UnitKey(namespace, unit))
        .filter(AgentView::connected)
        .flatMap(AgentView::report);
  }

  boolean isEngineDown(String namespace, String unit) {
    return agentReport(namespace, unit)
        .filter(report -> report.process() != AgentView.Process.RUNNING)
        .isPresent();
  }
}
