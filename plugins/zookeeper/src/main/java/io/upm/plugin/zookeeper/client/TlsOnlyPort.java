package io.upm.plugin.zookeeper.client;

import io.upm.spi.topology.Node;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.util.HexFormat;
import java.util.Optional;

/**
 * How the runtime reaches a server that runs with {@code require_tls}. The agent reports this over
 * its authenticated connection, so the runtime can verify a certificate of any issuer.
 *
 * @param number the port's number
 * @param fingerprint the SHA-256 digest of the public key in the server's certificate
 */
public record TlsOnlyPort(int number, String fingerprint) {
  /** The name of the agent's fact. */
  public static final String FACT = "tlsOnlyPort";

  /** Returns empty if the server has an open plaintext port, or if its agent is unreachable. */
  public static Optional<TlsOnlyPort> reportedBy(Node node) {
    return node.fact(FACT)
        .map(text -> text.split(" ", 2))
        .map(parts -> new TlsOnlyPort(Integer.parseInt(parts[0]), parts[1]));
  }

  public static String fingerprintOf(Certificate certificate) {
    try {
      byte[] key = certificate.getPublicKey().getEncoded();
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java runtime has SHA-256.", e);
    }
  }

  /** Returns the value of the fact. */
  public String text() {
    return number + " " + fingerprint;
  }
}
