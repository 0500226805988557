package io.upm.plugin.kit.client;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Decides which certificate a server may present, and starts TLS as a client. A certificate is
 * trusted if it is known, such as by its fingerprint, or if one of the CAs has issued it for the
 * server's host name. Connections of one instance resume each other's TLS sessions.
 */
public final class ServerTrust {
  /** Encrypts, but doesn't verify the server. */
  public static final ServerTrust ANY = matching(_ -> true, "");

  private final Predicate<X509Certificate> isKnown;
  private final List<X509Certificate> cas;
  private final String refusal;
  private @Nullable SSLContext sharedContext;

  private ServerTrust(
      Predicate<X509Certificate> isKnown, List<X509Certificate> cas, String refusal) {
    this.isKnown = isKnown;
    this.cas = List.copyOf(cas);
    this.refusal = refusal;
  }

  /**
   * Trusts these keys, whatever the issuer, names and dates of their certificates.
   *
   * @param fingerprints see {@link X509Certificates#fingerprint}
   * @param refusal the message for any other certificate
   */
  public static ServerTrust ofKeys(Collection<String> fingerprints, String refusal) {
    Set<String> known = Set.copyOf(fingerprints);
    return matching(one -> known.contains(X509Certificates.fingerprint(one)), refusal);
  }

  /** Trusts a valid chain from one of these CAs, if it is for the server's host name. */
  public static ServerTrust ofCas(List<X509Certificate> cas) {
    return new ServerTrust(_ -> false, cas, "there is no CA to verify the server with");
  }

  /**
   * Trusts a server whose own certificate passes a test.
   *
   * @param refusal the message for any other certificate
   */
  public static ServerTrust matching(Predicate<X509Certificate> test, String refusal) {
    return new ServerTrust(test, List.of(), refusal);
  }

  /** Also trusts what {@link #matching} does. */
  public ServerTrust orMatching(Predicate<X509Certificate> test) {
    return new ServerTrust(isKnown.or(test), cas, refusal);
  }

  /** Trusts the known certificates, and what {@link #ofCas} does. */
  public ServerTrust withCas(List<X509Certificate> trusted) {
    return new ServerTrust(isKnown, trusted, refusal);
  }

  /**
   * Wraps a connection. The handshake takes place before the first byte is sent. Closing either
   * socket ends both.
   */
  public SSLSocket startTls(Socket connected, String host) throws IOException {
    SSLSocketFactory sockets = sharedContext().getSocketFactory();
    var socket =
        (SSLSocket)
            sockets.createSocket(connected, host, connected.getPort(), /* autoClose= */ true);
    socket.setSSLParameters(withHostCheck(socket.getSSLParameters()));
    return socket;
  }

  /** For a client that uses non-blocking I/O. */
  public SSLEngine createEngine(String host, int port) {
    SSLEngine engine = sharedContext().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    engine.setSSLParameters(withHostCheck(engine.getSSLParameters()));
    return engine;
  }

  /**
   * For a client that opens its own sockets.
   *
   * @param clientKeys the client's certificate, if it has one
   * @throws IllegalStateException with CAs, because such a client may not verify the host name
   */
  public SSLSocketFactory socketFactory(KeyManager... clientKeys) {
    if (!cas.isEmpty()) {
      throw new IllegalStateException("With CAs, use startTls, which verifies the host name.");
    }
    return createContext(clientKeys).getSocketFactory();
  }

  private SSLParameters withHostCheck(SSLParameters parameters) {
    if (!cas.isEmpty()) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    return parameters;
  }

  private synchronized SSLContext sharedContext() {
    if (sharedContext == null) {
      sharedContext = createContext();
    }
    return sharedContext;
  }

  private SSLContext createContext(KeyManager... clientKeys) {
    try {
      TrustManager manager = cas.isEmpty() ? new KnownOnly() : new KnownOrIssued(pkixTrust());
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(clientKeys, new TrustManager[] {manager}, null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("This Java runtime doesn't support TLS.", e);
    }
  }

  private X509ExtendedTrustManager pkixTrust() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (X509Certificate ca : cas) {
      store.setCertificateEntry("ca" + store.size(), ca);
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  private static CertificateException notAServer() {
    return new CertificateException("this side is not a server");
  }

  /** For this interface, JSSE adds its own check for weak algorithms and short keys. */
  private final class KnownOnly implements X509TrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      if (!isKnown.test(chain[0])) {
        throw new CertificateException(refusal);
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw notAServer();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  /** Only this class can verify the host name of some certificates, and not of the known ones. */
  private final class KnownOrIssued extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager issued;

    KnownOrIssued(X509ExtendedTrustManager issued) {
      this.issued = issued;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      if (!isKnown.test(chain[0])) {
        issued.checkServerTrusted(chain, type, socket);
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      if (!isKnown.test(chain[0])) {
        issued.checkServerTrusted(chain, type, engine);
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("the host name can't be verified without a connection");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      throw notAServer();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      throw notAServer();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw notAServer();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
