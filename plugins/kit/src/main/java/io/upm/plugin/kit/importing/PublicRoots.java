package io.upm.plugin.kit.importing;

import io.upm.spi.PluginException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.TreeSet;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The CAs that the agent's Java runtime trusts. An engine's image may have none of its own. */
final class PublicRoots {
  private PublicRoots() {}

  /** Returns the certificates in PEM, always in the same order. */
  static String pem() {
    Base64.Encoder encoder = Base64.getMimeEncoder(64, new byte[] {'\n'});
    var blocks = new TreeSet<String>();
    try {
      var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
      for (TrustManager manager : factory.getTrustManagers()) {
        if (manager instanceof X509TrustManager trust) {
          for (X509Certificate root : trust.getAcceptedIssuers()) {
            blocks.add(
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                    .formatted(encoder.encodeToString(root.getEncoded())));
          }
        }
      }
    } catch (GeneralSecurityException e) {
      throw PluginException.user(
          "The agent can't read the public CAs. Pass the source's CA with --ca-file.", e);
    }
    return String.join("", blocks);
  }
}
