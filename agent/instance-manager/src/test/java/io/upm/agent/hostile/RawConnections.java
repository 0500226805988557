package io.upm.agent.hostile;

import io.grpc.util.CertificateUtils;
import io.upm.agent.container.RuntimeCa;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Sends arbitrary bytes over TLS connections with a valid certificate. */
final class RawConnections {
  private static final char[] NO_PASSWORD = {};
  private static final int PATIENCE_MILLIS = 15_000;

  private final SSLContext context;
  private final int port;

  RawConnections(RuntimeCa.Pem pem, int port) throws IOException, GeneralSecurityException {
    this.context = context(pem);
    this.port = port;
  }

  /**
   * Sends the bytes, waits for a response if one is expected, closes the output, and waits for the
   * server to close the connection.
   *
   * @param answered tests whether the data received so far is a response
   * @return everything that was received
   * @throws java.net.SocketTimeoutException if the server doesn't respond, or doesn't close
   */
  String say(byte[] bytes, Predicate<String> answered) throws IOException {
    try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.setSoTimeout(PATIENCE_MILLIS);
      var parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      var received = new ByteArrayOutputStream();
      try {
        socket.getOutputStream().write(bytes);
        InputStream in = socket.getInputStream();
        while (!answered.test(text(received)) && receive(in, received)) {
          // Read until the response has arrived.
        }
        socket.shutdownOutput();
        while (receive(in, received)) {
          // Read until the server closes the connection.
        }
      } catch (SSLException | java.net.SocketException e) {
        // The server closed the connection before it had read everything.
        return text(received);
      }
      return text(received);
    }
  }

  private static boolean receive(InputStream in, ByteArrayOutputStream received)
      throws IOException {
    byte[] buffer = new byte[4096];
    int read = in.read(buffer);
    received.write(buffer, 0, Math.max(0, read));
    return read >= 0;
  }

  private static String text(ByteArrayOutputStream received) {
    return received.toString(StandardCharsets.ISO_8859_1);
  }

  private static SSLContext context(RuntimeCa.Pem pem)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, NO_PASSWORD);
    store.setKeyEntry(
        "runtime",
        CertificateUtils.getPrivateKey(stream(pem.key())),
        NO_PASSWORD,
        CertificateUtils.getX509Certificates(stream(pem.certificate())));
    store.setCertificateEntry(
        "authority", CertificateUtils.getX509Certificates(stream(pem.authority()))[0]);
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NO_PASSWORD);
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), new SecureRandom());
    return context;
  }

  private static InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
  }
}
