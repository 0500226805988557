package io.upm.cli.backup;

import io.upm.api.BackupStoreSpec;
import io.upm.cli.support.HttpProxy;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Chooses the proxy through which this machine reaches an object store. Has no side effects. */
final class StoreProxy {
  private StoreProxy() {}

  /**
   * The user's HTTPS_PROXY and NO_PROXY come first. The store's proxy applies only to its own
   * endpoint.
   */
  static Optional<HttpProxy> find(
      BackupStoreSpec store, String endpoint, URI bucket, Map<String, String> environment) {
    Function<String, Optional<String>> variables =
        name -> Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    boolean usesOwnProxy =
        endpoint.equals(Objects.requireNonNullElse(store.endpoint(), ""))
            && !HttpProxy.isExempt(bucket, variables);
    return HttpProxy.select(bucket, variables)
        .or(() ->
            Optional.ofNullable(store.proxy())
                .filter(_ -> usesOwnProxy)
                .map(url ->
                    HttpProxy.parse(
                        "the proxy for this command (HTTPS_PROXY, or else the BackupStore's spec.proxy)",
                        url.strip())));
  }
}
