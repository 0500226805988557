package io.upm.plugin.kafka.client;

import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.client.ServerTrust;
import io.upm.plugin.kit.client.X509Certificates;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.net.Socket;
import java.util.Collection;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/**
 * The layer between a TCP connection and Kafka's protocol: TLS or none. With TLS, a node is trusted
 * if it has one of the known keys, or a certificate for its host name from one of the CAs. The
 * nodes apply the same rule to each other.
 *
 * @param tls empty for plaintext
 */
public record Transport(Optional<ServerTrust> tls) {
  public static final Transport PLAINTEXT = new Transport(Optional.empty());

  /** Trusts only the keys that agents have reported. */
  public static Transport tlsTrusting(Collection<String> fingerprints) {
    return new Transport(Optional.of(trustKeys(fingerprints)));
  }

  /** Trusts the key and the CAs that the local server uses. */
  public static Transport tlsOf(Instance instance) {
    return new Transport(
        Optional.of(
            trustKeys(ownFingerprint(instance).stream().toList())
                .withCas(
                    X509Certificates.readPemOrNone(
                        instance.layout().run().resolve(PemStore.TRUSTED)))));
  }

  /** The digest of the local server's public key; empty if it has none. */
  public static Optional<String> ownFingerprint(Instance instance) {
    return PemStore.certificate(instance).map(X509Certificates::fingerprint);
  }

  private static ServerTrust trustKeys(Collection<String> fingerprints) {
    return ServerTrust.ofKeys(fingerprints, "its certificate doesn't belong to this cluster");
  }

  /** Returns the socket to send requests on. Closing the given one ends both. */
  Socket over(Socket connected, String host) throws IOException {
    if (tls.isEmpty()) {
      return connected;
    }
    SSLSocket socket = tls.get().startTls(connected, host);
    socket.startHandshake();
    return socket;
  }
}
