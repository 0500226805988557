package io.upm.hub.recorded;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.Config;
import io.upm.hub.api.HubJson;
import io.upm.link.GatewayRequest;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.slf4j.LoggerFactory;

/**
 * A real control plane without nodes and without a runtime, loaded with recorded objects. It is the
 * one that {@code UPM_CONTROL_PLANE} names. {@code recorded/README.md} lists the objects.
 */
public final class RecordedCluster implements AutoCloseable {
  /** The plan of an object that contains this text fails. */
  public static final String UNPLANNABLE = "unplannable";

  public static final List<String> PROJECTS = List.of("shop", "analytics", "sandbox");

  /** The placeholder for every password and key. */
  public static final String SECRET = "recorded-secret";

  private static final List<String> NODES = List.of("upm-n1", "upm-n2");
  private static final String LEASES =
      "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/";
  private static final Duration HEARTBEAT = Duration.ofSeconds(3);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Path kubeconfig;
  private final DirectApiServer server;
  private final @Nullable FileChannel lock;
  private final List<ObjectNode> engines;
  private final RecordedInstallation installation;
  private final RecordedObjects objects;
  private final ScheduledExecutorService kubelets =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private volatile Consumer<GatewayRequest> beforeRequest = _ -> {};

  private RecordedCluster(String kubeconfig, @Nullable FileChannel lock)
      throws IOException, InterruptedException {
    this.kubeconfig = Path.of(kubeconfig);
    this.lock = lock;
    server = new DirectApiServer(Config.fromKubeconfig(Files.readString(this.kubeconfig)));
    List<ObjectNode> recorded = new RecordedFiles().objects();
    engines = recorded.stream().filter(one -> one.path("kind").asText().equals("Engine")).toList();
    installation = new RecordedInstallation(server);
    objects = new RecordedObjects(server, recorded);
  }

  /**
   * Takes a control plane that no other process of tests holds, and loads it. Closing removes
   * everything but the CRDs. The test is skipped if there is no control plane.
   */
  public static RecordedCluster open() throws IOException, InterruptedException {
    List<String> kubeconfigs = kubeconfigs();
    RecordedCluster cluster =
        await("a control plane that no other process of tests holds")
            .atMost(TIMEOUT)
            .pollDelay(Duration.ZERO)
            .until(() -> tryLock(kubeconfigs), Optional::isPresent)
            .orElseThrow();
    cluster.install();
    return cluster;
  }

  /**
   * Uses the first control plane together with other processes, and loads it only if none of them
   * does so already. Closing leaves the objects there.
   */
  static RecordedCluster share() throws IOException, InterruptedException {
    var cluster = new RecordedCluster(kubeconfigs().getFirst(), null);
    if (cluster.hasHeartbeat()) {
      cluster.startHeartbeat();
    } else {
      cluster.install();
    }
    return cluster;
  }

  private static List<String> kubeconfigs() {
    String name = "UPM_CONTROL_PLANE";
    String all = System.getProperty(name, System.getenv().getOrDefault(name, ""));
    Assumptions.assumeFalse(all.isEmpty(), name + " names no kubeconfig of a control plane");
    return List.of(all.split(File.pathSeparator, -1));
  }

