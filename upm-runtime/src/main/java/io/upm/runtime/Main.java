package io.upm.runtime;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.upm.host.net.DnsCache;
import io.upm.host.plugin.PluginHost;
import io.upm.host.plugin.PluginOutput;
import io.upm.runtime.admission.AdmissionValidator;
import io.upm.runtime.admission.ServingCertificate;
import io.upm.runtime.admission.SetLookup;
import io.upm.runtime.admission.WebhookRegistration;
import io.upm.runtime.admission.WebhookServer;
import io.upm.runtime.agent.AgentActivity;
import io.upm.runtime.agent.GrpcAgents;
import io.upm.runtime.backup.BackupReconciler;
import io.upm.runtime.backup.ScheduleReconciler;
import io.upm.runtime.backup.StoreReconciler;
import io.upm.runtime.call.GrpcCallReconciler;
import io.upm.runtime.clone.CloneReconciler;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.ServedEngines;
import io.upm.runtime.kube.ApiServerProxy;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.LeanClient;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.lease.LeaderTerm;
import io.upm.runtime.lease.LeaseElection;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.pki.CaSecret;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.plan.PluginCompatibility;
import io.upm.runtime.plugin.InstalledPlugins;
import io.upm.runtime.plugin.PluginSettings;
import io.upm.runtime.plugin.PluginUsers;
import io.upm.runtime.plugin.source.PluginTrust;
import io.upm.runtime.preflight.PreflightHook;
import io.upm.runtime.preview.PlanEndpoint;
import io.upm.runtime.preview.PlanRequests;
import io.upm.runtime.project.ProjectReconciler;
import io.upm.runtime.provision.DatabaseReconciler;
import io.upm.runtime.provision.DatabaseUserReconciler;
import io.upm.runtime.publish.EnginePublisher;
import io.upm.runtime.recovery.RecoveryReconciler;
import io.upm.runtime.topology.TopologyLoops;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.unit.UnitReconciler;
import io.upm.runtime.unitset.UnitSetReconciler;
import io.upm.runtime.upgrade.UpgradeReconciler;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runtime's entry point. It wires all components together through their constructors. */
public final class Main {
  private static final Logger LOG = LoggerFactory.getLogger(Main.class);
  private static final String NAME = "upm-runtime";
  private static final long MAINTENANCE_INTERVAL_MINUTES = 5;

  private final RuntimeConfig config;
  private final Clock clock = Clock.systemUTC();
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final RuntimeMetrics metrics = new RuntimeMetrics(registry);
  private final CountDownLatch shutdown = new CountDownLatch(1);
  private volatile boolean started;
  private volatile boolean stopping;
  private final LeaderTerm term;

