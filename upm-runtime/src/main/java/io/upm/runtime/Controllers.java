package io.upm.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.upm.api.Clone;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Recovery;
import io.upm.api.SharedPodTemplate;
import io.upm.api.Upgrade;
import io.upm.api.UpmResource;
import io.upm.runtime.backup.BackupReconciler;
import io.upm.runtime.backup.ScheduleReconciler;
import io.upm.runtime.backup.StoreReconciler;
import io.upm.runtime.call.GrpcCallReconciler;
import io.upm.runtime.clone.CloneReconciler;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.LeanCloner;
import io.upm.runtime.kube.LeanStore;
import io.upm.runtime.kube.QuietPeriods;
import io.upm.runtime.kube.ServedKinds;
import io.upm.runtime.kube.UnreadableGuard;
import io.upm.runtime.kube.UpdateFilters;
import io.upm.runtime.plugin.InstalledPlugins;
import io.upm.runtime.plugin.PluginReconciler;
import io.upm.runtime.project.ProjectReconciler;
import io.upm.runtime.provision.DatabaseReconciler;
import io.upm.runtime.provision.DatabaseUserReconciler;
import io.upm.runtime.recovery.RecoveryReconciler;
import io.upm.runtime.unit.UnitReconciler;
import io.upm.runtime.unitset.UnitSetReconciler;
import io.upm.runtime.upgrade.UpgradeReconciler;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controllers of the runtime's built-in kinds. A standby replica only keeps its caches filled,
 * and the leader reconciles.
 */
