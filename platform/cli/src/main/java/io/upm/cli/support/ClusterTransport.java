package io.upm.cli.support;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.okhttp.OkHttpClientFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import okhttp3.ConnectionPool;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/**
 * Adds two things to the client library's connections to the API server: the kubeconfig's {@code
 * tls-server-name}, and a client certificate that can be renewed. Connections to other hosts, such
 * as an OIDC provider, get neither.
 */
final class ClusterTransport extends OkHttpClientFactory {
  private final Config config;
  private final Optional<String> serverName;
  private final ConnectionPool connections = new ConnectionPool();
  private volatile @Nullable SSLSocketFactory withCertificate;

  ClusterTransport(Config config, Optional<String> serverName) {
    this.config = config;
    this.serverName = serverName;
    detectKeyAlgorithm(config);
  }

  /** The library takes every PKCS #8 key for an RSA key. It reports an unreadable one later. */
  private static void detectKeyAlgorithm(Config config) {
    try {
      if (!"EC".equals(config.getClientKeyAlgo())) {
        SSLUtils.keyManagers(config);
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      config.setClientKeyAlgo("EC");
    }
  }

  /** Presents this certificate from now on. Both arguments are PEM. */
  void useCertificate(String certificate, String key) throws IOException, GeneralSecurityException {
    KeyManager[] keys;
    try {
      keys = keyManagers(certificate, key, "EC");
    } catch (IOException | GeneralSecurityException | KubernetesClientException e) {
      // The header of a PKCS #8 key doesn't name its algorithm.
      keys = keyManagers(certificate, key, "RSA");
    }
    // An open connection or a resumed TLS session would keep the previous certificate.
    withCertificate = SSLUtils.sslContext(keys, SSLUtils.trustManagers(config)).getSocketFactory();
    connections.evictAll();
  }

  private KeyManager[] keyManagers(String certificate, String key, String algorithm)
      throws IOException, GeneralSecurityException {
    return SSLUtils.keyManagers(
        certificate,
        /* certFile= */ null,
        key,
        /* keyFile= */ null,
        algorithm,
        config.getClientKeyPassphrase(),
        /* keyStoreFile= */ null,
        /* keyStorePassphrase= */ null);
  }

  @Override
  protected void additionalConfig(OkHttpClient.Builder builder) {
    OkHttpClient plain = builder.build();
    builder
        .connectionPool(connections)
        .sslSocketFactory(
            new Sockets(plain.sslSocketFactory()), Objects.requireNonNull(plain.x509TrustManager()))
        .hostnameVerifier(
            (host, session) -> plain.hostnameVerifier().verify(nameOf(host), session));
  }

  private boolean isApiServer(String host) {
    return host.equals(HttpUrl.get(config.getMasterUrl()).host());
  }

  private String nameOf(String host) {
    return serverName.filter(_ -> isApiServer(host)).orElse(host);
  }

  private final class Sockets extends SSLSocketFactory {
    private final SSLSocketFactory plain;

    Sockets(SSLSocketFactory plain) {
      this.plain = plain;
    }

    /** OkHttp calls only this variant. */
    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose)
        throws IOException {
      SSLSocketFactory factory =
          isApiServer(host) ? Objects.requireNonNullElse(withCertificate, plain) : plain;
      String name = nameOf(host);
      var socket = (SSLSocket) factory.createSocket(connected, name, port, autoClose);
      // By itself, Java sends a name as SNI only if it has a dot.
      if (!name.equals(host) && name.matches("\\p{Alnum}+(-+\\p{Alnum}+)*")) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(name)));
        socket.setSSLParameters(parameters);
      }
      return socket;
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
      return plain.createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
        throws IOException {
      return plain.createSocket(host, port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
      return plain.createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
        throws IOException {
      return plain.createSocket(host, port, local, localPort);
    }

    @Override
    public String[] getDefaultCipherSuites() {
      return plain.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
      return plain.getSupportedCipherSuites();
    }
  }
}
