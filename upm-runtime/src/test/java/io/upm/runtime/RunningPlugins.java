package io.upm.runtime;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.upm.runtime.backup.BackupReconciler;
import io.upm.runtime.backup.ScheduleReconciler;
import io.upm.runtime.call.GrpcCallReconciler;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.QuietPeriods;
import io.upm.runtime.lease.LeaseElection;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.plan.PluginCompatibility;
import io.upm.runtime.plugin.InstalledPlugins;
import io.upm.runtime.plugin.PluginSettings;
import io.upm.runtime.plugin.PluginUsers;
import io.upm.runtime.project.ProjectReconciler;
import io.upm.runtime.provision.DatabaseReconciler;
import io.upm.runtime.provision.DatabaseUserReconciler;
import io.upm.runtime.testing.SimulatedAgents;
import io.upm.runtime.testing.TestCluster;
import io.upm.runtime.unit.AgentImage;
import io.upm.runtime.unit.UnitReconciler;
import io.upm.runtime.unitset.UnitSetReconciler;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** An in-process runtime that watches Plugin objects. */
final class RunningPlugins implements AutoCloseable {
  private final KubernetesClient client;
  private final PluginDirectory plugins;
  private final InstalledPlugins installed;
  private final Controllers controllers;
  private final LeaseElection election;
  private final SimulatedAgents agents = new SimulatedAgents();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  /**
   * @param root contains {@code built-in}; each runtime writes to its own {@code work-*} folder
   */
  RunningPlugins(TestCluster cluster, Path root, PluginSettings settings)
      throws InterruptedException {
    this(cluster, root, settings, Set.of(cluster.namespace()));
  }

  /** Starts a runtime that watches the given namespaces. */
  RunningPlugins(TestCluster cluster, Path root, PluginSettings settings, Set<String> namespaces)
      throws InterruptedException {
    client = new KubernetesClientBuilder().withConfig(cluster.client().getConfiguration()).build();
    Clock clock = Clock.systemUTC();
    var metrics = new RuntimeMetrics(registry);
    plugins =
        new PluginDirectory(
            root.resolve("built-in"),
            root.resolve("work-" + UUID.randomUUID()),
            ImageOverrides.NONE);
    installed = new InstalledPlugins(client, plugins, settings, metrics, clock, registry);
    installed.start();
    var sets =
        new UnitSetReconciler(
            RunningControllers.environment(client, "unitset", metrics),
            plugins,
            new RunningControllers.NoTopologies(),
            "upm-system");
    var units =
        new UnitReconciler(
            RunningControllers.environment(client, "unit", metrics),
            plugins,
            agents,
            cluster.ca(),
            new AgentImage("upm.local/nothing:1", true));
    plugins.setLabelLookup(sets::labels);
    var scope =
        new Controllers.Scope(settings.namespace(), UUID.randomUUID().toString(), namespaces);
    controllers =
        new Controllers(
            client,
            scope,
            new QuietPeriods(Duration.ZERO),
            new Controllers.Reconcilers(
                sets,
                units,
                Optional.of(
                    new ProjectReconciler(
                        RunningControllers.environment(client, "project", metrics))),
                new GrpcCallReconciler(
                    RunningControllers.environment(client, "grpccall", metrics),
                    agents,
                    units.index(),
                    new RunningControllers.NoTopologies()),
                new BackupReconciler(
                    RunningControllers.environment(client, "backup", metrics),
                    plugins,
                    units.index(),
                    new RunningControllers.NoTopologies()),
                new ScheduleReconciler(
                    RunningControllers.environment(client, "backupschedule", metrics), plugins),
                /* stores= */ Optional.empty(),
                /* recoveries= */ Optional.empty(),
                /* upgrades= */ Optional.empty(),
                /* clones= */ Optional.empty(),
                new DatabaseReconciler(
                    RunningControllers.environment(client, "database", metrics),
                    plugins,
                    units.index(),
                    new RunningControllers.NoTopologies()),
                new DatabaseUserReconciler(
                    RunningControllers.environment(client, "databaseuser", metrics),
                    plugins,
                    agents,
                    units.index(),
                    new RunningControllers.NoTopologies()),
                Optional.of(
                    installed.reconciler(
                        new Events(client, "plugin", "test"),
                        new PluginUsers(
                            sets::uses,
                            units.pluginRollout(),
                            new PluginCompatibility(
                                    client,
                                    plugins,
                                    root.resolve("compatibility-" + UUID.randomUUID()))
                                ::findInvalidated)))));
    election = RunningControllers.elect(client, scope, controllers, () -> {});
  }

  PluginDirectory plugins() {
    return plugins;
  }

  InstalledPlugins installed() {
    return installed;
  }

  SimulatedAgents agents() {
    return agents;
  }

  SimpleMeterRegistry registry() {
    return registry;
  }

  @Override
  public void close() {
    controllers.close();
    election.close();
    installed.close();
    plugins.close();
    client.close();
  }
}
