package io.upm.plugin.elasticsearch.client;

import io.upm.plugin.elasticsearch.config.JsonValue;

/** Interprets the response of {@code GET /_cluster/health}. */
public final class ClusterHealth {
  private ClusterHealth() {}

  /**
   * Returns whether shards are recovering. Pending fetches count too, because a shard isn't
   * initializing yet while the master asks the nodes for its copies.
   */
  public static boolean isRecovering(JsonValue health) {
    return health.number("initializing_shards") + health.number("number_of_in_flight_fetch") > 0;
  }
}
