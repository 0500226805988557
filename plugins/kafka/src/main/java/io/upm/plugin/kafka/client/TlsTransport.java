package io.upm.plugin.kafka.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.kit.PemStore;
import io.upm.spi.instance.Instance;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Connects to nodes with TLS. A node is trusted if it has one of the known keys, or a certificate
 * for its host name from one of the CAs. The nodes apply the same rule to each other.
 */
public final class TlsTransport extends X509ExtendedTrustManager implements Transport {
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  private final Predicate<String> fingerprints;
  private final List<X509Certificate> authorities;

  private TlsTransport(Predicate<String> fingerprints, List<X509Certificate> authorities) {
    this.fingerprints = fingerprints;
    this.authorities = authorities;
  }

  /** Trusts only the keys that agents have reported. */
  public static TlsTransport trusting(Set<String> fingerprints) {
    return new TlsTransport(Set.copyOf(fingerprints)::contains, List.of());
  }

  /** Trusts the key and the CA that the local server uses. */
  public static TlsTransport of(Instance instance) {
    return new TlsTransport(
        ownFingerprint(instance).map(Set::of).orElse(Set.of())::contains,
        certificates(instance.layout().run().resolve(PemStore.TRUSTED)));
  }

  /** The digest of the local server's public key; empty if it has none. */
  public static Optional<String> ownFingerprint(Instance instance) {
    return certificates(instance.layout().run().resolve(PemStore.KEYS)).stream()
        .findFirst()
        .map(TlsTransport::fingerprint);
  }

  /** A missing or damaged file has no certificates, so nothing is trusted because of it. */
  private static List<X509Certificate> certificates(Path pem) {
    try {
      var found = new ArrayList<X509Certificate>();
      for (MatchResult block : CERTIFICATE.matcher(Files.readString(pem)).results().toList()) {
        found.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(block.group().getBytes(UTF_8))));
      }
      return found;
    } catch (IOException | CertificateException e) {
      return List.of();
    }
  }

  private static String fingerprint(X509Certificate certificate) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(certificate.getPublicKey().getEncoded()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Socket over(Socket connected, String host) throws IOException, GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {this}, null);
    var socket =
        (SSLSocket)
            context.getSocketFactory().createSocket(connected, host, connected.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    if (fingerprints.test(fingerprint(chain[0]))) {
      return;
    }
    if (authorities.isEmpty()) {
      throw new CertificateException("its certificate doesn't belong to this cluster");
    }
    authorityTrust().checkServerTrusted(chain, type, socket);
  }

  private X509ExtendedTrustManager authorityTrust() throws CertificateException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate authority : authorities) {
        store.setCertificateEntry("ca" + store.size(), authority);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (IOException | GeneralSecurityException e) {
      throw new CertificateException(e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw unused();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw unused();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw unused();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw unused();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw unused();
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }

  private static CertificateException unused() {
    return new CertificateException("only the client side of a socket is supported");
  }
}
