package io.upm.plugin.elasticsearch.client;

/** Interprets the response of {@code GET /_cluster/health}. */
public final class ClusterHealth {
  private ClusterHealth() {}

  /** A shard isn't initializing yet while the master still asks the nodes for its copies. */
  public static boolean isRecovering(JsonValue health) {
    return health.number("initializing_shards") + health.number("number_of_in_flight_fetch") > 0;
  }
}
