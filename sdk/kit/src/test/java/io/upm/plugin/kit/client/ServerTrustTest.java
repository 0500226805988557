package io.upm.plugin.kit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects to a local server whose certificate is its own CA. */
class ServerTrustTest {
  private static final String ITS_NAME = "db.example.com";
  private static final String OTHER_NAME = "other.example.com";
  private static final int GREETING = 7;

  private static String keyPem;
  private static String certificatePem;
  private static X509Certificate own;
  private static X509Certificate foreign;
  private static ServerSocket server;

  @BeforeAll
  static void startServer(@TempDir Path folder) throws Exception {
    TestCertificate.makeFor(folder, List.of("dns:" + ITS_NAME)).write(folder.resolve("own"));
    TestCertificate.makeFor(folder, List.of("dns:" + ITS_NAME)).write(folder.resolve("foreign"));
    keyPem = Files.readString(folder.resolve("own/tls.key"));
    certificatePem = Files.readString(folder.resolve("own/tls.crt"));
    own = X509Certificates.parsePem(certificatePem).getFirst();
    foreign = X509Certificates.readPemOrNone(folder.resolve("foreign/tls.crt")).getFirst();

    byte[] key = Base64.getMimeDecoder().decode(keyPem.replaceAll("-----[^-]+-----", ""));
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry(
        "server",
        KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
        new char[0],
        new X509Certificate[] {own});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    server =
        context.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(ServerTrustTest::greetClients);
  }

  private static void greetClients() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.getOutputStream().write(GREETING);
      } catch (IOException e) {
        // The client has refused the certificate, or the tests have ended.
      }
    }
  }

  @AfterAll
  static void stopServer() throws IOException {
    server.close();
  }

  @Test
  void aKnownKeyIsTrustedUnderAnyName() throws IOException {
    assertThat(greeting(keyOf(own), OTHER_NAME)).isEqualTo(GREETING);
    assertThat(greeting(keyOf(own).withCas(List.of(foreign)), OTHER_NAME)).isEqualTo(GREETING);
    assertThat(greeting(keyOf(foreign).orMatching(own::equals), OTHER_NAME)).isEqualTo(GREETING);
  }

  @Test
  void anotherKeyIsRefusedWithTheGivenMessage() {
    assertThatThrownBy(() -> greeting(keyOf(foreign), ITS_NAME))
        .isInstanceOf(SSLHandshakeException.class)
        .hasMessageContaining("not ours");
  }

  @Test
  void aCaIsTrustedOnlyForTheServersName() throws IOException {
    ServerTrust trust = keyOf(foreign).withCas(List.of(own));

    assertThat(greeting(trust, ITS_NAME)).isEqualTo(GREETING);
    assertThatThrownBy(() -> greeting(trust, OTHER_NAME))
        .isInstanceOf(SSLHandshakeException.class)
        .hasMessageContaining(OTHER_NAME);
    assertThat(
            trust.createEngine(ITS_NAME, 1).getSSLParameters().getEndpointIdentificationAlgorithm())
        .isEqualTo("HTTPS");
    assertThatThrownBy(trust::socketFactory).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void anotherCaAndNoCaTrustNothing() {
    for (List<X509Certificate> cas : List.of(List.of(foreign), List.<X509Certificate>of())) {
      assertThatThrownBy(() -> greeting(ServerTrust.ofCas(cas), ITS_NAME))
          .isInstanceOf(SSLHandshakeException.class);
    }
  }

  @Test
  void aPemKeyStoreIsReadButNoChainThatIsCutShort() throws CertificateException {
    assertThat(X509Certificates.parsePem(keyPem + certificatePem + "# text\n" + certificatePem))
        .containsExactly(own, own);
    for (String damaged : List.of(keyPem, certificatePem + certificatePem.substring(0, 200))) {
      assertThatThrownBy(() -> X509Certificates.parsePem(damaged))
          .isInstanceOf(CertificateException.class);
    }
  }

  private static ServerTrust keyOf(X509Certificate certificate) {
    return ServerTrust.ofKeys(List.of(X509Certificates.fingerprint(certificate)), "not ours");
  }

  /** The name is only compared with the certificate, and never looked up. */
  private static int greeting(ServerTrust trust, String name) throws IOException {
    try (var plain = new Socket(server.getInetAddress(), server.getLocalPort())) {
      plain.setSoTimeout(30_000);
      return trust.startTls(plain, name).getInputStream().read();
    }
  }
}
