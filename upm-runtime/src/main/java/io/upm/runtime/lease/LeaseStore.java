package io.upm.runtime.lease;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import org.jspecify.annotations.Nullable;

/** The requests that an election sends to the API server. They block, and can be interrupted. */
interface LeaseStore {
  /** Returns null if there is no Lease. */
  @Nullable Lease read();

  /**
   * Creates a Lease that has no resource version, and otherwise replaces exactly that version.
   *
   * @throws io.fabric8.kubernetes.client.KubernetesClientException with code 409 if another write
   *     came first
   */
  Lease write(Lease lease);
}
