package io.upm.operations.bucket;

import io.upm.api.BackupStoreSpec;
import io.upm.api.http.HttpProxy;
import io.upm.api.http.ProxyRules;
import io.upm.operations.ViewException;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Chooses the proxy through which this machine reaches an object store. Has no side effects. */
final class StoreProxy {
  private StoreProxy() {}

  /**
   * The user's HTTPS_PROXY and NO_PROXY come first. The store's proxy applies only to its own
   * endpoint.
   */
  static Optional<HttpProxy> find(
      BackupStoreSpec store, String endpoint, URI bucket, Map<String, String> environment) {
    var rules = ProxyRules.from(environment);
    boolean usesOwnProxy =
        endpoint.equals(Objects.requireNonNullElse(store.endpoint(), ""))
            && !rules.isExempt(bucket);
    try {
      return Optional.of(bucket)
          .filter(url -> "https".equalsIgnoreCase(url.getScheme()))
          .flatMap(rules::proxyFor)
          .or(() ->
              Optional.ofNullable(store.proxy())
                  .filter(_ -> usesOwnProxy)
                  .map(url ->
                      HttpProxy.parse(
                          "the proxy for this command (HTTPS_PROXY, or else the BackupStore's spec.proxy)",
                          url.strip())));
    } catch (IllegalArgumentException e) {
      throw new ViewException(ViewException.Kind.INVALID, String.valueOf(e.getMessage()));
    }
  }
}