  private Main(RuntimeConfig config) {
    this.config = config;
    this.term = LeaderTerm.ofProcess(config.lease());
  }

  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length == 2 && arguments[0].equals(PreflightHook.ARGUMENT)) {
      System.exit(PreflightHook.run(Path.of(arguments[1])));
    }
    DnsCache.useShortTtl();
    PluginOutput.install();
    ErrorBarrier.haltOnOutOfMemory();
    if (!PluginHost.hasDedicatedCarriers()) {
      LOG.warn(
          "Plugins share carrier threads with all other work. To isolate them, start"
              + " Java with --add-opens=java.base/java.lang=ALL-UNNAMED");
    }
    new Main(RuntimeConfig.from(System.getenv())).run();
  }

  private void run() throws InterruptedException {
    ImageOverrides overrides = ImageOverrides.read(config.imageOverrides());
    try (KubernetesClient client =
            LeanClient.builder()
                .withConfig(ApiServerProxy.configuration())
                .withHttpClientBuilderConsumer(term::installWriteGuard)
                .build();
        var plugins =
            new PluginDirectory(
                BundledSelection.directory(config.pluginDirectory(), System.getenv()),
                config.workDirectory(),
                overrides);
        var installed = installed(client, plugins)) {
      registerMetrics(plugins);
      // Reactivate the previously active plugins before anything else asks for engines.
      installed.start();
      overrides.defaultVersions().warnings(plugins).forEach(LOG::warn);
      CaSecret authority = CaSecret.loadOrCreate(client, config.namespace(), clock);
      // The election is closed last, so that the Lease is renewed until all work has stopped.
      try (var election = new LeaseElection(client, config.namespace(), config.instance(), term);
          var agents = new GrpcAgents(authority, clock, term);
          var topologies =
              new TopologyLoops(
                  client,
                  plugins,
                  agents,
                  clock,
                  config.instance(),
                  term,
                  config.watchedNamespaces());
          var webhook = webhook(client, plugins, installed, topologies, authority)) {
        TopologyObjects objects = topologies.objects();
        var units =
            new UnitReconciler(
                environment(client, "unit"), plugins, agents, authority, config.agentImage());
        var sets =
            new UnitSetReconciler(
                environment(client, "unitset"), plugins, objects, config.namespace());
        var schedules = new ScheduleReconciler(environment(client, "backupschedule"), plugins);
        var backups =
            new BackupReconciler(environment(client, "backup"), plugins, units.index(), objects);
        var stores =
            new StoreReconciler(
                environment(client, "backupstore"), agents, units.index(), schedules, backups);
        plugins.setLabelLookup(sets::labels);
        topologies.registerMetrics(registry);
        registerMetrics(authority, webhook.certificate());
        var scope =
            new Controllers.Scope(
                config.namespace(), config.instance(), config.watchedNamespaces());
        try (var deadLeaderDetector = new DeadLeaderDetector(client, scope);
            var controllers =
                new Controllers(
                    client,
                    scope,
                    topologies.quietPeriods(),
                    new Controllers.Reconcilers(
                        sets,
                        units,
                        // A Project creates a namespace, and Secrets in it.
                        Optional.of(new ProjectReconciler(environment(client, "project")))
                            .filter(_ -> scope.watched().isEmpty()),
                        new GrpcCallReconciler(
                            environment(client, "grpccall"), agents, units.index(), objects),
                        backups,
                        schedules,
                        Optional.of(stores),
                        Optional.of(new RecoveryReconciler(environment(client, "recovery"))),
                        Optional.of(
                            new UpgradeReconciler(
                                environment(client, "upgrade"), plugins, objects)),
                        Optional.of(new CloneReconciler(environment(client, "clone"), plugins)),
                        new DatabaseReconciler(
                            environment(client, "database"), plugins, units.index(), objects),
                        new DatabaseUserReconciler(
                            environment(client, "databaseuser"),
                            plugins,
                            agents,
                            units.index(),
                            objects),
                        Optional.of(
                            installed.reconciler(
                                new Events(client, "plugin", config.instance()),
                                pluginUsers(client, plugins, sets, units)))));
            var health =
                new HealthServer(
                    config.metricsPort(),
                    controllers::livenessFailure,
                    this::notReady,
                    () -> scrape(sets, units, agents, schedules, stores));
            var publisher = new EnginePublisher(client, plugins);
            var scheduler = Executors.newSingleThreadScheduledExecutor()) {
          scheduleCertificateMaintenance(scheduler, client, authority, webhook, units);
          schedulePublishingEngines(
              scheduler, new ServedEngines(client, plugins, config.namespace()), plugins);
          topologies.prepare();
          controllers.startInformers();
          scheduleArchiveCleanup(scheduler, installed, sets);
          election.start(leader ->
              onLeaderChange(leader, deadLeaderDetector, topologies, controllers, publisher));
          webhook.server().start();
          started = true;
          LOG.info(
              "{} is listening on ports {} and {}", NAME, health.port(), webhook.server().port());
          controllers.informerFailure().thenRun(Main::exitWithFailure);
          awaitShutdown();
          scheduler.shutdownNow();
        }
      }
    }
    LOG.info("{} has stopped", NAME);
  }

  private ReconcilerEnvironment environment(KubernetesClient client, String controller) {
    return new ReconcilerEnvironment(
        client, new Events(client, controller, config.instance()), metrics, clock);
  }

  private InstalledPlugins installed(KubernetesClient client, PluginDirectory plugins) {
    return new InstalledPlugins(
        client,
        plugins,
        new PluginSettings(
            config.namespace(),
            config.pluginCache(),
            config.workDirectory().resolveSibling("upm-trial"),
            PluginTrust.read(config.pluginSettings())),
        metrics,
        clock,
        registry);
  }

  private PluginUsers pluginUsers(
      KubernetesClient client,
      PluginDirectory plugins,
      UnitSetReconciler sets,
      UnitReconciler units) {
    var compatibility =
        new PluginCompatibility(
            client, plugins, config.workDirectory().resolveSibling("upm-compatibility"));
    return new PluginUsers(sets::uses, units.pluginRollout(), compatibility::findInvalidated);
  }

  private void scheduleArchiveCleanup(
      ScheduledExecutorService scheduler, InstalledPlugins installed, UnitSetReconciler sets) {
    scheduler.scheduleWithFixedDelay(
        () -> {
          if (term.isLeader() && !stopping) {
            installed.deleteUnusedArchives(sets.uses());
          }
        },
        MAINTENANCE_INTERVAL_MINUTES,
        MAINTENANCE_INTERVAL_MINUTES,
        TimeUnit.MINUTES);
  }

  private void onLeaderChange(
      String leader,
      DeadLeaderDetector deadLeaderDetector,
      TopologyLoops topologies,
      Controllers controllers,
      EnginePublisher publisher) {
    if (stopping) {
      return;
    }
    if (leader.equals(config.instance())) {
      LOG.info("This replica, {}, is now the leader", leader);
      topologies.start();
      controllers.startReconciling();
      publisher.start();
    } else {
      LOG.info("{} is the leader", leader.isEmpty() ? "nobody" : leader);
    }
    deadLeaderDetector.watchLeader(leader);
  }

  private record Webhook(
      WebhookServer server, ServingCertificate certificate, AgentActivity activity)
      implements AutoCloseable {
    @Override
    public void close() {
      server.close();
      activity.close();
    }
  }

  private Webhook webhook(
      KubernetesClient client,
      PluginDirectory plugins,
      InstalledPlugins installed,
      TopologyLoops topologies,
      CertificateAuthority authority) {
    var certificate =
        new ServingCertificate(
            authority,
            clock,
            "%s-webhook.%s.svc".formatted(NAME, config.namespace()),
            "%s-plan.%s.svc".formatted(NAME, config.namespace()),
            "%s.%s.svc".formatted(NAME, config.namespace()));
    var validator =
        new AdmissionValidator(
            client.getKubernetesSerialization(),
            plugins,
            topologies::check,
            installed::catchUp,
            SetLookup.using(client));
    var server = new WebhookServer(config.webhookPort(), certificate.context(), validator);
    server.reviewEvictions(topologies::reviewEviction);
    var activity = new AgentActivity(client, authority, clock);
    var plans =
        new PlanRequests(
            client,
            plugins,
            installed,
            config.workDirectory().resolveSibling("upm-plans"),
            activity::read);
    server.addHandler(
        PlanEndpoint.PATH, new PlanEndpoint(client, clock, plans, PlanEndpoint.PlanLimits.DEFAULT));
    return new Webhook(server, certificate, activity);
  }

  /**
   * Every replica periodically follows a rotation of the CA, checks the webhook's CA bundle, and
   * renews its certificate.
   */
  private void scheduleCertificateMaintenance(
      ScheduledExecutorService scheduler,
      KubernetesClient client,
      CaSecret authority,
      Webhook webhook,
      UnitReconciler units) {
    scheduler.scheduleWithFixedDelay(
        () -> {
          try {
            if (authority.refresh(term.isLeader())) {
              units.reconcileAll();
            }
            // Plans need the certificate too, so a failure with the webhook must not hold it up.
            webhook.certificate().renewWhenDue();
            new WebhookRegistration(client, NAME, authority.caCertificatePem()).ensure();
          } catch (RuntimeException e) {
            LOG.warn("The CA or the webhook's certificate couldn't be updated", e);
          }
        },
        0,
        1,
        TimeUnit.MINUTES);
  }

  private static void schedulePublishingEngines(
      ScheduledExecutorService scheduler, ServedEngines engines, PluginDirectory plugins) {
    plugins.onChange(engine -> {
      if (!scheduler.isShutdown()) {
        scheduler.execute(engines::publish);
      }
    });
    scheduler.scheduleWithFixedDelay(
        engines::publish, 0, MAINTENANCE_INTERVAL_MINUTES, TimeUnit.MINUTES);
  }

  private void registerMetrics(PluginDirectory plugins) {
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    var collections = new JvmGcMetrics();
    collections.bindTo(registry);
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(collections::close));
    plugins.onChange(engine -> updatePluginMetrics(plugins));
    updatePluginMetrics(plugins);
  }

  private void updatePluginMetrics(PluginDirectory plugins) {
    metrics.plugins(
        plugins.all().stream()
            .collect(
                Collectors.toMap(
                    engine -> engine.plugin().id(),
                    engine -> engine.plugin().version(),
                    (one, other) -> one)));
  }

  private void registerMetrics(CaSecret authority, ServingCertificate webhook) {
    metrics.certificate("authority", authority::expiry);
    metrics.certificate("webhook", webhook::expiry);
    metrics.leader(term::isLeader);
  }

  private String scrape(
      UnitSetReconciler sets,
      UnitReconciler units,
      GrpcAgents agents,
      ScheduleReconciler schedules,
      StoreReconciler stores) {
    metrics.backups(schedules.ages());
    metrics.unprotectedBackups(stores.withOpenChoices(), schedules.withOpenChoices());
    metrics.recoveryWindows(schedules.recoveryWindows(units.index()));
    metrics.sharedFolders(units.index().setsWithSharedFolder());
    metrics.unsafeDefaults(sets.unsafeDefaults());
    metrics.coverage(sets.coverage());
    metrics.unitSets(sets.readiness());
    metrics.units(units.index().phases());
    metrics.agents(agents.states());
    return registry.scrape();
  }

  private Optional<String> notReady() {
    return started && !stopping ? Optional.empty() : Optional.of("starting or stopping");
  }

  /**
   * Shuts down in order, so that another replica gets the Lease at once. If that hangs, the
   * liveness probe fails. The exit blocks, and therefore has its own thread.
   */
  private static void exitWithFailure() {
    Thread.ofPlatform().name("exit").start(() -> System.exit(1));
  }

  /** Blocks until the process is asked to stop. The shutdown hook lets work in progress finish. */
  private void awaitShutdown() throws InterruptedException {
    Thread main = Thread.currentThread();
    Runtime.getRuntime()
        .addShutdownHook(
            Thread.ofPlatform()
                .unstarted(() -> {
                  stopping = true;
                  shutdown.countDown();
                  try {
                    main.join();
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                  }
                }));
    shutdown.await();
  }
}
