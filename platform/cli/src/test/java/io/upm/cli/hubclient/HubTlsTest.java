package io.upm.cli.hubclient;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.upm.cli.ScriptedHub;
import io.upm.cli.ScriptedUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reaches a hub with a private CA, directly and through a proxy with a password. */
@Timeout(60)
class HubTlsTest {
  private static final String STORE_PASSWORD = "changeit";

  @Test
  void trustsOnlyTheGivenCaAlsoThroughAProxy(@TempDir Path home) throws Exception {
    Path ca = home.resolve("ca.pem");
    try (var hub = new ScriptedHub(httpsServer(home, ca));
        var proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      hub.on("GET /clusters", 200, "{\"items\": []}");
      ScriptedUser user = hub.user(home).set("UPM_HUB_URL", "https://127.0.0.1:" + hub.port());

      assertThat(user.run("cluster list").failure(4)).contains("is not trusted", "--ca-file");
      assertThat(user.run("cluster list --ca-file", home.resolve("token")).failure(2))
          .contains("has no certificate");
      assertThat(hub.requests()).isEmpty();
      user.run("cluster list --ca-file", ca).ok();

      var connect =
          CompletableFuture.supplyAsync(
              () -> tunnel(proxy, hub.port()), Thread::startVirtualThread);
      user.set("UPM_HUB_URL", "https://hub.test")
          .set("UPM_HUB_CA_FILE", ca)
          .set("HTTPS_PROXY", "http://ann:p%40ss@127.0.0.1:" + proxy.getLocalPort())
          .run("cluster list")
          .ok();

      assertThat(connect.get())
          .startsWith("CONNECT hub.test:443 ")
          .contains(Base64.getEncoder().encodeToString("ann:p@ss".getBytes(UTF_8)))
          .doesNotContain("upm_secret");
      assertThat(hub.requests().getLast().headers().containsKey("Proxy-Authorization")).isFalse();
    }
  }

  /** Connects one client to the port, and returns its CONNECT request. */
  private static String tunnel(ServerSocket proxy, int port) {
    try (Socket client = proxy.accept();
        var hub = new Socket(proxy.getInetAddress(), port)) {
      var head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) client.getInputStream().readNBytes(1)[0]);
      }
      client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
      Thread.startVirtualThread(() -> copy(hub, client));
      copy(client, hub);
      return head.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // The other direction has closed the sockets.
    }
  }

  private static HttpsServer httpsServer(Path folder, Path certificate) throws Exception {
    Path file = folder.resolve("hub.p12");
    var keytool = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
    keytool.addAll(
        List.of(
            "-genkeypair -alias hub -keyalg EC -dname CN=hub -ext san=dns:hub.test,ip:127.0.0.1"
                .split(" ", -1)));
    keytool.addAll(List.of("-keystore", file.toString(), "-storepass", STORE_PASSWORD));
    assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), STORE_PASSWORD.toCharArray());
    Files.writeString(
        certificate,
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(
                Base64.getMimeEncoder().encodeToString(store.getCertificate("hub").getEncoded())));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, STORE_PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    HttpsServer server = HttpsServer.create();
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    return server;
  }
}