  /** The runtime's tests lock the same file. */
  private static Optional<RecordedCluster> tryLock(List<String> kubeconfigs)
      throws IOException, InterruptedException {
    for (String kubeconfig : kubeconfigs) {
      var channel =
          FileChannel.open(
              Path.of(kubeconfig + ".in-use"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() != null) {
        return Optional.of(new RecordedCluster(kubeconfig, channel));
      }
      channel.close();
    }
    return Optional.empty();
  }

  /** Installs the CRDs and roles of this checkout, and loads the objects. */
  void install() throws IOException {
    namespaces().forEach(this::createNamespace);
    installation.install(engines);
    startHeartbeat();
    reset();
  }

  /** Undoes all changes to the recorded objects, and deletes those that were added. */
  public void reset() {
    beforeRequest = _ -> {};
    objects.load();
  }

  /** Lets a test change the cluster just before each request of a hub, until the next reset. */
  public void beforeEachRequest(Consumer<GatewayRequest> action) {
    beforeRequest = action;
  }

  void announce(GatewayRequest request) {
    beforeRequest.accept(request);
  }

  /** Returns the file with the credentials of a cluster administrator. */
  public Path kubeconfig() {
    return kubeconfig;
  }

  public URI url() {
    return URI.create(server.config().getMasterUrl());
  }

  public DirectApiServer server() {
    return server;
  }

  /** Returns a version of each object and role binding, to show that nothing has changed. */
  public Map<String, String> versions() {
    Map<String, String> versions = objects.versions();
    grants().forEach(one -> versions.put(bindingPath(one), one.at("/metadata/uid").asText()));
    return versions;
  }

  /** Deletes bindings of the hub's roles, other than the chart's. */
  public void revoke(Predicate<JsonNode> which) {
    grants().filter(which).forEach(binding -> server.delete(bindingPath(binding)));
  }

  /** Returns the credentials of the chart's service account, for the API server at this URL. */
  Config hubCredentials(String url) {
    ObjectNode request = HubJson.object();
    request.putObject("spec").put("expirationSeconds", Duration.ofDays(1).toSeconds());
    String account =
        "/api/v1/namespaces/%s/serviceaccounts/upm-hub/token"
            .formatted(RecordedInstallation.NAMESPACE);
    JsonNode issued = server.post(account, request).orThrow();
    Config config = Config.empty();
    config.setMasterUrl(url);
    config.setCaCertData(server.config().getCaCertData());
    config.setCaCertFile(server.config().getCaCertFile());
    config.setOauthToken(issued.at("/status/token").asText());
    return config;
  }

  private Stream<JsonNode> grants() {
    return Stream.of("/rolebindings", "/clusterrolebindings")
        .map(kind -> server.get(RecordedInstallation.RBAC + kind).orThrow())
        .flatMap(list -> list.path("items").valueStream())
        .filter(binding -> binding.at("/roleRef/name").asText().startsWith("upm-hub-"))
        .filter(binding -> !installation.contains(binding));
  }

  private static String bindingPath(JsonNode binding) {
    String namespace = binding.at("/metadata/namespace").asText();
    return RecordedInstallation.RBAC
        + (namespace.isEmpty()
            ? "/clusterrolebindings/"
            : "/namespaces/" + namespace + "/rolebindings/")
        + binding.at("/metadata/name").asText();
  }

  private static Stream<String> namespaces() {
    return Stream.concat(PROJECTS.stream(), Stream.of(RecordedInstallation.NAMESPACE));
  }

  /** That of an earlier test may still be terminating. No Pod is admitted without the account. */
  private void createNamespace(String name) {
    String path = "/api/v1/namespaces/" + name;
    await("namespace " + name)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .until(() ->
            server
                    .apply(
                        path,
                        "{apiVersion: v1, kind: Namespace, metadata: {name: %s}}".formatted(name))
                    .at("/metadata/deletionTimestamp")
                    .isMissingNode()
                && server.get(path + "/serviceaccounts/default").status() == 200);
  }

  /** Without heartbeats, Kubernetes would mark the nodes and their Pods as not ready. */
  @SuppressWarnings("FutureReturnValueIgnored") // It runs until close.
  private void startHeartbeat() {
    kubelets.scheduleWithFixedDelay(this::renewLeases, 0, HEARTBEAT.toSeconds(), TimeUnit.SECONDS);
  }

  private void renewLeases() {
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", ".000000Z");
    try {
      NODES.forEach(node ->
          server.apply(
              LEASES + node,
              "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: %s}, spec: {renewTime: '%s'}}"
                  .formatted(node, now)));
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(RecordedCluster.class).warn("A heartbeat failed: {}", e.toString());
    }
  }

  private boolean hasHeartbeat() {
    JsonNode renewed = server.get(LEASES + NODES.getFirst()).body().at("/spec/renewTime");
    return renewed.isTextual()
        && Instant.parse(renewed.asText()).plus(HEARTBEAT.multipliedBy(3)).isAfter(Instant.now());
  }

  @Override
  public void close() throws IOException {
    kubelets.close();
    try (server) {
      if (lock != null) {
        try (lock) {
          objects.removeAll();
          revoke(_ -> true);
          installation.uninstall();
          NODES.forEach(node -> server.delete(LEASES + node));
          namespaces().forEach(name -> server.delete("/api/v1/namespaces/" + name));
        }
      }
    }
  }
}
