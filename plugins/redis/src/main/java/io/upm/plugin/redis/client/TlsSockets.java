package io.upm.plugin.redis.client;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Encrypts UPM's own connections. The server's certificate is verified after the handshake, if the
 * login has CAs.
 */
public final class TlsSockets {
  /** It is shared, so that later connections resume their TLS session. */
  private static final SSLSocketFactory FACTORY = createFactory();

  private TlsSockets() {}

  /** Performs the handshake within the socket's timeout. A failure closes the socket. */
  public static Socket encrypt(Socket plain, RedisLogin login) throws IOException {
    try {
      var socket = (SSLSocket) FACTORY.createSocket(plain, login.host(), plain.getPort(), true);
      socket.startHandshake();
      if (login.tls().cas().isPresent()) {
        login.tls().cas().verify(socket);
      }
      return socket;
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  private static SSLSocketFactory createFactory() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[0], new TrustManager[] {new AnyServer()}, null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java runtime has TLS.", e);
    }
  }

  private static final class AnyServer extends X509ExtendedTrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
