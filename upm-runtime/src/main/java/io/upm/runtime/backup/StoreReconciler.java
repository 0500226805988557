package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.upm.agent.protocol.v1.ProbeStoreRequest;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.BackupStoreStatus;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.ReconcileTrigger;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.store.EncryptionKeyGuard;
import io.upm.runtime.store.StoreProtection;
import io.upm.runtime.unit.UnitIndex;
import io.upm.spi.PluginException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports whether a BackupStore can be written, read and cleaned up, and its bucket's rules. An
 * agent tests that, because only a database's Pod has the identity and the network that backups
 * use. The test runs in the background, so an unreachable object store delays no other
 * reconciliation. {@link StoreProtection} has the conditions that need no test.
 */
@ControllerConfiguration(name = "backupstore", fieldManager = "upm-backupstore")
public final class StoreReconciler implements Reconciler<BackupStore> {
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final ReconcilerEnvironment environment;
  private final Agents agents;
  private final UnitIndex units;
  private final ScheduleReconciler schedules;
  private final BackupReconciler backups;
  private final ReconcileTrigger<BackupStore> trigger =
      new ReconcileTrigger<>("backupstore-nudges");
  private volatile @Nullable IndexerResourceCache<BackupStore> stores;
  private final StatusWriter<BackupStoreStatus, BackupStore> statuses;

  /** The running tests, by the store's UID and generation. */
  private final BackgroundProbes<List<DesiredCondition>> probes =
      new BackgroundProbes<>(CHECK_INTERVAL);

  public StoreReconciler(
      ReconcilerEnvironment environment,
      Agents agents,
      UnitIndex units,
      ScheduleReconciler schedules,
      BackupReconciler backups) {
    this.environment = environment;
    this.agents = agents;
    this.units = units;
    this.schedules = schedules;
    this.backups = backups;
    this.statuses =
        new StatusWriter<>(
            environment.events(),
            environment.clock(),
            BackupStore::new,
            BackupStoreStatus::conditions,
            Set.of(
                BackupStoreStatus.WRITABLE,
                BackupStoreStatus.READABLE,
                BackupStoreStatus.DELETABLE),
            _ -> true);
  }

  /** Returns the controller of the stores' Secrets, which updates their condition KeySaved. */
  public EncryptionKeyGuard keyGuard() {
    return new EncryptionKeyGuard(
        environment.client(),
        secret ->
            cachedStores()
                .filter(store ->
                    store.getMetadata().getNamespace().equals(secret.getMetadata().getNamespace()))
                .filter(store ->
                    store
                        .getSpec()
                        .secretName()
                        .equals(Optional.of(secret.getMetadata().getName())))
                .forEach(trigger::requestReconcile));
  }

  /** Returns the stores whose spec doesn't state whether to encrypt or to authenticate. */
  public List<BackupStore> withOpenChoices() {
    return cachedStores()
        .filter(store -> store.getStatus() != null && !store.getStatus().openChoices().isEmpty())
        .toList();
  }

  private Stream<BackupStore> cachedStores() {
    IndexerResourceCache<BackupStore> cache = stores;
    return cache == null ? Stream.empty() : cache.list(store -> store.getSpec() != null);
  }

  @Override
  public List<EventSource<?, BackupStore>> prepareEventSources(
      EventSourceContext<BackupStore> context) {
    stores = context.getPrimaryCache();
    return List.of(trigger.source());
  }

  @Override
  public UpdateControl<BackupStore> reconcile(BackupStore store, Context<BackupStore> context) {
    Long generation = store.getMetadata().getGeneration();
    List<Condition> previous =
        store.getStatus() == null ? List.of() : store.getStatus().conditions();
    Instant now = environment.clock().instant();
    List<DesiredCondition> protection =
        StoreProtection.conditions(
            StoreProtection.effectiveSpec(environment.client(), store), guardKeys(store));
    Optional<List<DesiredCondition>> probed =
        probes.poll(store.getMetadata().getUid() + "/" + generation, () -> probe(store));
    List<DesiredCondition> found = probed.orElse(List.of());
    // The protection is reported at once. The bucket's conditions stay until a test has ended.
    var conditions =
        new ArrayList<>(
            found.isEmpty()
                ? previous.stream()
                    .filter(one -> StoreConditions.TYPES.contains(one.getType()))
                    .toList()
                : Conditions.merge(previous, found, generation, now));
    conditions.addAll(Conditions.merge(previous, protection, generation, now));
    Duration recheck =
        found.isEmpty() || StoreConditions.needsRetry(found) ? RETRY_INTERVAL : CHECK_INTERVAL;
    return statuses.write(
        store,
        new BackupStoreStatus(conditions),
        Optional.of(probed.isEmpty() ? POLL_INTERVAL : recheck));
  }

