package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.client.ClusterHealth;
import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.JsonValue;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.security.AdminPassword;
import io.upm.plugin.elasticsearch.security.FileRealm;
import io.upm.plugin.elasticsearch.security.LocalServer;
import io.upm.plugin.elasticsearch.security.NodeCertificates;
import io.upm.plugin.elasticsearch.security.NodeKeystore;
import io.upm.plugin.elasticsearch.security.OpenSearchUsers;
import io.upm.plugin.elasticsearch.security.SharedSecrets;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running node's certificates, users, keystore and settings current, and finds out when it
 * may serve. It runs beside the probes, which must not wait for a master or a tool.
 */
final class NodeMaintenance implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration FILES_INTERVAL = Duration.ofSeconds(10);

  /**
   * Exists from the moment that the running server first serves, so a new plugin version knows it
   * too.
   */
  private static final String SERVING = "serving";

  private final AgentContext context;
  private final NodeKeystore keystore;
  private final DynamicSettings parameters;
  private final Map<String, String> facts = new ConcurrentHashMap<>();
  private volatile String awaited = "The node is starting";
  private volatile long syncedVersion = -1;
  private volatile Instant filesDue = Instant.MIN;
  private Instant due = Instant.MIN;
  private @Nullable Thread running;
  private boolean closed;

  NodeMaintenance(AgentContext context, DynamicSettings parameters) {
    this.context = context;
    this.keystore = new NodeKeystore(context.processes());
    this.parameters = parameters;
  }

  void prepareStart(NodeFiles files) {
    FileWork.run(
        "The last run's files can't be removed", () -> Files.deleteIfExists(files.run(SERVING)));
    syncedVersion = -1;
    awaited = "The node is starting";
    installFiles(files);
    keystore.prepareStart(files);
  }

  /** Returns what a node with a master waits for before it serves. */
  Optional<String> awaited(NodeFiles files) {
    return Files.exists(files.run(SERVING)) ? Optional.empty() : Optional.of(awaited);
  }

  Map<String, String> facts() {
    return Map.copyOf(facts);
  }

  synchronized void startIfDue(NodeFiles files, RestApi api, Optional<LocalClusterState> state) {
    Instant now = context.clock().instant();
    if (!closed && !now.isBefore(due) && (running == null || !running.isAlive())) {
      due = now.plus(INTERVAL);
      running = Thread.ofVirtual().name("node-maintenance").start(() -> run(files, api, state));
    }
  }

  private void run(NodeFiles files, RestApi api, Optional<LocalClusterState> state) {
    try {
      if (context.clock().instant().isAfter(filesDue)) {
        installFiles(files);
        if (awaited(files).isEmpty() && state.filter(LocalClusterState::hasMaster).isPresent()) {
          new AdminPassword(context.accounts()).restoreIfRefused(files.instance(), api);
        }
      }
      state
          .filter(LocalClusterState::hasMaster)
          .ifPresent(joined -> followCluster(files, api, joined));
    } catch (PluginException e) {
      awaited = String.valueOf(e.getMessage());
    }
  }

  private void installFiles(NodeFiles files) {
    filesDue = context.clock().instant().plus(FILES_INTERVAL);
    new NodeCertificates(files).install();
    new FileRealm(files).install();
  }

  private void followCluster(NodeFiles files, RestApi api, LocalClusterState state) {
    var setup = new ClusterSetup(files, api, context.accounts());
    boolean serving = awaited(files).isEmpty();
    advise("secureSettings", () -> keystore.refresh(files, api));
    if (setup.isDone()) {
      applyParameters(files);
    }
    if (serving && state.version() == syncedVersion) {
      return;
    }
    JsonValue health = api.get("/_cluster/health?local=true");
    // A changed fact has the runtime check at once which units it may restart.
    facts.put("health", health.text("status"));
    Map<String, String> settings = new ClusterSettings(api).read();
    storeSharedSecrets(setup, settings);
    Optional<String> obstacle = setup.advance(state, settings);
    syncedVersion = state.version();
    if (!serving) {
      obstacle
          .or(() -> recovery(health))
          .or(() -> securityPlugin(files, api))
          .ifPresentOrElse(
              reason -> awaited = reason,
              () -> {
                applyParameters(files);
                FlatFile.writeText(files.run(SERVING), "true");
              });
    }
  }

  private void applyParameters(NodeFiles files) {
    advise(
        "parameters",
        () -> {
          parameters.reconcile(files);
          return Optional.empty();
        });
  }

  private static void storeSharedSecrets(ClusterSetup setup, Map<String, String> settings) {
    NodeFiles files = setup.files();
    var shared =
        new SharedSecrets(
            new ClusterSettings(setup.api()), new LocalServer(files).identity().token());
    var credentials = shared.decode(SharedSecrets.KEYSTORE, settings);
    // A restore of the global state removes the very credentials that it needs.
    if (setup.isDone() || !credentials.isEmpty()) {
      NodeKeystore.storeShared(files, credentials.values());
    }
    var realm = new FileRealm(files);
    realm.storeRotating(shared.decodeOrKeep(SharedSecrets.USER, settings, realm.rotating()));
  }

  /**
   * The disruption budget counts ready Pods, so a restarted node is ready when its replicas are
   * back. A red cluster needs every node that it can get, as after a restart of all.
   */
  private static Optional<String> recovery(JsonValue health) {
    boolean recovering =
        health.text("status").equals("yellow") && ClusterHealth.isRecovering(health);
    return recovering ? Optional.of("Replica shards are recovering") : Optional.empty();
  }

  private static Optional<String> securityPlugin(NodeFiles files, RestApi api) {
    return Distribution.isOpenSearch(files.instance())
        ? new OpenSearchUsers(api).notReadyReason()
        : Optional.empty();
  }

  /** A failure that passes by itself leaves the advice as it was. */
  private void advise(String topic, Supplier<Optional<String>> task) {
    String fact = Health.ADVICE + topic;
    try {
      task.get().ifPresentOrElse(advice -> facts.put(fact, advice), () -> facts.remove(fact));
    } catch (PluginException e) {
      if (e.kind() == PluginException.Kind.USER) {
        facts.put(fact, String.valueOf(e.getMessage()));
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (running != null) {
      running.interrupt();
    }
  }
}
