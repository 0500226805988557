package io.upm.spi.topology;

import java.util.Objects;

/**
 * How a node's server has to be verified. The runtime knows this even while the node's agent is
 * unreachable, so a missing report is no reason to connect without verification.
 *
 * @param secret the name of the Secret with its certificate, which the units of a set share
 * @param cas the CAs of that Secret as last known: DER in base64, separated by commas
 * @param directory the path of that Secret in the node's container
 * @param required whether UPM must use TLS, because its Unit has the parameter {@code require_tls}
 *     or {@code peer_tls} turned on
 */
public record NodeTls(String secret, String cas, String directory, boolean required) {
  /** The key of a certificate's Secret that requests verification. */
  public static final String VERIFY_PEERS = "verify-peers";

  /** The health fact with the CAs that a unit trusts, in the form of {@link #cas}. */
  public static final String CAS_FACT = "tls.cas";

  /** The health fact that is present while the server has a certificate from one of these CAs. */
  public static final String ISSUER_FACT = "tls.issuer";

  public NodeTls {
    Objects.requireNonNull(secret, "secret");
    Objects.requireNonNull(cas, "cas");
    Objects.requireNonNull(directory, "directory");
  }
}
