package io.upm.plugin.kafka.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * Provides TLS for connections between nodes. It follows the agent's certificate files by itself,
 * because Kafka never reloads those of its Raft client, and refuses a certificate from another CA
 * on the inter-broker listener.
 *
 * <p>A node trusts a peer that has its own key, or a certificate from its CA for the peer's name.
 * So a set's shared certificate keeps the cluster together even if it has expired.
 */
public final class NodeTlsEngines implements SslEngineFactory {
  private final Path run = Path.of(System.getProperty("upm.run"));
  private final Map<String, Object> configs = new HashMap<>();
  private List<FileTime> loadedAt = List.of();
  private DefaultSslEngineFactory server = new DefaultSslEngineFactory();
  private List<TrustManager> trust = List.of();

  @Override
  public synchronized void configure(Map<String, ?> given) {
    configs.putAll(given);
    try {
      loadIfChanged();
    } catch (IOException | GeneralSecurityException e) {
      throw new KafkaException("The certificate for connections between nodes can't be loaded", e);
    }
  }

  @Override
  public synchronized SSLEngine createServerSslEngine(String host, int port) {
    reload();
    return server.createServerSslEngine(host, port);
  }

  @Override
  public synchronized SSLEngine createClientSslEngine(String host, int port, String ignored) {
    reload();
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.toArray(TrustManager[]::new), null);
      SSLEngine engine = context.createSSLEngine(host, port);
      engine.setUseClientMode(true);
      SSLParameters parameters = engine.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      engine.setSSLParameters(parameters);
      return engine;
    } catch (GeneralSecurityException e) {
      throw new KafkaException(e);
    }
  }

  private void reload() {
    try {
      loadIfChanged();
    } catch (IOException | GeneralSecurityException | KafkaException e) {
      System.err.println("Connections between nodes keep the previous certificate: " + e);
    }
  }

  private void loadIfChanged() throws IOException, GeneralSecurityException {
    Path authorities = run.resolve("trusted.pem");
    List<FileTime> written =
        List.of(
            Files.getLastModifiedTime(run.resolve("keys.pem")),
            Files.getLastModifiedTime(authorities));
    if (!written.equals(loadedAt)) {
      loadedAt = written;
      var renewed = new DefaultSslEngineFactory();
      renewed.configure(configs);
      KeyStore keys = renewed.keystore();
      PublicKey own = keys.getCertificate(keys.aliases().nextElement()).getPublicKey();
      trust = List.of(new Peers(own, trustManager(authorities)));
      server = renewed;
    }
  }

  private static X509ExtendedTrustManager trustManager(Path authorities)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (InputStream pem = Files.newInputStream(authorities)) {
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        store.setCertificateEntry("ca" + store.size(), one);
      }
    } catch (CertificateException unreadable) {
      // Nodes that share a certificate don't need the CA, so a damaged one must not stop them.
      System.err.println("ca.crt can't be read: " + unreadable);
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  @Override
  public boolean shouldBeRebuilt(Map<String, Object> next) {
    return false;
  }

  @Override
  public Set<String> reconfigurableConfigs() {
    return Set.of();
  }

  @Override
  public synchronized KeyStore keystore() {
    return server.keystore();
  }

  @Override
  public synchronized KeyStore truststore() {
    return server.truststore();
  }

  @Override
  public synchronized void close() {
    server.close();
  }

  /** Verifies the nodes that this one connects to. Nodes that connect to it log in with SCRAM. */
  private static final class Peers extends X509ExtendedTrustManager {

    private final PublicKey own;
    private final X509ExtendedTrustManager authorities;

    Peers(PublicKey own, X509ExtendedTrustManager authorities) {
      this.own = own;
      this.authorities = authorities;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      if (!chain[0].getPublicKey().equals(own)) {
        authorities.checkServerTrusted(chain, type, engine);
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      throw unused();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw unused();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }

    private static CertificateException unused() {
      return new CertificateException("Only the client side of an SSLEngine is supported");
    }
  }
}
