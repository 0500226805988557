package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.account.AdminPassword;
import io.upm.plugin.elasticsearch.backup.PendingRestore;
import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.spi.instance.Accounts;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Prepares a new cluster before it serves clients: it runs the pending restore, if there is one,
 * applies the parameters, and sets up the administrator. One agent of the bootstrapping set does
 * that, because only they know of a restore. It then sets a cluster setting that the other agents
 * wait for.
 */
record ClusterSetup(NodeFiles files, RestApi api, Accounts accounts, Runnable applyParameters) {
  /**
   * The value is the cluster's UUID and not a flag, because a restore also restores this setting
   * from the original cluster.
   */
  private static final String INITIALIZED_SETTING = "cluster.metadata.upm.initialized";

  private static final String INITIALIZED_FILE = "cluster-initialized";

  boolean isDone() {
    return Files.exists(files.state(INITIALIZED_FILE));
  }

  /**
   * Takes the next step of the setup. Returns what it waits for, or empty if the setup is complete.
   */
  Optional<String> advance(LocalClusterState state, Map<String, String> settings) {
    if (!state.clusterUuid().equals(settings.get(INITIALIZED_SETTING))) {
      Optional<String> waitReason = isDone() ? Optional.empty() : setUp(state);
      if (waitReason.isPresent()) {
        return waitReason;
      }
      new ClusterSettings(api).set(INITIALIZED_SETTING, state.clusterUuid());
    }
    new PendingRestore(files).discard();
    FlatFile.writeText(files.state(INITIALIZED_FILE), "true");
    return Optional.empty();
  }

  private Optional<String> setUp(LocalClusterState state) {
    String set = ElasticsearchEngine.clusterName(files.instance());
    String responsible =
        state.master().matches(Pattern.quote(set) + "-\\d+") ? state.master() : set + "-0";
    if (!responsible.equals(files.instance().identity().unit())) {
      return Optional.of("%s is setting up the cluster".formatted(responsible));
    }
    Optional<String> waitReason = new PendingRestore(files).advance();
    if (waitReason.isEmpty()) {
      // A restore replaces the cluster settings, so the parameters follow it. They precede the
      // administrator, because the security index may need them, such as higher disk watermarks.
      applyParameters.run();
      new AdminPassword(accounts).setUpCluster(files.instance(), api);
      new PendingRestore(files).resetShardLimit(api);
    }
    return waitReason;
  }
}
