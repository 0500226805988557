package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;

/** Checks which of UPM's kinds the API server serves, because Helm doesn't upgrade CRDs. */
public final class ServedKinds {
  private ServedKinds() {}

  /**
   * Whether the API server serves a kind.
   *
   * @param version the API version in UPM's group
   * @param plural the kind's plural name
   */
  public static boolean isServed(KubernetesClient client, String version, String plural) {
    APIResourceList kinds = client.getApiResources(Names.GROUP + "/" + version);
    return kinds != null
        && kinds.getResources().stream().anyMatch(kind -> plural.equals(kind.getName()));
  }
}
