import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The training run for the hub's AOT cache. It starts a hub as a Pod does, sends the requests of a
 * first visit, and stops the hub, whose Java then writes the cache. It runs in a network namespace
 * of its own, so the hub's default ports are free.
 *
 * <p>Usage: {@code HubTraining FOLDER COMMAND…}. The folder has ca.crt, server.p12 and demo.yaml.
 */
public final class HubTraining {
  private static final String HUB = "http://127.0.0.1:8080";
  private static final String READY = "http://127.0.0.1:8081/readyz";
  private static final String TOKEN = "0".repeat(64);
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** Each of these has to succeed. */
  private static final List<String> PATHS =
      List.of(
          "/login",
          "/api/v1/session",
          "/api/v1/me/permissions",
          "/api/v1/problems",
          "/api/v1/unitsets?filter=demo&sort=name",
          "/api/v1/users",
          "/api/v1/audit");

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private HubTraining() {}

  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    try (var apiServer = new HubTrainingServer(folder, TOKEN)) {
      var command = new ProcessBuilder(List.of(arguments).subList(1, arguments.length));
      command
          .environment()
          .putAll(
              Map.of(
                  "KUBERNETES_MASTER", apiServer.address(),
                  "KUBERNETES_CERTS_CA_FILE", folder.resolve("ca.crt").toString(),
                  "KUBERNETES_AUTH_TRYKUBECONFIG", "false",
                  "UPM_HUB_DATA", Files.createTempDirectory(folder, "data").toString()));
      Process hub = command.inheritIO().start();
      try {
        awaitReady(hub);
        visit();
        hub.destroy();
        if (!hub.waitFor(TIMEOUT)) {
          throw new IllegalStateException("the hub did not shut down");
        }
      } finally {
        hub.destroyForcibly();
      }
    } catch (IOException | IllegalStateException e) {
      // The build shows only the end of the log, where a stack trace would hide the hub's messages.
      System.err.println("The training failed: " + e.getMessage());
      System.exit(1);
    }
  }

  private static void awaitReady(Process hub) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      try {
        send(HttpRequest.newBuilder(URI.create(READY)));
        return;
      } catch (IOException e) {
        if (hub.waitFor(Duration.ofMillis(100)) || System.nanoTime() > deadline) {
          throw new IllegalStateException("the hub did not become ready: " + e, e);
        }
      }
    }
  }

  private static void visit() throws IOException, InterruptedException {
    String login = "{\"token\":\"%s\",\"password\":\"%s\"}".formatted(TOKEN, UUID.randomUUID());
    HttpResponse<String> session =
        send(
            HttpRequest.newBuilder(URI.create(HUB + "/api/v1/session/link"))
                .headers("Content-Type", "application/json", "X-Requested-With", "training")
                .POST(BodyPublishers.ofString(login)));
    String cookie = session.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    for (String path : PATHS) {
      send(
          HttpRequest.newBuilder(URI.create(HUB + path))
              .headers("Cookie", cookie, "Accept-Encoding", "gzip"));
    }
  }

  private static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        CLIENT.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(response + ": " + response.body());
    }
    return response;
  }
}
