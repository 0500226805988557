package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.client.X509Certificates;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.client.TlsPort;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * The TLS settings in {@code zoo.cfg}. The server watches the certificate files, and reloads them
 * itself, except for those of {@link ServedCertificate}.
 */
final class TlsSettings {

  private static final String CLIENT_AUTH = "ssl.clientAuth";

  private TlsSettings() {}

  /**
   * Writes the certificate files for a start, and returns the lines to append to the rendered
   * {@code zoo.cfg}.
   */
  static String settings(Instance instance, ZooCfg rendered) throws IOException {
    boolean required = rendered.value("serverCnxnFactory").equals(ZookeeperConfig.LOOPBACK_FACTORY);
    LoopbackFactoryClass.uninstall(instance);
    Optional<CertificateFiles> files = LastGoodCertificate.of(instance);
    if (files.isEmpty()) {
      if (required
          || rendered.isOn(ZooCfg.CONNECTS_WITH_TLS)
          || rendered.isOn(ZooCfg.ACCEPTS_BOTH)) {
        throw PluginException.user(
            "spec.parameters.%s needs tls.crt and tls.key in the certificate's Secret"
                .formatted(required ? ZookeeperConfig.REQUIRE_TLS : ZookeeperConfig.QUORUM_TLS));
      }
      return "";
    }
    PemStore.write(instance, files.get())
        .ifPresent(reason -> {
          throw PluginException.retryable(reason, null);
        });
    String defaults = "";
    if (required) {
      LoopbackFactoryClass.install(instance);
    } else {
      defaults += "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n";
    }
    if (rendered.value(CLIENT_AUTH).isEmpty()) {
      defaults += "ssl.clientAuth=none\n";
    }
    Path run = instance.layout().run();
    // Members authenticate with their password, so the certificate doesn't need their host names.
    return defaults
        + """
        secureClientPort=%1$s
        client.certReload=true
        ssl.keyStore.location=%2$s
        ssl.trustStore.location=%3$s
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

  /**
   * Returns empty if the server was last started without a certificate, or demands one from its
   * clients, which the runtime lacks.
   */
  static Optional<TlsPort> tlsPort(Instance instance, X509Certificate served) {
    return startedPort(instance)
        .filter(_ -> !ZooCfg.started(instance).value(CLIENT_AUTH).equalsIgnoreCase("need"))
        .map(port ->
            new TlsPort(
                port,
                X509Certificates.fingerprint(served),
                LoopbackFactoryClass.isInstalled(instance)));
  }

  /** Returns the TLS port's number, or empty if the server was last started without one. */
  static Optional<Integer> startedPort(Instance instance) {
    return Optional.of(ZooCfg.started(instance).value("secureClientPort"))
        .filter(port -> !port.isEmpty())
        .map(Integer::valueOf);
  }
}
