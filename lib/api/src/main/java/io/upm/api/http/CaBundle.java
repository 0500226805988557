package io.upm.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates TLS contexts that trust private CAs. */
public final class CaBundle {
  private CaBundle() {}

  /** Returns a context that trusts only these certificates, or nothing if the text is not PEM. */
  public static Optional<SSLContext> trustOnly(String pem) {
    try {
      Collection<? extends Certificate> cas =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)));
      return cas.isEmpty() ? Optional.empty() : Optional.of(contextOf(cas));
    } catch (CertificateException e) {
      return Optional.empty();
    }
  }

  /** Returns a context that trusts these certificates and Java's CAs. */
  public static SSLContext trustAlso(Collection<? extends Certificate> cas) {
    var all = new ArrayList<Certificate>(cas);
    for (TrustManager manager : trustManagers(/* anchors= */ null)) {
      if (manager instanceof X509TrustManager ofJava) {
        all.addAll(List.of(ofJava.getAcceptedIssuers()));
      }
    }
    return contextOf(all);
  }

  private static SSLContext contextOf(Collection<? extends Certificate> cas) {
    try {
      KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
      anchors.load(null, null);
      for (Certificate ca : cas) {
        anchors.setCertificateEntry("ca-" + anchors.size(), ca);
      }
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trustManagers(anchors), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("every JVM supports TLS", e);
    }
  }

  private static TrustManager[] trustManagers(@Nullable KeyStore anchors) {
    try {
      var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(anchors);
      return factory.getTrustManagers();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Java's trust store can't be read", e);
    }
  }
}
