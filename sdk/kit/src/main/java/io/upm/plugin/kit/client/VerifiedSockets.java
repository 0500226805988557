package io.upm.plugin.kit.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Properties;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A socket factory with which PostgreSQL's JDBC driver verifies a server with {@link ReportedCas}.
 * The driver instantiates this class by name, and only wraps connected sockets with it.
 */
public final class VerifiedSockets extends SSLSocketFactory {
  private static final String CAS = "upmCas";

  private final SSLSocketFactory factory;

  public VerifiedSockets(Properties properties) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[0],
        new TrustManager[] {ReportedCas.decode(properties.getProperty(CAS, ""))},
        null);
    factory = context.getSocketFactory();
  }

  /** Makes a connection require TLS and a certificate of these CAs, if there are any. */
  public static void configure(Properties properties, ReportedCas cas) {
    if (cas.isPresent()) {
      properties.setProperty("sslmode", "require");
      properties.setProperty("sslfactory", VerifiedSockets.class.getName());
      properties.setProperty(CAS, cas.encode());
    }
  }

  @Override
  public Socket createSocket(Socket connected, String host, int port, boolean autoClose)
      throws IOException {
    return factory.createSocket(connected, host, port, autoClose);
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return factory.createSocket(host, port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return factory.createSocket(host, port, local, localPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return factory.createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return factory.createSocket(host, port, local, localPort);
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return factory.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return factory.getSupportedCipherSuites();
  }
}