final class Controllers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Controllers.class);

  /** The number of concurrent reconciliations. Each mostly waits for the API server. */
  private static final int THREADS = 16;

  private static final String PROJECTS = "projects";
  private static final String CALLS = "grpccalls";
  private static final String BACKUPS = "backups";
  private static final String SCHEDULES = "backupschedules";
  private static final String DATABASES = "databases";
  private static final String USERS = "databaseusers";
  private static final Duration MAX_RETRY_INTERVAL = Duration.ofSeconds(60);
  private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(15);

  private final Operator operator;
  private final Reconcilers reconcilers;
  private final Events events;
  private final QuietPeriods quiet;
  private final CompletableFuture<String> informerFailure = new CompletableFuture<>();
  private volatile boolean closing;

  /**
   * Registers the controllers. They watch after {@link #startInformers}, and reconcile after {@link
   * #startReconciling}.
   */
  Controllers(KubernetesClient client, Scope scope, QuietPeriods quiet, Reconcilers reconcilers) {
    this.quiet = quiet;
    this.reconcilers = reconcilers;
    events = new Events(client, "runtime", scope.instance());
    operator =
        new Operator(config ->
            config
                .withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .withResourceCloner(new LeanCloner(client.getKubernetesSerialization()))
                .withConcurrentReconciliationThreads(THREADS)
                .withReconciliationTerminationTimeout(TERMINATION_TIMEOUT)
                .withInformerStoppedHandler((informer, cause) -> onInformerStopped(cause)));
    register(reconcilers.unitSets(), settings(scope));
    register(reconcilers.units(), settings(scope));
    if (ServedKinds.isServed(client, SharedPodTemplate.class)) {
      register(
          reconcilers.unitSets().templateReconciler(), config -> configureRetryAndFilter(config));
    }
    if (reconcilers.projects().isPresent() && isCrdInstalled(client, Names.VERSION, PROJECTS)) {
      // Projects are cluster-scoped, so the namespace settings don't apply.
      register(reconcilers.projects().get(), config -> configureRetryAndFilter(config));
    }
    if (isCrdInstalled(client, Names.CALL_VERSION, CALLS)) {
      register(
          reconcilers.calls(),
          Controllers.<GrpcCall>settings(scope)
              .andThen(config -> config.withOnUpdateFilter(GrpcCallReconciler::isRelevantUpdate)));
      registerCallDependents(client, scope);
    }
    if (InstalledPlugins.isCrdInstalled(client)) {
      reconcilers
          .plugins()
          .ifPresent(plugins -> register(plugins, config -> configureRetryAndFilter(config)));
    }
  }

  private <R extends UpmResource<?, ?>> void register(
      Reconciler<R> reconciler, Consumer<ControllerConfigurationOverrider<R>> settings) {
    var config =
        ControllerConfigurationOverrider.override(
            operator.getConfigurationService().getConfigurationFor(reconciler));
    settings.accept(config);
    operator.register(quiet.around(new UnreadableGuard<>(reconciler, events)), config.build());
  }

  private void registerCallDependents(KubernetesClient client, Scope scope) {
    if (isCrdInstalled(client, Names.BACKUP_VERSION, BACKUPS)) {
      register(reconcilers.backups(), settings(scope));
      reconcilers.calls().setBackupLookup(reconcilers.backups()::backupsIn);
      if (isCrdInstalled(client, Names.BACKUP_VERSION, SCHEDULES)) {
        register(reconcilers.schedules(), settings(scope));
        reconcilers.unitSets().useBackups(reconcilers.schedules().index());
        if (isCrdInstalled(client, Names.BACKUP_VERSION, "backupstores/status")) {
          reconcilers.stores().ifPresent(stores -> registerStores(stores, scope));
        }
        if (ServedKinds.isServed(client, Recovery.class)) {
          reconcilers.recoveries().ifPresent(recoveries -> register(recoveries, settings(scope)));
        }
        if (ServedKinds.isServed(client, Clone.class)) {
          reconcilers.clones().ifPresent(clones -> register(clones, settings(scope)));
        }
        if (ServedKinds.isServed(client, Upgrade.class)) {
          reconcilers.upgrades().ifPresent(upgrades -> register(upgrades, settings(scope)));
        }
      }
    }
    if (isCrdInstalled(client, Names.PROVISION_VERSION, USERS)) {
      register(reconcilers.users(), settings(scope));
      // Databases watch their owners.
      if (isCrdInstalled(client, Names.PROVISION_VERSION, DATABASES)) {
        register(reconcilers.databases(), settings(scope));
      }
    }
  }

  private void registerStores(StoreReconciler stores, Scope scope) {
    register(stores, settings(scope));
    operator.register(
        stores.keyGuard(),
        config -> {
          Controllers.<Secret>settings(scope).accept(config);
          // A Secret has no generation, so the usual filter would hide a new key.
          config.withOnUpdateFilter((_, _) -> true);
        });
  }

  /**
   * Where the controllers run.
   *
   * @param namespace the namespace of the Lease
   * @param instance the name of this replica
   * @param watched the managed namespaces; empty for all
   */
  record Scope(String namespace, String instance, Set<String> watched) {
    /** Creates a scope that covers all namespaces. */
    Scope(String namespace, String instance) {
      this(namespace, instance, Set.of());
    }
  }

  /**
   * One reconciler for each kind. Those of Projects, BackupStores, Recoveries, Upgrades, Clones and
   * Plugins are optional.
   */
  record Reconcilers(
      UnitSetReconciler unitSets,
      UnitReconciler units,
      Optional<ProjectReconciler> projects,
      GrpcCallReconciler calls,
      BackupReconciler backups,
      ScheduleReconciler schedules,
      Optional<StoreReconciler> stores,
      Optional<RecoveryReconciler> recoveries,
      Optional<UpgradeReconciler> upgrades,
      Optional<CloneReconciler> clones,
      DatabaseReconciler databases,
      DatabaseUserReconciler users,
      Optional<PluginReconciler> plugins) {}

  /**
   * Helm doesn't upgrade CRDs, and a missing optional CRD must not keep the runtime from managing
   * databases.
   */
  private static boolean isCrdInstalled(KubernetesClient client, String version, String plural) {
    boolean installed = ServedKinds.isServed(client, version, plural);
    if (!installed) {
      LOG.warn(
          "The CRD for {} is not installed. To use them, install it and restart the" + " runtime.",
          plural);
    }
    return installed;
  }

  /**
   * Fills the caches. {@code Operator.start} is not used, because it would reconcile or run its own
   * leader election.
   */
  void startInformers() {
    forEachController(controller -> controller.start(false));
  }

  synchronized void startReconciling() {
    if (!closing) {
      forEachController(Controller::startEventProcessing);
    }
  }

  private void forEachController(Consumer<Controller<?>> work) {
    operator
        .getConfigurationService()
        .getExecutorServiceManager()
        .boundedExecuteAndWaitForAllToComplete(
            operator.getRegisteredControllers().stream()
                .<Controller<?>>map(one -> (Controller<?>) one),
            controller -> {
              work.accept(controller);
              return null;
            },
            controller -> "controller " + controller.getConfiguration().getName());
  }

  /** Returns why this process should be restarted; empty if it is healthy. */
  Optional<String> livenessFailure() {
    return Optional.ofNullable(informerFailure.getNow(null));
  }

  /** Completes when an informer has stopped. JOSDK can't restart it, so the process must end. */
  CompletionStage<String> informerFailure() {
    return informerFailure;
  }

  @Override
  public synchronized void close() {
    if (closing) {
      return;
    }
    closing = true;
    reconcilers.unitSets().stop();
    reconcilers.units().stop();
    reconcilers.projects().ifPresent(ProjectReconciler::stop);
    reconcilers.calls().stop();
    reconcilers.backups().stop();
    reconcilers.schedules().stop();
    reconcilers.databases().stop();
    reconcilers.users().stop();
    reconcilers.plugins().ifPresent(PluginReconciler::stop);
    forEachController(Controller::stop);
    operator.stop();
  }

  private static <P extends HasMetadata> Consumer<ControllerConfigurationOverrider<P>> settings(
      Scope scope) {
    return config -> {
      if (!scope.watched().isEmpty()) {
        config.settingNamespaces(scope.watched());
      }
      config
          .withItemStore(LeanStore.of(scope.watched()))
          .withInformerListLimit(Informers.PAGE_SIZE);
      configureRetryAndFilter(config);
    };
  }

  private static <P extends HasMetadata> void configureRetryAndFilter(
      ControllerConfigurationOverrider<P> config) {
    config
        .withRetry(
            new GenericRetry()
                .setInitialInterval(500)
                .setIntervalMultiplier(2)
                .setMaxInterval(MAX_RETRY_INTERVAL.toMillis())
                .withoutMaxAttempts())
        .withOnUpdateFilter(UpdateFilters::isMoreThanStatus);
  }

  private void onInformerStopped(@Nullable Throwable cause) {
    if (closing) {
      return;
    }
    LOG.error("An informer stopped permanently, so the runtime must restart", cause);
    informerFailure.complete("an informer stopped: " + cause);
  }
}
