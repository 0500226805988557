package io.upm.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Creates TLS contexts that trust a private CA. */
public final class TrustedCertificates {
  private TrustedCertificates() {}

  /** Returns a context that trusts only these certificates, or nothing if the text is not PEM. */
  public static Optional<SSLContext> only(String pem) {
    try {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate ca :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))) {
        trusted.setCertificateEntry("ca-" + trusted.size(), ca);
      }
      var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers.getTrustManagers(), null);
      return trusted.size() == 0 ? Optional.empty() : Optional.of(context);
    } catch (GeneralSecurityException | IOException e) {
      return Optional.empty();
    }
  }
}
