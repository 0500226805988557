package io.upm.runtime.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Backup;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.unitset.ExistingUnitState;
import io.upm.runtime.validation.SetSubject.Surroundings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up the stored state of UnitSets for validation. */
public interface SetLookup {
  /** Returns the existing volumes, data and versions of a set's units. */
  Surroundings existingState(SetRef set);

  /** Returns the set; empty if it doesn't exist or can't be read. */
  default Optional<UnitSet> find(SetRef set) {
    return Optional.empty();
  }

  /** Returns the set's Units; none if they can't be read. */
  default List<Unit> units(SetRef set) {
    return List.of();
  }

  /** Whether PVCs with the set's name exist. */
  default boolean hasVolumes(SetRef set) {
    return false;
  }

  /** Returns the Backups of a namespace; none if they can't be read. */
  default List<Backup> backups(String namespace) {
    return List.of();
  }

  /** Returns the keys of a Secret; none if it doesn't exist or can't be read. */
  default Set<String> secretKeys(String namespace, String name) {
    return Set.of();
  }

  /** Returns the harm that the set's deletion would do elsewhere. */
  default AdmissionValidator.Verdict reviewDeletion(SetRef set, boolean isJoined) {
    return new AdmissionValidator.Verdict(List.of(), List.of());
  }

  /** Returns a lookup that queries the API server on every call. */
  static SetLookup using(KubernetesClient client) {
    return new SetLookup() {
      private static final Logger LOG = LoggerFactory.getLogger(SetLookup.class);

      @Override
      public Surroundings existingState(SetRef set) {
        return ExistingUnitState.read(client, set);
      }

      @Override
      public List<Unit> units(SetRef set) {
        try {
          return client
              .resources(Unit.class)
              .inNamespace(set.namespace())
              .withLabel(Names.LABEL_SET, set.name())
              .list()
              .getItems();
        } catch (KubernetesClientException e) {
          LOG.warn("the units of {} can't be read: {}", set, e.getMessage());
          return List.of();
        }
      }

      @Override
      public boolean hasVolumes(SetRef set) {
        return !client
            .persistentVolumeClaims()
            .inNamespace(set.namespace())
            .withLabel(Names.LABEL_SET, set.name())
            .list()
            .getItems()
            .isEmpty();
      }

      @Override
      public List<Backup> backups(String namespace) {
        try {
          return client.resources(Backup.class).inNamespace(namespace).list().getItems();
        } catch (KubernetesClientException e) {
          LOG.warn("the Backups of {} can't be read: {}", namespace, e.getMessage());
          return List.of();
        }
      }

      @Override
      public Set<String> secretKeys(String namespace, String name) {
        try {
          return new SecretKeys(client)
              .of(namespace, name, Duration.ZERO)
              .map(SecretKeys.Keys::names)
              .orElse(Set.of());
        } catch (KubernetesClientException e) {
          LOG.warn("Secret {}/{} can't be read: {}", namespace, name, e.getMessage());
          return Set.of();
        }
      }

      @Override
      public AdmissionValidator.Verdict reviewDeletion(SetRef set, boolean isJoined) {
        return new DeletionReview(client).review(set, isJoined);
      }

      @Override
      public Optional<UnitSet> find(SetRef set) {
        try {
          return Optional.ofNullable(
              client
                  .resources(UnitSet.class)
                  .inNamespace(set.namespace())
                  .withName(set.name())
                  .get());
        } catch (KubernetesClientException e) {
          LOG.warn("{} can't be read: {}", set, e.getMessage());
          return Optional.empty();
        }
      }
    };
  }
}