  /** Has the store's Secret guarded, and returns it if backups need its encryption keys. */
  private Optional<Secret> guardKeys(BackupStore store) {
    KubernetesClient client = environment.client();
    String namespace = store.getMetadata().getNamespace();
    Optional<Secret> secret =
        store
            .getSpec()
            .secretName()
            .filter(name -> !name.isEmpty())
            .map(name -> client.secrets().inNamespace(namespace).withName(name).get());
    if (secret.isEmpty() || !store.getSpec().encrypts()) {
      return secret.filter(EncryptionKeyGuard::isUsed);
    }
    if (backups
        .backupsIn(namespace)
        .anyMatch(backup -> StoreProtection.isStoredIn(backup, store))) {
      EncryptionKeyGuard.markUsed(client, secret.get());
    } else {
      EncryptionKeyGuard.watch(client, secret.get());
    }
    return secret;
  }

  /**
   * Returns nothing while a running unit's agent isn't connected, as after a restart of the
   * runtime.
   */
  private List<DesiredCondition> probe(BackupStore store) {
    String namespace = store.getMetadata().getNamespace();
    if (store.getSpec().asOf() != null) {
      return StoreConditions.allUnknown(
          "ReadOnly",
          store
              .getSpec()
              .asOfWarning(environment.clock().instant())
              .orElse("A store with asOf is only read by restores, and is not checked."));
    }
    List<String> sets =
        schedules.using(store).stream()
            .flatMap(one -> Stream.ofNullable(one.getSpec().backup().unitSet()))
            .toList();
    List<Unit> users =
        units
            .in(namespace)
            .filter(unit ->
                UnitLabels.set(unit).filter(sets::contains).isPresent()
                    && !unit.getSpec().hibernates())
            .sorted(Comparator.comparing(unit -> unit.getMetadata().getName()))
            .toList();
    if (users.isEmpty()) {
      return StoreConditions.allUnknown(
          StoreConditions.NOT_IN_USE,
          "The store is checked once a running set has it in spec.backup.");
    }
    for (Unit unit : users) {
      var key = new UnitKey(namespace, unit.getMetadata().getName());
      if (agents.view(key).filter(AgentView::connected).isPresent()) {
        return probe(store, key, UnitLabels.set(unit).orElseThrow());
      }
    }
    return List.of();
  }

  private List<DesiredCondition> probe(BackupStore store, UnitKey unit, String set) {
    try {
      return new StoreConditions(unit.name(), agents.probeStore(unit, request(store, set)))
          .of(schedules.using(store));
    } catch (PluginException e) {
      return StoreConditions.allUnknown(
          StoreConditions.NOT_CHECKED,
          "Unit %s can't check the store: %s".formatted(unit.name(), e.getMessage()));
    }
  }

  /** The object is in the set's own folder, because its keys may allow no other. */
  private ProbeStoreRequest request(BackupStore store, String set) {
    BackupStoreSpec spec = store.getSpec();
    String namespace = store.getMetadata().getNamespace();
    var request =
        ProbeStoreRequest.newBuilder()
            .setEndpoint(spec.actionParameters().getOrDefault("endpoint", ""))
            .setRegion(spec.actionParameters().getOrDefault("region", "us-east-1"))
            .setBucket(spec.bucket())
            .setKey(
                "%s%s/%s/access-check-%s"
                    .formatted(spec.keyPrefix(), namespace, set, store.getMetadata().getName()))
            .setOptions(spec.agentOptions().orElse(""));
    spec.secretName()
        .ifPresent(name ->
            Optional.ofNullable(
                    environment.client().secrets().inNamespace(namespace).withName(name).get())
                .orElseThrow(() -> PluginException.user("create its Secret " + name))
                .getData()
                .forEach((key, value) ->
                    request.putSecrets(
                        key,
                        new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8))));
    return request.build();
  }
}
