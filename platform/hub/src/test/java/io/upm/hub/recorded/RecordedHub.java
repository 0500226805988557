package io.upm.hub.recorded;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.ClusterFeatures;
import io.upm.hub.Hub;
import io.upm.hub.HubSettings;
import io.upm.hub.HubTestClient;
import io.upm.hub.TestStore;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.HubJson;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A real hub on a {@link RecordedCluster}, with the rights of the chart's service account. Its
 * accounts are admin, nobody, and those of {@link #ROLES_IN_SHOP}.
 */
public final class RecordedHub implements AutoCloseable {
  public static final Map<String, String> ROLES_IN_SHOP =
      Map.of("olivia", "owner", "oscar", "operator", "dev", "developer", "vera", "viewer");

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final RecordedCluster cluster;
  private final Hub hub;
  private final Path folder;
  private final URI apiServer;
  private final Map<String, String> settings;
  private final String password;
  private final CompletableFuture<HubDatabase> store = new CompletableFuture<>();
  private final Map<String, HubTestClient> sessions = new ConcurrentHashMap<>();

  private RecordedHub(
      RecordedCluster cluster,
      Path folder,
      URI apiServer,
      Map<String, String> settings,
      String password) {
    this.cluster = cluster;
    this.apiServer = apiServer;
    this.settings = settings;
    this.password = password;
    this.folder = folder;
    var environment = new HashMap<>(TestStore.in(folder).variables());
    environment.put("UPM_HUB_PORT", "0");
    environment.put("UPM_HUB_ADMIN_PORT", "0");
    environment.put("UPM_HUB_LOOPBACK_STORES", "true");
    environment.putAll(settings);
    environment.put("UPM_NAMESPACE", RecordedInstallation.NAMESPACE);
    hub =
        Hub.start(
            HubSettings.from(environment),
            (parsed, audit, feed, database) -> {
              store.complete(database);
              return ClusterFeatures.start(
                  parsed,
                  audit,
                  feed,
                  database,
                  cluster.hubCredentials(apiServer.toString()),
                  gateway -> new RecordedGateway(gateway, cluster),
                  RecordedHub::resolveLoopback);
            });
  }

  /** The hub tries each store that is saved, and must reach only those that a test has started. */
  public static InetAddress[] resolveLoopback(String host) throws UnknownHostException {
    if (!List.of("localhost", "127.0.0.1").contains(host)) {
      throw new UnknownHostException(host);
    }
    return InetAddress.getAllByName(host);
  }

  /**
   * Starts a hub that is connected to the cluster directly.
   *
   * @param folder an empty one, for the store
   */
  public static RecordedHub start(RecordedCluster cluster, Path folder) {
    return start(cluster, folder, cluster.url(), Map.of());
  }

  /**
   * Starts a hub, and creates its accounts.
   *
   * @param apiServer the URL of the cluster, or of a proxy to it
   * @param settings further environment variables of the hub
   */
  public static RecordedHub start(
      RecordedCluster cluster, Path folder, URI apiServer, Map<String, String> settings) {
    var started = new RecordedHub(cluster, folder, apiServer, settings, StoreKeys.newSecret());
    try {
      started.createAccounts();
      return started;
    } catch (RuntimeException | AssertionError e) {
      started.close();
      throw e;
    }
  }

  /**
   * Starts another hub on the same store, with the same accounts and sessions. If this one has been
   * closed or killed, that is a restart.
   */
  public RecordedHub startReplica() {
    return startReplica(Map.of());
  }

  /** Like {@link #startReplica()}, with further environment variables, such as UPM_HUB_PORT. */
  public RecordedHub startReplica(Map<String, String> changedSettings) {
    var all = new HashMap<>(settings);
    all.putAll(changedSettings);
    var replica = new RecordedHub(cluster, folder, apiServer, all, password);
    sessions.forEach((name, client) -> replica.sessions.put(name, client.atPort(replica.port())));
    replica.awaitReadiness();
    return replica;
  }

  /**
   * Stops the hub without letting it store anything more. The other replicas see it as dead at
   * once, rather than after 15 seconds.
   */
  public void kill() {
    database().close();
    hub.close();
  }

  public HubDatabase database() {
    return store.join();
  }

  public int port() {
    return hub.port();
  }

  public int adminPort() {
    return hub.adminPort();
  }

  private void awaitReadiness() {
    HubTestClient probes = HubTestClient.of(hub.adminPort());
    await("a ready hub")
        .atMost(TIMEOUT)
        .until(() -> probes.sendToOrigin("GET", "/readyz", null).status() == 200);
  }

  private void createAccounts() {
    awaitReadiness();
    sessions.put("admin", signInWithLink());
    addAccount("nobody", List.of());
    ROLES_IN_SHOP.forEach((name, role) -> {
      addAccount(name, List.of());
      var answer = grant(name, role);
      // Another hub on the same cluster may have granted it.
      if (answer.status() != 409) {
        answer.ok();
      }
    });
  }

  private HubTestClient.Answer grant(String user, String role) {
    return as("admin")
        .post(
            "/role-bindings",
            Map.of(
                "cluster",
                "local",
                "project",
                "shop",
                "role",
                role,
                "subjectKind",
                "user",
                "subject",
                user));
  }

  /** Does what {@code upm hub open} does. */
  private HubTestClient signInWithLink() {
    String token = StoreKeys.newSecret();
    ObjectNode secret = HubJson.object().put("apiVersion", "v1").put("kind", "Secret");
    secret.putObject("metadata").put("name", "upm-hub-login");
    secret
        .putObject("stringData")
        .put("sha256", StoreKeys.digest(token))
        .put("expires", Instant.now().plus(TIMEOUT).toString());
    cluster
        .server()
        .apply(
            "/api/v1/namespaces/%s/secrets/upm-hub-login".formatted(RecordedInstallation.NAMESPACE),
            secret.toString());
    return anonymous().signInWithLink(token, password);
  }

  public void addAccount(String name, List<String> groups) {
    // Another hub on the same cluster may have granted a role to this name.
    as("admin")
        .post(
            "/users?confirm=" + name, Map.of("name", name, "password", password, "groups", groups))
        .ok();
  }

  /** Returns a client that is signed in. */
  public HubTestClient as(String account) {
    return sessions.computeIfAbsent(account, _ -> anonymous().signIn(account, password));
  }

  /** Like {@link #as}, after the account's session has ended. */
  public HubTestClient signInAgain(String account) {
    sessions.remove(account);
    return as(account);
  }

  public RecordedCluster cluster() {
    return cluster;
  }

  public HubTestClient anonymous() {
    return HubTestClient.of(hub.port());
  }

  public List<ApiRoutes.Entry> routes() {
    return hub.routes();
  }

  /** Returns the variables that the console's browser tests read. */
  public Map<String, String> browserTestVariables() throws IOException {
    Path file = folder.resolve("password");
    Files.deleteIfExists(file);
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(file, password);
    return Map.of(
        "UPM_HUB_TEST_URL", anonymous().origin().toString(),
        "UPM_HUB_TEST_PASSWORD_FILE", file.toAbsolutePath().toString());
  }

  /** Whether a role binding is one of {@link #ROLES_IN_SHOP}. */
  public static boolean isStandardGrant(JsonNode binding) {
    String user = binding.at("/subjects/0/name").asText().replaceFirst("^upm:", "");
    return binding.at("/metadata/namespace").asText().equals("shop")
        && Objects.equals(
            binding.at("/roleRef/name").asText(), "upm-hub-" + ROLES_IN_SHOP.get(user));
  }

  @Override
  public void close() {
    hub.close();
  }
}
