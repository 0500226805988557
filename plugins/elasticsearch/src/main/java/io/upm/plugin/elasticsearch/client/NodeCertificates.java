package io.upm.plugin.elasticsearch.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.client.ServerTrust;
import io.upm.plugin.kit.client.X509Certificates;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies certificates into the server's configuration directory, where the server reloads them by
 * itself. It also records their fingerprints, by which UPM's connections identify the server.
 */
public record NodeCertificates(NodeFiles files) {
  /** A node that has TLS turned off for HTTP reports this value instead of fingerprints. */
  public static final String PLAIN_HTTP = "none";

  private static final String FINGERPRINTS = "http-fingerprints";

  /**
   * Previous fingerprints are kept too, because the server may not have loaded the latest
   * certificate yet.
   */
  private static final int KEPT_FINGERPRINTS = 3;

  /**
   * Installs the certificates. The HTTP layer gets the user's certificate if there is a usable one.
   * The transport layer always gets the one from the cluster's CA.
   */
  public void install() {
    String chain = files.clusterSecret("tls.crt");
    String key = files.clusterSecret("tls.key");
    // The kubelet may have replaced the Secret between the two reads.
    if (chain.isEmpty() || !chain.equals(files.clusterSecret("tls.crt"))) {
      return;
    }
    FlatFile.writeText(files.config("tls/ca.crt"), files.clusterSecret("ca.crt"));
    write("transport", chain, key);
    Instance instance = files.instance();
    LastGoodCertificate.of(instance).ifPresent(own -> PemStore.write(instance, own));
    String[] own =
        FlatFile.readText(files.run(PemStore.KEYS)).split("(?<=-----END PRIVATE KEY-----\n)", 2);
    recordFingerprint(own.length == 2 ? own[1] : chain);
    write("http", own.length == 2 ? own[1] : chain, own.length == 2 ? own[0] : key);
  }

  /** Returns the fingerprints of the HTTP certificates that the server may present. */
  public List<String> fingerprints() {
    return FlatFile.readText(files.run(FINGERPRINTS)).lines().toList();
  }

  /**
   * Trusts the certificates that a node's agent has installed. Host names are not verified, because
   * a user's certificate need not contain the Pod's name.
   *
   * @return empty for plain HTTP
   */
  public static Optional<ServerTrust> trust(List<String> fingerprints) {
    return fingerprints.contains(PLAIN_HTTP)
        ? Optional.empty()
        : Optional.of(
            ServerTrust.ofKeys(fingerprints, "its certificate doesn't belong to this cluster"));
  }

  static X509Certificate parse(byte[] encoded) {
    try {
      return X509Certificates.parse(encoded);
    } catch (CertificateException e) {
      throw PluginException.retryable("A certificate can't be read: " + e.getMessage(), e);
    }
  }

  public Instant expiry(String layer) {
    return parse(FlatFile.readText(files.config("tls/" + layer + ".crt")).getBytes(UTF_8))
        .getNotAfter()
        .toInstant();
  }

  private void recordFingerprint(String chain) {
    String latest = X509Certificates.fingerprint(parse(chain.getBytes(UTF_8)));
    FlatFile.writeText(
        files.run(FINGERPRINTS),
        Stream.concat(Stream.of(latest), fingerprints().stream())
            .distinct()
            .limit(KEPT_FINGERPRINTS)
            .collect(Collectors.joining("\n")));
  }

  private void write(String layer, String chain, String key) {
    FlatFile.writeText(files.config("tls/" + layer + ".key"), key);
    FlatFile.writeText(files.config("tls/" + layer + ".crt"), chain);
  }
}
