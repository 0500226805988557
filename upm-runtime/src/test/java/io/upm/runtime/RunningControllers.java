package io.upm.runtime;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.upm.api.ServiceSpec;
import io.upm.runtime.backup.BackupReconciler;
import io.upm.runtime.backup.ScheduleReconciler;
import io.upm.runtime.backup.StoreReconciler;
import io.upm.runtime.call.GrpcCallReconciler;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.LeanClient;
import io.upm.runtime.kube.QuietPeriods;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.lease.LeaderTerm;
import io.upm.runtime.lease.LeaseElection;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.project.ProjectReconciler;
import io.upm.runtime.provision.DatabaseReconciler;
import io.upm.runtime.provision.DatabaseUserReconciler;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.testing.SimulatedAgents;
import io.upm.runtime.testing.TestCluster;
import io.upm.runtime.topology.NodeFitness;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.unit.AgentImage;
import io.upm.runtime.unit.UnitReconciler;
import io.upm.runtime.unitset.UnitSetReconciler;
import io.upm.spi.Problem;
import io.upm.spi.topology.SetView;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** The runtime's controllers in this process, for one namespace. */
final class RunningControllers implements AutoCloseable {
  private final KubernetesClient client;
  private final Controllers controllers;
  private final LeaseElection election;
  private final SimulatedAgents agents;
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final AcmeEngine engine = new AcmeEngine();

  RunningControllers(TestCluster cluster) {
    this(cluster, new SimulatedAgents());
  }

  /** Starts the controllers with existing agents. */
  RunningControllers(TestCluster cluster, SimulatedAgents agents) {
    this(cluster, agents, builder -> builder, () -> {});
  }

  /**
   * @param settings customizes the controllers' own client
   * @param lost called when this process loses the leadership
   */
  RunningControllers(
      TestCluster cluster, UnaryOperator<KubernetesClientBuilder> settings, Runnable lost) {
    this(cluster, new SimulatedAgents(), settings, lost);
  }

  private RunningControllers(
      TestCluster cluster,
      SimulatedAgents agents,
      UnaryOperator<KubernetesClientBuilder> settings,
      Runnable lost) {
    this.agents = agents;
    client =
        settings
            .apply(LeanClient.builder().withConfig(cluster.client().getConfiguration()))
            .build();
    CertificateAuthority authority = cluster.ca();
    var metrics = new RuntimeMetrics(meters);
    var units =
        new UnitReconciler(
            environment(client, "unit", metrics),
            engine,
            agents,
            authority,
            new AgentImage("upm.local/nothing:1", true));
    var backups =
        new BackupReconciler(
            environment(client, "backup", metrics), engine, units.index(), new NoTopologies());
    var schedules = new ScheduleReconciler(environment(client, "backupschedule", metrics), engine);
    var scope =
        new Controllers.Scope(
            cluster.namespace(), UUID.randomUUID().toString(), Set.of(cluster.namespace()));
    controllers =
        new Controllers(
            client,
            scope,
            new QuietPeriods(Duration.ZERO),
            new Controllers.Reconcilers(
                new UnitSetReconciler(
                    environment(client, "unitset", metrics),
                    engine,
                    new NoTopologies(),
                    cluster.namespace()),
                units,
                Optional.of(new ProjectReconciler(environment(client, "project", metrics))),
                new GrpcCallReconciler(
                    environment(client, "grpccall", metrics),
                    agents,
                    units.index(),
                    new NoTopologies()),
                backups,
                schedules,
                Optional.of(
                    new StoreReconciler(
                        environment(client, "backupstore", metrics),
                        agents,
                        units.index(),
                        schedules,
                        backups)),
                /* recoveries= */ Optional.empty(),
                /* upgrades= */ Optional.empty(),
                /* clones= */ Optional.empty(),
                new DatabaseReconciler(
                    environment(client, "database", metrics),
                    engine,
                    units.index(),
                    new NoTopologies()),
                new DatabaseUserReconciler(
                    environment(client, "databaseuser", metrics),
                    engine,
                    agents,
                    units.index(),
                    new NoTopologies()),
                Optional.empty()));
    election = elect(client, scope, controllers, lost);
  }

  static ReconcilerEnvironment environment(
      KubernetesClient client, String controller, RuntimeMetrics metrics) {
    return new ReconcilerEnvironment(
        client, new Events(client, controller, "test"), metrics, Clock.systemUTC());
  }

  /** Starts the informers, and starts reconciling once this process holds the Lease. */
  static LeaseElection elect(
      KubernetesClient client, Controllers.Scope scope, Controllers controllers, Runnable lost) {
    var term = new LeaderTerm(LeaderTerm.DEFAULT_LEASE, System::nanoTime, why -> lost.run());
    var election = new LeaseElection(client, scope.namespace(), scope.instance(), term);
    controllers.startInformers();
    election.start(leader -> {
      if (leader.equals(scope.instance())) {
        controllers.startReconciling();
      }
    });
    return election;
  }

  long reconciliations(String kind) {
    return meters.find("upm_reconcile").tag("kind", kind).timers().stream()
        .mapToLong(Timer::count)
        .sum();
  }

  SimulatedAgents agents() {
    return agents;
  }

  CompletionStage<String> informerFailure() {
    return controllers.informerFailure();
  }

  AcmeEngine engine() {
    return engine;
  }

  /** Triggers a reconciliation of every object. */
  void nudgeAll() {
    engine.installed(true);
  }

  @Override
  public void close() {
    controllers.close();
    election.close();
    client.close();
  }

  /** A stub for engines without topologies. */
  static final class NoTopologies implements TopologyObjects {
    /** The node fitness that tests want reported, by namespace. */
    static final Map<String, Map<String, NodeFitness>> FITNESS = new ConcurrentHashMap<>();

    /** The topology state that tests want reported, by namespace. */
    static final Map<String, TopologyState> STATES = new ConcurrentHashMap<>();

    /** The plugin's objection to a replacement of volumes, by namespace. */
    static final Map<String, String> OBSTACLES = new ConcurrentHashMap<>();

    @Override
    public Optional<String> replacementObstacle(
        String engine, String namespace, String name, String node) {
      return Optional.ofNullable(OBSTACLES.get(namespace));
    }

    @Override
    public Map<String, NodeFitness> fitness(String namespace) {
      return FITNESS.getOrDefault(namespace, Map.of());
    }

    @Override
    public List<Problem> applyOwned(
        String engine,
        String namespace,
        SetView set,
        Optional<ServiceSpec> service,
        OwnerReference owner) {
      return List.of();
    }

    @Override
    public void deleteOwned(String engine, String namespace, String set, String ownerUid) {}

    @Override
    public Optional<TopologyState> state(String engine, String namespace, String name) {
      return Optional.ofNullable(STATES.get(namespace));
    }

    @Override
    public Optional<String> successor(String engine, String namespace, String name, String node) {
      return Optional.empty();
    }

    @Override
    public void onChange(BiConsumer<String, String> listener) {}
  }
}
