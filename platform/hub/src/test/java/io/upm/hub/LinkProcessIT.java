package io.upm.hub;

import static io.upm.hub.OnRecordedHub.eventually;
import static io.upm.hub.recorded.RecordedLinks.register;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import io.upm.hub.recorded.FaultyNetwork;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import io.upm.hub.recorded.RecordedLinks;
import io.upm.link.LinkMain;
import io.upm.link.client.LinkStatus;
import io.upm.link.client.MemoryLinkStore;
import io.upm.link.client.SecretLinkStore;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.protocol.Frame;
import io.upm.link.protocol.LinkKey;
import io.upm.link.protocol.LinkMessages;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The edges of a link: its process, its Secret, TLS and a proxy, and the guards of the hub's
 * socket.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class LinkProcessIT {
  private static final String NAMESPACE = "upm-recorded";
  private static final String SECRET = "/api/v1/namespaces/upm-recorded/secrets/upm-link";
  private static final String ANNOTATION = "link.upm.syntropycloud.io/";
  private static final String STORE_PASSWORD = "for-this-test";
  private static final Path JAVA_PROGRAMS = Path.of(System.getProperty("java.home"), "bin");

  /** The hub closes every unauthenticated socket after 10 s, so a later end proves no limit. */
  private static final Duration BEFORE_AUTHENTICATION_TIMEOUT = Duration.ofSeconds(8);

  private final Path folder;
  private final RecordedCluster cluster;
  private final RecordedHub hub;
  private final RecordedLinks links;
  private final HubTestClient admin;
  private final HttpClient http = HttpClient.newHttpClient();

  LinkProcessIT(@TempDir Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    cluster = RecordedCluster.open();
    hub = RecordedHub.start(cluster, folder);
    links = new RecordedLinks(cluster);
    admin = hub.as("admin");
  }

  @AfterEach
  void removeClusters() {
    links.removeAll(admin);
    cluster.server().delete(SECRET);
  }

  @AfterAll
  void stop() throws IOException {
    http.shutdownNow();
    try (cluster;
        links) {
      hub.close();
    }
  }

  @Test
  void keepsItsKeyInTheSecretAndDisconnectsWhenThatIsDeleted() {
    try (var server =
        new ApiServerClient(ApiServerClient.configuration(Optional.of(cluster.kubeconfig())))) {
      var link = links.start(new InAnotherCluster(new SecretLinkStore(server, NAMESPACE)));

      writeSecret(Map.of("hub", admin.origin() + "\n", "token", register(admin, "east") + "\n"));

      eventually(() -> assertThat(annotation("state")).isEqualTo("Connected"));
      assertThat(annotation("cluster")).isEqualTo("east");
      assertThat(secret().path("data").fieldNames()).toIterable().containsOnly("hub", "key");
      cluster.server().delete(SECRET).orThrow();
      eventually(() -> assertThat(link.connections()).isZero());
      assertThat(cluster.server().get(SECRET).status()).isEqualTo(404);
    }
  }

  /** The process shares the hub's cluster, so the hub's refusal shows that the way is open. */
  @Test
  void theProcessReachesTheHubThroughAProxyAndWithAPrivateCa() throws Exception {
    KeyStore certificate = createCertificate();
    Path log = folder.resolve("link.log");
    String token = register(admin, "east");
    try (var tls = new FaultyNetwork(listenWith(certificate), hub.port());
        var proxy = new ServerSocket(0, 16, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> tunnelAll(proxy, tls.port()));
      writeSecret(Map.of("hub", "https://hub.test", "token", token));
      Process link = startProcess("http://ann:p%40ss@127.0.0.1:" + proxy.getLocalPort(), log);
      try {
        eventually(
            () -> assertThat(annotation("message")).contains("proxy 127.0.0.1", "--ca-file"));
        assertThat(annotation("state")).isEqualTo("Unreachable");

        writeSecret(
            Map.of("hub", "https://hub.test", "token", token, "ca.crt", toPem(certificate)));

        eventually(
            () -> assertThat(annotation("message")).contains("The hub runs in this cluster"));
        assertThat(annotation("state")).isEqualTo("Refused");
        assertThat(link.isAlive()).isTrue();
      } finally {
        link.destroy();
        link.waitFor();
      }
    }
    assertThat(Files.readString(log))
        .contains("has started")
        .doesNotContain(token, "p@ss", "p%40ss");
  }

  @Test
  void refusesASignatureOfAnotherConnection() throws Exception {
    LinkKey key = LinkKey.parse(LinkKey.generate());
    String signature = key.sign(new RawSocket().nonce());
    var socket = new RawSocket();
    socket.nonce();

    socket.send(
        Frame.of(
                Frame.Type.HELLO,
                new LinkMessages.Hello(
                    key.publicKey(), signature, register(admin, "east"), "", "p", "1", 2000))
            .encode());

    assertThat(Frame.decode(socket.messages.take()).read(LinkMessages.Refusal.class).message())
        .contains("signature");
    assertThat(admin.get("/clusters").each("joined")).containsExactly("false", "true");
  }

  @Test
  void refusesALinkBelowTheFloorAndShowsWhy() throws Exception {
    LinkKey key = LinkKey.parse(LinkKey.generate());
    var socket = new RawSocket();
    String signature = key.sign(socket.nonce());

    socket.send(
        Frame.of(
                Frame.Type.HELLO,
                new LinkMessages.Hello(
                    key.publicKey(), signature, register(admin, "east"), "", "p", "0.3.0", 2000))
            .encode());

    var refusal = Frame.decode(socket.messages.take()).read(LinkMessages.Refusal.class);
    assertThat(refusal.message()).contains("has version 0.3.0, and this hub needs 0.4.0");
    assertThat(refusal.temporary()).as("the link connects again after its upgrade").isTrue();
    await()
        .untilAsserted(
            () -> assertThat(admin.get("/clusters").text()).contains("Upgrade UPM there"));
  }

  @Test
  void limitsUnauthenticatedSocketsInSizeNumberAndTime() throws Exception {
    for (byte[] message : List.of(new byte[1], new byte[5], new byte[5000], new byte[1 << 17])) {
      var socket = new RawSocket();
      socket.send(message);
      socket.awaitClosed(BEFORE_AUTHENTICATION_TIMEOUT);
    }
    var idle = new ArrayList<RawSocket>();
    for (int count = 0; count < 129; count++) {
      idle.add(new RawSocket());
      idle.getLast().nonce();
    }

    idle.getFirst().awaitClosed(BEFORE_AUTHENTICATION_TIMEOUT);
    assertThat(idle.getLast().isClosed()).isFalse();
    var store = new MemoryLinkStore().join(admin.origin(), register(admin, "east"));
    links.start(store);
    RecordedLinks.awaitState(store, LinkStatus.CONNECTED);
    idle.forEach(socket -> socket.awaitClosed(Duration.ofSeconds(30)));
    assertThat(store.status().state()).isEqualTo(LinkStatus.CONNECTED);
  }

  @Test
  void theAdminPortHasNoSocket() {
    assertThat(
            http.newWebSocketBuilder()
                .buildAsync(socketAt(hub.adminPort()), new WebSocket.Listener() {})
                .handle((socket, _) -> socket == null)
                .join())
        .isTrue();
  }

  private static URI socketAt(int port) {
    return URI.create("ws://127.0.0.1:" + port + LinkMessages.PATH);
  }

  private JsonNode secret() {
    return cluster.server().get(SECRET).orThrow();
  }

  private String annotation(String name) {
    return secret().at("/metadata/annotations").path(ANNOTATION + name).asText();
  }

  private void writeSecret(Map<String, String> entries) {
    ObjectNode secret = HubJson.object().put("apiVersion", "v1").put("kind", "Secret");
    secret.putObject("metadata").put("name", "upm-link");
    entries.forEach(secret.putObject("stringData")::put);
    cluster.server().apply(SECRET, secret.toString());
  }

  private Process startProcess(String proxy, Path log) throws IOException {
    var builder =
        new ProcessBuilder(
            JAVA_PROGRAMS.resolve("java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            LinkMain.class.getName());
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "KUBECONFIG",
                cluster.kubeconfig().toString(),
                "UPM_NAMESPACE",
                NAMESPACE,
                "UPM_LINK_HEALTH_PORT",
                "0",
                "HTTPS_PROXY",
                proxy));
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  private KeyStore createCertificate()
      throws IOException, InterruptedException, GeneralSecurityException {
    Path file = folder.resolve("hub.p12");
    var command = new ArrayList<>(List.of(JAVA_PROGRAMS.resolve("keytool").toString()));
    command.addAll(
        List.of(
            "-genkeypair -alias hub -keyalg EC -dname CN=hub -ext san=dns:hub.test"
                .split(" ", -1)));
    command.addAll(List.of("-storepass", STORE_PASSWORD, "-keystore", file.toString()));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    return KeyStore.getInstance(file.toFile(), STORE_PASSWORD.toCharArray());
  }

  private static String toPem(KeyStore certificate) throws GeneralSecurityException {
    return "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
        .formatted(
            Base64.getMimeEncoder().encodeToString(certificate.getCertificate("hub").getEncoded()));
  }

  private static ServerSocket listenWith(KeyStore certificate)
      throws GeneralSecurityException, IOException {
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(certificate, STORE_PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    return tls.getServerSocketFactory().createServerSocket(0, 16, InetAddress.getLoopbackAddress());
  }

  /** An HTTP proxy that asks for a login, and is the only one to know the host hub.test. */
  private static void tunnelAll(ServerSocket proxy, int port) {
    try {
      while (true) {
        Socket client = proxy.accept();
        Thread.startVirtualThread(() -> tunnel(client, port));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private static void tunnel(Socket client, int port) {
    try (client;
        var target = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String head = readHead(client.getInputStream());
      boolean allowed =
          head.startsWith("CONNECT hub.test:443 ")
              && head.contains(Base64.getEncoder().encodeToString("ann:p@ss".getBytes(ISO_8859_1)));
      String answer =
          allowed
              ? "200 OK"
              : "407 Login\r\nProxy-Authenticate: Basic realm=\"test\"\r\nContent-Length: 0";
      client.getOutputStream().write("HTTP/1.1 %s\r\n\r\n".formatted(answer).getBytes(ISO_8859_1));
      if (allowed) {
        Thread.startVirtualThread(() -> copy(target, client));
        copy(client, target);
      }
    } catch (IOException closed) {
      // The client sees a closed connection.
    }
  }

  private static String readHead(InputStream input) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = input.read();
      if (next < 0) {
        throw new IOException("the request is incomplete");
      }
      head.append((char) next);
    }
    return head.toString();
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The other side sees a closed connection.
    }
  }

  /** A client of the hub's socket that isn't a link. */
  private final class RawSocket implements WebSocket.Listener {
    final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final WebSocket socket =
        http.newWebSocketBuilder().buildAsync(socketAt(hub.port()), this).join();

    String nonce() throws IOException, InterruptedException {
      return Frame.decode(messages.take()).read(LinkMessages.Challenge.class).nonce();
    }

    void send(byte[] message) {
      var _ = socket.sendBinary(ByteBuffer.wrap(message), /* last= */ true);
    }

    /** Also sends a ping, because the JDK's client doesn't always report a dropped connection. */
    boolean isClosed() {
      return closed.isDone()
          || socket
              .sendPing(ByteBuffer.allocate(0))
              .handle((_, failure) -> failure != null)
              .orTimeout(10, TimeUnit.SECONDS)
              .join();
    }

    void awaitClosed(Duration timeout) {
      await("the hub closes the socket")
          .atMost(timeout)
          .pollDelay(Duration.ZERO)
          .until(this::isClosed);
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
      var message = new byte[data.remaining()];
      data.get(message);
      messages.add(message);
      from.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
      closed.complete(true);
      return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
      closed.complete(true);
    }
  }
}
