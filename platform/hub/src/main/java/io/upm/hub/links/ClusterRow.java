package io.upm.hub.links;

import io.upm.hub.fleet.FleetCluster;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table of clusters. A text that is NULL there is empty here.
 *
 * @param id differs from that of a removed cluster with the same name
 */
record ClusterRow(
    String id,
    String name,
    Map<String, String> labels,
    String tokenDigest,
    @Nullable Instant tokenExpires,
    String keyDigest,
    String clusterUid,
    String linkVersion) {
  /** The id and the name of the row for the hub's own cluster. No cluster can have this name. */
  static final String LOCAL = "(local)";

  boolean isLocal() {
    return id.equals(LOCAL);
  }

  FleetCluster.Registration registration() {
    return new FleetCluster.Registration(
        isLocal() ? "" : id,
        labels,
        isLocal() || !keyDigest.isEmpty(),
        tokenExpires,
        linkVersion.isEmpty() ? null : linkVersion);
  }
}
