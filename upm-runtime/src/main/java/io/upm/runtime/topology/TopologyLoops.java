package io.upm.runtime.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.EvictionReview;
import io.upm.runtime.kube.QuietPeriods;
import io.upm.runtime.lease.LeaderTerm;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.runtime.topology.catalog.TopologyCatalog;
import io.upm.runtime.topology.routing.HostAddresses;
import io.upm.spi.Problem;
import io.upm.spi.topology.FollowedTopology;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a control loop for each topology object of each kind that the plugins declare. Objects are
 * reconciled only while this process is the leader. {@link #check} and {@link #objects} work on a
 * standby too.
 */
public final class TopologyLoops implements AutoCloseable {
  private final KubernetesClient client;
  private final Agents agents;
  private final InstantSource clock;
  private final String instance;
  private final LeaderTerm term;
  private final Set<String> namespaces;
  private final AttendantReader attendants;
  private final HostAddresses addresses;
  private final TopologyMetrics metrics = new TopologyMetrics();
  private final ReportRegistry reports;
  private final QuietPeriods quiet = new QuietPeriods(Duration.ofMillis(1500));
  private final TopologyCatalog catalog;
  private final AppliedTopologyObjects objects;
  private final Evictions evictions;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile @Nullable TopologyControllers controllers;

  /**
   * Creates the loops without starting them.
   *
   * @param instance the name of this process, for Events
   * @param term the leader's term, within which steps are performed
   * @param namespaces the managed namespaces; empty for all
   */
  public TopologyLoops(
      KubernetesClient client,
      PluginDirectory plugins,
      Agents agents,
      InstantSource clock,
      String instance,
      LeaderTerm term,
      Set<String> namespaces) {
    this.namespaces = namespaces;
    this.term = term;
    this.client = client;
    this.agents = agents;
    this.clock = clock;
    this.instance = instance;
    this.attendants = new AttendantReader(client, plugins);
    this.addresses = HostAddresses.system();
    this.reports = new ReportRegistry(clock);
    this.catalog = new TopologyCatalog(plugins, clock);
    this.objects = new AppliedTopologyObjects(client, catalog, new LeaderCache());
    this.evictions =
        new Evictions(client, catalog, new Events(client, "eviction", instance), clock);
    catalog.onChange(() -> {
      TopologyControllers current = controllers;
      if (current != null) {
        current.refresh();
      }
    });
    agents.onChange(this::requestReconcile);
  }

  /**
   * Starts watching in the background, so that the caches are synced when this process becomes the
   * leader.
   */
  public void prepare() {
    ensureWatching();
  }

  /**
   * Starts reconciling in the background. Called when this process becomes the leader. Idempotent.
   */
  public void start() {
    ensureWatching().lead();
  }

  private TopologyControllers ensureWatching() {
    lock.lock();
    try {
      TopologyControllers current = controllers;
      if (current == null) {
        current =
            new TopologyControllers(catalog, this::createDependencies, objects::notifyListeners);
        controllers = current;
        current.start();
      }
      return current;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Stops all reconcilers, and waits up to five seconds for them. Called when this process loses
   * the leadership or shuts down.
   */
  @Override
  public void close() {
    lock.lock();
    try {
      TopologyControllers last = controllers;
      controllers = null;
      if (last != null) {
        last.close();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Registers the metrics {@code upm_topology_look} and {@code upm_topology_steps}. */
  public void registerMetrics(MeterRegistry registry) {
    metrics.add(registry);
  }

  /** Returns access to the topology objects that the runtime creates for UnitSets. */
  public TopologyObjects objects() {
    return objects;
  }

  /**
   * Validates the spec of a topology object, for the admission webhook.
   *
   * @return the problems, or empty if no plugin provides the kind
   */
  public Optional<List<Problem>> check(String kind, Map<String, Object> spec) {
    return catalog.check(kind, spec);
  }

  /**
   * Checks the eviction of a unit's Pod, for the admission webhook. If the Pod is the primary, this
   * requests a switchover.
   */
  public EvictionReview.Answer reviewEviction(String namespace, String pod, boolean dryRun) {
    return evictions.review(namespace, pod, dryRun);
  }

  private TopologyDependencies createDependencies() {
    var caches =
        new ClusterCaches(
            client,
            new ClusterCaches.Listener(
                this::requestReconcile,
                child -> {
                  TopologyControllers current = controllers;
                  if (current != null) {
                    current.requestReconcileOfOwner(child);
                  }
                }));
    return new TopologyDependencies(
        client,
        catalog,
        caches,
        agents,
        attendants,
        new ServiceRouter(client, caches, addresses),
        new Events(client, "topology", instance),
        metrics,
        reports,
        quiet,
        clock,
        term,
        namespaces);
  }

  public QuietPeriods quietPeriods() {
    return quiet;
  }

  private void requestReconcile(UnitKey unit) {
    TopologyControllers current = controllers;
    if (current != null) {
      current.requestReconcile(unit);
    }
  }

  /** Finds objects only while this process is the leader. */
  private final class LeaderCache implements AppliedTopologyObjects.TopologyCache {
    @Override
    public Optional<TopologyResource> find(String kind, ObjectKey key) {
      TopologyControllers current = controllers;
      return current == null || !current.isLeader() ? Optional.empty() : current.find(kind, key);
    }

    @Override
    public Optional<ReplacementCheck> replacementCheck(String kind, ObjectKey key) {
      return Optional.ofNullable(controllers)
          .flatMap(current -> current.replacementCheck(kind, key));
    }

    @Override
    public boolean hasObserved(String kind, ObjectKey key) {
      TopologyControllers current = controllers;
      return current != null && current.hasObserved(kind, key);
    }

    @Override
    public boolean hasObservedEngine(String kind, ObjectKey key, String node) {
      TopologyControllers current = controllers;
      return current != null && current.hasObservedEngine(kind, key, node);
    }

    @Override
    public boolean holdsClients(ObjectKey key) {
      return reports.holdsClients(key);
    }

    @Override
    public Map<ObjectKey, List<FollowedTopology>> reports(String namespace) {
      return reports.reportsIn(namespace);
    }
  }
}
