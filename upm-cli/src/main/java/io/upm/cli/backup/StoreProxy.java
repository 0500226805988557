package io.upm.cli.backup;

import io.upm.api.BackupStoreSpec;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Chooses the proxy through which this machine reaches an object store. Has no side effects. */
final class StoreProxy {
  private StoreProxy() {}

  /**
   * The user's HTTPS_PROXY and NO_PROXY come first. The store's proxy applies only to its own
   * endpoint.
   */
  static Optional<InetSocketAddress> find(
      BackupStoreSpec store, String endpoint, URI bucket, Map<String, String> environment) {
    UnaryOperator<String> variable =
        name ->
            environment
                .getOrDefault(name, environment.getOrDefault(name.toLowerCase(Locale.ROOT), ""))
                .strip();
    String host = "." + bucket.getHost();
    if (Stream.of(variable.apply("NO_PROXY").split("[, ]+", -1))
        .anyMatch(
            name -> name.equals("*") || host.endsWith("." + name.replaceFirst("^\\*?\\.", "")))) {
      return Optional.empty();
    }
    return Optional.of(variable.apply("HTTPS_PROXY"))
        .filter(url ->
            !url.isEmpty()
                && "https".equalsIgnoreCase(bucket.getScheme())
                && !host.matches("\\.(localhost|127\\.[\\d.]+)"))
        .or(() ->
            Optional.ofNullable(store.proxy())
                .filter(_ -> endpoint.equals(Objects.requireNonNullElse(store.endpoint(), ""))))
        .map(StoreProxy::address);
  }

  private static InetSocketAddress address(String text) {
    try {
      URI uri = URI.create(text.contains("://") ? text.strip() : "http://" + text);
      return InetSocketAddress.createUnresolved(
          uri.getHost(), uri.getPort() < 0 ? 80 : uri.getPort());
    } catch (IllegalArgumentException e) {
      // The value may contain a password.
      throw new CliException(
          ExitCodes.USAGE, "the proxy must be a URL such as http://proxy.example.com:3128");
    }
  }
}
