package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.backup.PendingRestore;
import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.security.AdminPassword;
import io.upm.spi.instance.Accounts;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;

/**
 * Does what a new cluster needs before it serves: the restore, if there is one, and the
 * administrator. The master's agent does it, and then marks the cluster, which the other agents
 * wait for.
 */
record ClusterSetup(NodeFiles files, RestApi api, Accounts accounts) {
  /** Its value is the cluster's UUID, because a restore brings the mark of the original cluster. */
  private static final String MARK = "cluster.metadata.upm.initialized";

  private static final String DONE = "cluster-initialized";

  boolean isDone() {
    return Files.exists(files.state(DONE));
  }

  /** Takes the next step, and returns what the cluster waits for. */
  Optional<String> advance(LocalClusterState state, Map<String, String> settings) {
    if (!state.clusterUuid().equals(settings.get(MARK))) {
      Optional<String> awaited = isDone() ? Optional.empty() : setUp(state);
      if (awaited.isPresent()) {
        return awaited;
      }
      new ClusterSettings(api).set(MARK, state.clusterUuid());
    }
    new PendingRestore(files).discard();
    FlatFile.writeText(files.state(DONE), "true");
    return Optional.empty();
  }

  private Optional<String> setUp(LocalClusterState state) {
    if (!state.master().equals(files.instance().identity().unit())) {
      return Optional.of("%s is setting up the cluster".formatted(state.master()));
    }
    Optional<String> awaited = new PendingRestore(files).advance();
    if (awaited.isEmpty()) {
      new AdminPassword(accounts).setUpCluster(files.instance(), api);
    }
    return awaited;
  }
}
