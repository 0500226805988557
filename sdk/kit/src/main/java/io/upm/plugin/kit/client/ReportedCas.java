package io.upm.plugin.kit.client;

import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;

/**
 * The CAs with which UPM verifies a server. Only the signature is checked: each set has its own CA,
 * and an expired certificate must not block a failover.
 *
 * @param certificates the CAs, which may have the same subject
 */
public record ReportedCas(List<X509Certificate> certificates) implements X509TrustManager {
  /** For a connection that is not verified. */
  public static final ReportedCas NONE = new ReportedCas(List.of());

  /** The message for a refused certificate. */
  public static final String REFUSED =
      "the server's certificate was not issued by the CA of its UnitSet";

  public ReportedCas {
    certificates = List.copyOf(certificates);
  }

  /**
   * Returns the CAs that the node's agent reports, and those that the runtime last knew. That is
   * {@link #NONE} only if its set doesn't request verification.
   */
  public static ReportedCas of(Node node) {
    return ofAll(List.of(node));
  }

  /** Returns the CAs of all these nodes, in a stable order. */
  public static ReportedCas ofAll(List<Node> nodes) {
    var all = new TreeSet<String>();
    nodes.forEach(node -> all.addAll(ofNode(node)));
    return all.isEmpty() ? NONE : decode(String.join(",", all));
  }

  /** Reads the result of {@link #encode}. */
  public static ReportedCas decode(String text) {
    var cas = new ArrayList<X509Certificate>();
    try {
      for (String one : text.split(",", -1)) {
        cas.add(X509Certificates.parse(Base64.getDecoder().decode(one)));
      }
    } catch (CertificateException e) {
      throw new IllegalArgumentException("A reported CA can't be read.", e);
    }
    return new ReportedCas(cas);
  }

  /** Returns the CAs as DER in base64, separated by commas. */
  public String encode() {
    var encoded = new ArrayList<String>();
    try {
      for (X509Certificate ca : certificates) {
        encoded.add(Base64.getEncoder().encodeToString(ca.getEncoded()));
      }
    } catch (CertificateException e) {
      throw new IllegalStateException("A CA can't be encoded.", e);
    }
    return String.join(",", encoded);
  }

  /** Whether the server has to be verified. */
  public boolean isPresent() {
    return !certificates.isEmpty();
  }

  /** Returns the CA that signed a certificate. */
  public Optional<X509Certificate> findIssuer(X509Certificate certificate) {
    return certificates.stream().filter(ca -> hasSigned(ca, certificate)).findFirst();
  }

  private static boolean hasSigned(X509Certificate ca, X509Certificate certificate) {
    try {
      certificate.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Verifies the server after a handshake. Call it before sending anything. */
  public void verify(SSLSocket socket) throws SSLException {
    if (findIssuer((X509Certificate) socket.getSession().getPeerCertificates()[0]).isEmpty()) {
      throw new SSLException(REFUSED, new ForeignCertificateException());
    }
  }

  /** Whether a connection failed because the server's certificate was refused. */
  public static boolean isRefusal(Throwable failure) {
    return NetworkFailure.causes(failure).anyMatch(ForeignCertificateException.class::isInstance);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (findIssuer(chain[0]).isEmpty()) {
      throw new ForeignCertificateException();
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("this side is not a server");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }

  static final class ForeignCertificateException extends CertificateException {
    private static final long serialVersionUID = 1L;

    ForeignCertificateException() {
      super(REFUSED);
    }
  }

  /** Returns a node's reported and last known CAs, each as DER in base64. */
  public static Set<String> ofNode(Node node) {
    return Stream.of(node.fact(NodeTls.CAS_FACT), node.tls().map(NodeTls::cas))
        .flatMap(Optional::stream)
        .flatMap(cas -> Stream.of(cas.split(",", -1)))
        .filter(ca -> !ca.isEmpty())
        .collect(Collectors.toSet());
  }
}
