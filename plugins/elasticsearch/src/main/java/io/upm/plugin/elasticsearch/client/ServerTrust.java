package io.upm.plugin.elasticsearch.client;

import io.upm.spi.PluginException;
import io.upm.spi.engine.SetGroup;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts the certificates that a node's agent has installed, and those that the cluster's CA issued
 * to nodes. Host names are not verified, because a user's certificate need not contain the Pod's
 * name.
 */
public record ServerTrust(Optional<X509Certificate> ca, List<String> fingerprints)
    implements X509TrustManager {
  /** A node that has TLS turned off for HTTP reports this value instead of fingerprints. */
  public static final String PLAIN_HTTP = "none";

  public static X509Certificate parseCertificate(byte[] encoded) {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(encoded));
    } catch (CertificateException e) {
      throw PluginException.retryable("A certificate can't be read: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the digest of the public key. The handshake proves that the server has the matching
   * private key.
   */
  public static String fingerprint(X509Certificate certificate) {
    return HexFormat.of().formatHex(Sha256.of(certificate.getPublicKey().getEncoded()));
  }

  /** Returns the socket factory to connect with, or empty for plain HTTP. */
  public Optional<SSLSocketFactory> socketFactory(javax.net.ssl.KeyManager... keys) {
    if (fingerprints.contains(PLAIN_HTTP)) {
      return Optional.empty();
    }
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, new TrustManager[] {this}, null);
      return Optional.of(context.getSocketFactory());
    } catch (GeneralSecurityException e) {
      throw PluginException.internal("TLS can't be set up.", e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (!fingerprints.contains(fingerprint(chain[0])) && !isNodeCertificate(chain[0])) {
      throw new CertificateException("its certificate doesn't belong to this cluster");
    }
  }

  private boolean isNodeCertificate(X509Certificate certificate) {
    if (ca.isEmpty()) {
      return false;
    }
    try {
      certificate.verify(ca.get().getPublicKey());
      certificate.checkValidity();
      return certificate.getSubjectX500Principal().getName().equals("CN=" + SetGroup.MEMBER_NAME);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("this side is no server");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
