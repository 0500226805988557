package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The TLS settings in {@code zoo.cfg}. The server watches the certificate files, and reloads them
 * itself.
 */
final class TlsSettings {

  private TlsSettings() {}

  /**
   * Writes the certificate files for a start, and returns the lines to append to the rendered
   * {@code zoo.cfg}.
   */
  static String settings(Instance instance, String rendered) {
    Optional<CertificateFiles> files = LastGoodCertificate.of(instance);
    if (files.isEmpty()) {
      if (rendered.contains("sslQuorum=true") || rendered.contains("portUnification=true")) {
        throw PluginException.user(
            "spec.parameters.quorum_tls needs tls.crt and tls.key in the certificate's Secret");
      }
      return "";
    }
    PemStore.write(instance, files.get())
        .ifPresent(reason -> {
          throw PluginException.retryable(reason, null);
        });
    Path run = instance.layout().run();
    // Members authenticate with their password, so the certificate doesn't need their host names.
    return """
    secureClientPort=%1$s
    serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
    client.certReload=true
    ssl.keyStore.location=%2$s
    ssl.trustStore.location=%3$s
    ssl.clientAuth=none
    sslQuorumReloadCertFiles=true
    ssl.quorum.keyStore.location=%2$s
    ssl.quorum.trustStore.location=%3$s
    ssl.quorum.clientAuth=none
    ssl.quorum.hostnameVerification=false
    """
        .formatted(
            ZookeeperEngine.port(instance, ZookeeperEngine.CLIENT_TLS),
            run.resolve(PemStore.KEYS),
            run.resolve(PemStore.TRUSTED));
  }
}
