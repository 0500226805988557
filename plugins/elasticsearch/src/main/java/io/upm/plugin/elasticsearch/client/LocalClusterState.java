package io.upm.plugin.elasticsearch.client;

import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;

/**
 * The cluster state that one node has applied last.
 *
 * @param master the name of the elected master; empty if the node has none
 */
public record LocalClusterState(String clusterUuid, String master, long version) {
  /**
   * Reads the node's local state without waiting for a master. From 9.2 on the API is always local,
   * and the parameter {@code local} is deprecated.
   */
  public static LocalClusterState read(RestApi api, EngineVersion version) {
    return read(api, version.atLeast("9.2") ? "" : "&local=true");
  }

  /** Returns the cluster's UUID, and fails if the node has no master. */
  public static String requireClusterUuid(RestApi api) {
    LocalClusterState state = read(api, "&master_timeout=1s");
    if (!state.hasMaster()) {
      throw PluginException.retryable("The cluster has no elected master.", null);
    }
    return state.clusterUuid();
  }

  private static LocalClusterState read(RestApi api, String options) {
    RestResponse response =
        api.send(
            "GET",
            "/_cluster/state/version,master_node,nodes,blocks?filter_path=cluster_uuid,version,master_node,nodes.*.name,blocks.global"
                + options);
    if (response.body().contains("state not recovered")) {
      // While the cluster state is not recovered, Elasticsearch 9 fails the request, and the other
      // versions list the block. The node serves no requests meanwhile.
      return new LocalClusterState("", "", 0);
    }
    JsonValue state = response.requireSuccess();
    return new LocalClusterState(
        state.text("cluster_uuid"),
        state.text("nodes", state.text("master_node"), "name"),
        state.number("version"));
  }

  public boolean hasMaster() {
    return !master.isEmpty();
  }
}
