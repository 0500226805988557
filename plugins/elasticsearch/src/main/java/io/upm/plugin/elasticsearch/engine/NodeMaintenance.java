package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.account.AdminPassword;
import io.upm.plugin.elasticsearch.account.FileRealm;
import io.upm.plugin.elasticsearch.account.SecurityIndices;
import io.upm.plugin.elasticsearch.backup.RestoreAdvice;
import io.upm.plugin.elasticsearch.client.ClusterHealth;
import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.NodeCertificates;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.SharedSecrets;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.ServerSettings;
import io.upm.plugin.elasticsearch.live.CompleteQueries;
import io.upm.plugin.elasticsearch.live.DynamicSettings;
import io.upm.plugin.elasticsearch.live.NodeKeystore;
import io.upm.plugin.elasticsearch.provision.OpenSearchUsers;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running node's certificates, users, keystore and settings up to date, and determines when
 * the node may serve clients. It runs in the background, because a probe must not wait for a master
 * or for a command line tool.
 */
final class NodeMaintenance implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration FILES_INTERVAL = Duration.ofSeconds(10);

  /**
   * This file is created when the running server first becomes ready. It is a file so that the
   * state survives an upgrade of the plugin.
   */
  private static final String SERVING = "serving";

  private final AgentContext context;
  private final NodeKeystore keystore;
  private final DynamicSettings parameters;
  private final Map<String, String> facts = new ConcurrentHashMap<>();
  private volatile String notReadyReason = "The node is starting";
  private volatile long syncedStateVersion = -1;
  private volatile Instant nextFileUpdate = Instant.MIN;

  private Instant nextRun = Instant.MIN;
  private @Nullable Thread worker;
  private boolean closed;

  NodeMaintenance(AgentContext context, DynamicSettings parameters) {
    this.context = context;
    this.keystore = new NodeKeystore(context.processes());
    this.parameters = parameters;
  }

  void prepareStart(NodeFiles files) {
    FileWork.run(
        "The last run's files can't be removed", () -> Files.deleteIfExists(files.run(SERVING)));
    new RestoreAdvice(files).prepareStart();
    syncedStateVersion = -1;
    notReadyReason = "The node is starting";
    installFiles(files);
    keystore.prepareStart(files);
  }

  /** Returns why a node that has a master is not ready yet, or empty if it is ready. */
  Optional<String> notReadyReason(NodeFiles files) {
    return Files.exists(files.run(SERVING)) ? Optional.empty() : Optional.of(notReadyReason);
  }

  Map<String, String> facts() {
    return Map.copyOf(facts);
  }

  synchronized void startIfDue(NodeFiles files, RestApi api, Optional<LocalClusterState> state) {
    Instant now = context.clock().instant();
    if (!closed && !now.isBefore(nextRun) && (worker == null || !worker.isAlive())) {
      nextRun = now.plus(INTERVAL);
      worker = Thread.ofVirtual().name("node-maintenance").start(() -> run(files, api, state));
    }
  }

  private void run(NodeFiles files, RestApi api, Optional<LocalClusterState> state) {
    try {
      if (context.clock().instant().isAfter(nextFileUpdate)) {
        installFiles(files);
        if (notReadyReason(files).isEmpty()) {
          state
              .filter(LocalClusterState::hasMaster)
              .ifPresent(joined -> maintainAccounts(files.instance(), api, joined));
        }
      }
      state
          .filter(LocalClusterState::hasMaster)
          .ifPresent(joined -> syncWithCluster(files, api, joined));
    } catch (PluginException e) {
      notReadyReason = String.valueOf(e.getMessage());
    }
  }

  private void maintainAccounts(Instance instance, RestApi api, LocalClusterState state) {
    new AdminPassword(context.accounts()).resetIfLoginFails(instance, api);
    if (state.master().equals(instance.identity().unit())
        && SecurityIndices.areConfigurable(instance.version())) {
      new SecurityIndices(api).replicateToAllNodes();
    }
  }

  private void installFiles(NodeFiles files) {
    nextFileUpdate = context.clock().instant().plus(FILES_INTERVAL);
    new NodeCertificates(files).install();
    new FileRealm(files).install();
    FlatFile.writeText(
        files.config("unicast_hosts.txt"),
        ServerSettings.masterSeeds(files.instance(), files.clusterSecret(SetGroup.MEMBERS)));
    FileWork.run(
        "The files of the volume config-files can't be copied", new UserFiles(files)::install);
  }

  private void syncWithCluster(NodeFiles files, RestApi api, LocalClusterState state) {
    var setup = new ClusterSetup(files, api, context.accounts(), () -> applyParameters(files));
    boolean serving = notReadyReason(files).isEmpty();
    runAndRecordAdvice("secureSettings", () -> keystore.refresh(files, api));
    if (setup.isDone()) {
      applyParameters(files);
    }
    if (serving && state.version() == syncedStateVersion) {
      return;
    }
    JsonValue health = api.get("/_cluster/health?local=true");
    // When this fact changes, the runtime checks at once which units it may restart.
    facts.put("health", health.text("status"));

    Map<String, String> settings = new ClusterSettings(api).read();
    storeSharedSecrets(setup, settings);
    Map<String, String> missing =
        CompleteQueries.missingSettings(files.instance().version(), settings);
    if (!missing.isEmpty() && state.master().equals(files.instance().identity().unit())) {
      // An image without ES|QL refuses the setting, and doesn't need it.
      new ClusterSettings(api).update(missing);
    }
    Optional<String> setupWaitReason = setup.advance(state, settings);
    if (setupWaitReason.isEmpty()) {
      runAndRecordAdvice("restore", () -> new RestoreAdvice(files).check(api));
    }
    syncedStateVersion = state.version();
    if (!serving) {
      setupWaitReason
          .or(() -> awaitReplicaRecovery(health))
          .or(() -> awaitSecurityPlugin(files, api))
          .ifPresentOrElse(
              reason -> notReadyReason = reason,
              () -> {
                applyParameters(files);
                FlatFile.writeText(files.run(SERVING), "true");
              });
    }
  }

  private void applyParameters(NodeFiles files) {
    runAndRecordAdvice(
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
    // A restore of the global state removes the repository's credentials from the cluster settings
    // while it still needs them. So they are kept until the setup is complete.
    if (setup.isDone() || !credentials.isEmpty()) {
      NodeKeystore.storeRepositoryCredentials(files, credentials.values());
    }
    var realm = new FileRealm(files);
    realm.storeRotatingUsers(
        shared.decodeOrKeep(SharedSecrets.USER, settings, realm.rotatingUsers()));
  }

  /**
   * Keeps a restarted node unready while replica shards are recovering, because the
   * PodDisruptionBudget counts ready Pods. This doesn't apply to a red cluster, which needs every
   * node, for example after a full cluster restart.
   */
  private static Optional<String> awaitReplicaRecovery(JsonValue health) {
    boolean recovering =
        health.text("status").equals("yellow") && ClusterHealth.isRecovering(health);
    return recovering ? Optional.of("Replica shards are recovering") : Optional.empty();
  }

  private static Optional<String> awaitSecurityPlugin(NodeFiles files, RestApi api) {
    return Distribution.isOpenSearch(files.instance())
        ? new OpenSearchUsers(api).notReadyReason()
        : Optional.empty();
  }

  /**
   * Runs the task, and stores its advice or its user error as a fact. A transient failure leaves
   * the previous advice unchanged.
   */
  private void runAndRecordAdvice(String topic, Supplier<Optional<String>> task) {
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
    if (worker != null) {
      worker.interrupt();
    }
  }
}
