import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Stands in for the API server during the hub's training. It has one UnitSet and the Secret of a
 * login link, allows everything, and never reports a change.
 */
final class HubTrainingServer implements AutoCloseable {
  private static final String LIST = "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[%s]}";

  private final HttpsServer server;
  private final String unitSet;
  private final String loginSecret;

  HubTrainingServer(Path folder, String loginToken) throws IOException, GeneralSecurityException {
    unitSet = new YAMLMapper().readTree(folder.resolve("demo.yaml").toFile()).toString();
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(loginToken.getBytes(UTF_8));
    loginSecret =
        """
        {"apiVersion":"v1","kind":"Secret","data":{"sha256":"%s","expires":"%s"}}\
        """
            .formatted(
                base64(HexFormat.of().formatHex(digest)),
                base64(Instant.now().plus(Duration.ofMinutes(15)).toString()));
    server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls(folder.resolve("server.p12"))));
    server.createContext("/", this::answer);
    server.start();
  }

  String address() {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, 0);
    if (Objects.toString(exchange.getRequestURI().getQuery()).contains("watch=true")) {
      // A watch stays open.
      exchange.getResponseBody().flush();
      return;
    }
    try (exchange) {
      exchange.getResponseBody().write(body(exchange.getRequestURI().getPath()).getBytes(UTF_8));
    }
  }

  private String body(String path) {
    return switch (path.substring(path.lastIndexOf('/') + 1)) {
      case "subjectaccessreviews" -> "{\"status\":{\"allowed\":true}}";
      case "upm-hub-login" -> loginSecret;
      case "unitsets" -> LIST.formatted(unitSet);
      default -> LIST.formatted("");
    };
  }

  private static SSLContext tls(Path file) throws IOException, GeneralSecurityException {
    char[] password = "training".toCharArray();
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(file.toFile(), password), password);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
