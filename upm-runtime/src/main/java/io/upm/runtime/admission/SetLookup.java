package io.upm.runtime.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.unitset.UnitHoldings;
import io.upm.runtime.validation.SetSubject.Surroundings;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What is stored of UnitSets, as far as other objects are judged by it. */
public interface SetLookup {
  /** What the units of a set have already. */
  Surroundings holdings(SetRef set);

  /** The set itself; empty when it isn't there, or can't be read. */
  default Optional<UnitSet> find(SetRef set) {
    return Optional.empty();
  }

  /** Asks the API server each time. */
  static SetLookup in(KubernetesClient client) {
    return new SetLookup() {
      private static final Logger LOG = LoggerFactory.getLogger(SetLookup.class);

      @Override
      public Surroundings holdings(SetRef set) {
        return UnitHoldings.read(client, set);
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
