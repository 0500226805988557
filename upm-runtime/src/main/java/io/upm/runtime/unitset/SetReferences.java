package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.Conditions;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.RestoreFromSpec;
import io.upm.api.SecretSpec.CipherSpec;
import io.upm.api.SetBackupSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.runtime.backup.ResolvedBackup;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.RecentResults;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.kube.SharedConfig;
import io.upm.runtime.store.StoreProtection;
import io.upm.runtime.validation.AccountUsers;
import io.upm.runtime.validation.PlacementRules;
import io.upm.runtime.validation.SecretRules;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the Secrets, ConfigMap, BackupStore and nodes that a UnitSet's spec refers to. */
public final class SetReferences {
  private final KubernetesClient client;
  private final SecretKeys secretKeys;
  private final HostLabels hosts;
  private final RecentResults<BackupStoreSpec> stores =
      new RecentResults<>(InstantSource.system(), SecretKeys.LONG_TTL);
  private final List<HasMetadata> planned;

  public SetReferences(KubernetesClient client) {
    this(client, List.of());
  }

  /** For a plan: these Secrets and ConfigMaps count as if they were already applied. */
  public SetReferences(KubernetesClient client, List<HasMetadata> planned) {
    this.planned = List.copyOf(planned);
    this.client = client;
    this.secretKeys = new SecretKeys(client);
    this.hosts = new HostLabels(client);
  }

  /** Returns the defaults that a deleted set of this name has recorded on its first data volume. */
  public Optional<DefaultsStatus> defaultsOfRetainedVolume(UnitSet set, Optional<Engine> engine) {
    String unit = Names.unit(set.getMetadata().getName(), 0);
    return engine
        .map(one -> Names.claim(unit, one.descriptor().dataVolume().name()))
        .map(claim ->
            client
                .persistentVolumeClaims()
                .inNamespace(set.getMetadata().getNamespace())
                .withName(claim)
                .get())
        .flatMap(SetDefaulting::recordedOn);
  }

  /**
   * Reads the current state of the referenced objects. Secrets that UPM generates count as
   * existing, because they are created only for a valid spec.
   */
  public ObservedSet.References read(
      UnitSet set, DefaultsStatus defaults, Optional<Engine> engine) {
    String namespace = set.getMetadata().getNamespace();
    var secrets = new TreeMap<String, Set<String>>();
    Duration maxAge = wasValid(set) ? SecretKeys.LONG_TTL : SecretKeys.SHORT_TTL;
    for (String name : SecretRules.names(set.getSpec())) {
      if (name.equals(defaults.secret())) {
        engine.ifPresent(one ->
            secrets.put(name, Set.copyOf(AccountUsers.all(one.descriptor(), set.getSpec()))));
      } else if (name.equals(defaults.certificateSecret())) {
        secrets.put(
            name, Set.of(Names.KEY_CERTIFICATE, Names.KEY_PRIVATE_KEY, Names.KEY_CA_CERTIFICATE));
      } else {
        keys(namespace, name, maxAge).ifPresent(keys -> secrets.put(name, keys.names()));
      }
    }
    Set<String> encrypted = encrypted(set, maxAge);
    if (!encrypted.isEmpty()) {
      String name = CipherSpec.OF_PROJECT.name();
      keys(namespace, name, maxAge).ifPresent(keys -> secrets.put(name, keys.names()));
    }
    String shared = set.getSpec().sharedConfigName();
    SortedMap<String, Integer> ports = new TreeMap<>();
    boolean missing = false;
    if (shared != null && !shared.isEmpty()) {
      ConfigMap map =
          planned(ConfigMap.class, namespace, shared)
              .orElseGet(() -> client.configMaps().inNamespace(namespace).withName(shared).get());
      missing = map == null;
      if (map != null && map.getData() != null) {
        ports = SharedConfig.ports(map.getData(), set.getSpec().type());
      }
    }
    return new ObservedSet.References(
        secrets,
        ports,
        missing,
        hosts.of(nodes(set)),
        encrypted,
        ResolvedBackup.of(
            set,
            engine,
            name -> store(set, name),
            name -> keys(namespace, name, maxAge).map(SecretKeys.Keys::names)));
  }

  /**
   * Adds the service account of the store that a set backs up to, or is created from. It stays when
   * that store is gone, so that no Pod is replaced.
   */
  public DefaultsStatus withStoreIdentity(UnitSet set, DefaultsStatus defaults, List<Unit> units) {
    return Optional.ofNullable(set.getSpec().backup())
        .map(SetBackupSpec::store)
        .or(() -> units.isEmpty() ? storeOfRestore(set) : Optional.empty())
        .flatMap(name -> store(set, name))
        .map(store -> defaults.withServiceAccountName(store.serviceAccountName()))
        .orElse(defaults);
  }

  private Optional<String> storeOfRestore(UnitSet set) {
    Optional<RestoreFromSpec> restore = Optional.ofNullable(set.getSpec().restoreFrom());
    return restore
        .map(RestoreFromSpec::store)
        .or(() ->
            restore
                .map(RestoreFromSpec::backup)
                .map(name ->
                    client
                        .resources(Backup.class)
                        .inNamespace(set.getMetadata().getNamespace())
                        .withName(name)
                        .get())
                .map(backup -> backup.getSpec().store()));
  }

  private Optional<BackupStoreSpec> store(UnitSet set, String name) {
    String namespace = set.getMetadata().getNamespace();
    Optional<BackupStoreSpec> recent = wasValid(set) ? stores.find(set, name) : Optional.empty();
    if (recent.isPresent()) {
      return recent;
    }
    Optional<BackupStoreSpec> store =
        planned(BackupStore.class, namespace, name)
            .or(() ->
                Optional.ofNullable(
                    client
                        .resources(BackupStore.class)
                        .inNamespace(namespace)
                        .withName(name)
                        .get()))
            .map(found -> StoreProtection.effectiveSpec(client, found));
    store
        .filter(_ -> set.getMetadata().getUid() != null)
        .ifPresent(found -> stores.put(set, name, found));
    return store;
  }

  private Optional<SecretKeys.Keys> keys(String namespace, String name, Duration maxAge) {
    return planned(Secret.class, namespace, name)
        .map(SecretKeys::keysOf)
        .or(() -> secretKeys.of(namespace, name, maxAge));
  }

  private <T extends HasMetadata> Optional<T> planned(
      Class<T> kind, String namespace, String name) {
    return planned.reversed().stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .filter(object -> namespace.equals(object.getMetadata().getNamespace()))
        .filter(object -> name.equals(object.getMetadata().getName()))
        .findFirst();
  }

  private Set<String> encrypted(UnitSet set, Duration maxAge) {
    return Optional.ofNullable(set.getSpec().secret())
        .flatMap(secret -> keys(set.getMetadata().getNamespace(), secret.name(), maxAge))
        .map(SecretKeys.Keys::encrypted)
        .orElse(Set.of());
  }

  private static Collection<String> nodes(UnitSet set) {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    return annotations == null
        ? Set.of()
        : new TreeSet<>(PlacementRules.nodes(annotations.get(Names.ANNOTATION_NODE_MAP)).values());
  }

  private static boolean wasValid(UnitSet set) {
    UnitSetStatus last = set.getStatus();
    return last != null
        && Objects.equals(last.observedGeneration(), set.getMetadata().getGeneration())
        && Conditions.isTrue(last.conditions(), SetConditions.VALID);
  }
}
