package io.upm.plugin.zookeeper.client;

import io.upm.plugin.kit.client.ServerTrust;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Node;
import java.util.List;
import java.util.Optional;

/**
 * How the runtime reaches a server with TLS. The agent reports this over its authenticated
 * connection, so the runtime can verify a certificate of any issuer.
 *
 * @param number the port's number
 * @param fingerprint the SHA-256 digest of the public key in the server's certificate
 * @param required whether the server runs with {@code require_tls}, and so has no other port
 */
public record TlsPort(int number, String fingerprint, boolean required) {
  private static final String REQUIRED_FACT = "tlsOnlyPort";
  private static final String OFFERED_FACT = "tlsPort";

  /** Returns empty if the runtime can't use TLS with the server, or if its agent is unreachable. */
  public static Optional<TlsPort> reportedBy(Node node) {
    Optional<String> required = node.fact(REQUIRED_FACT);
    return required
        .or(() -> node.fact(OFFERED_FACT))
        .map(text -> text.split(" ", 2))
        .map(parts -> new TlsPort(Integer.parseInt(parts[0]), parts[1], required.isPresent()));
  }

  /** Accepts only the key that the server's agent has reported. */
  ServerTrust trust() {
    return ServerTrust.ofKeys(
        List.of(fingerprint),
        "the server's certificate is not the one that its agent has installed");
  }

  /** Adds the fact that {@link #reportedBy} reads. */
  public Health addTo(Health health) {
    return health.withFact(required ? REQUIRED_FACT : OFFERED_FACT, number + " " + fingerprint);
  }
}
