package io.upm.hub;

import io.upm.link.GatewayResponse;
import io.upm.link.gateway.ApiServerClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;

/** Keeps a hub from starting on an empty MySQL while its data may still be on a SQLite volume. */
final class UnmigratedVolume {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private UnmigratedVolume() {}

  /** Returns why the hub must not start with an empty store, if there is a reason. */
  static Optional<String> reasonToWait(HubSettings settings) {
    return settings.sqliteClaim().flatMap(claim -> check(settings, claim));
  }

  private static Optional<String> check(HubSettings settings, String claim) {
    String path =
        "/api/v1/namespaces/%s/persistentvolumeclaims/%s".formatted(settings.namespace(), claim);
    try (var server = new ApiServerClient(ApiServerClient.configuration(settings.kubeconfig()));
        GatewayResponse response = server.get(path, TIMEOUT)) {
      if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      if (!response.succeeded()) {
        throw new IOException("the API server answered with status " + response.status());
      }
      return Optional.of(
          ("The store is empty, and the hub's data are still on the PVC %1$s. To move them, run"
                  + " \"upm hub migrate\". To discard them, run \"kubectl -n %2$s delete pvc"
                  + " %1$s\" and delete the Pod that uses it.")
              .formatted(claim, settings.namespace()));
    } catch (IOException e) {
      return Optional.of(
          "The store is empty, and the hub can't check whether the PVC %s has its data: %s."
              .formatted(claim, e.getMessage()));
    }
  }
}
