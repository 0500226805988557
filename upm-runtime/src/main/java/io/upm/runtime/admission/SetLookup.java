package io.upm.runtime.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.unitset.ExistingUnitState;
import io.upm.runtime.validation.SetSubject.Surroundings;
import java.util.Optional;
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

  /** Returns a lookup that queries the API server on every call. */
  static SetLookup using(KubernetesClient client) {
    return new SetLookup() {
      private static final Logger LOG = LoggerFactory.getLogger(SetLookup.class);

      @Override
      public Surroundings existingState(SetRef set) {
        return ExistingUnitState.read(client, set);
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
