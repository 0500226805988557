package io.upm.hub;

import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.NamedRights;
import io.upm.hub.store.HubDatabase;
import java.util.Map;

/** The part of the hub that works with Kubernetes. */
public interface HubFeatures extends AutoCloseable {
  /** Starts the features. */
  @FunctionalInterface
  interface Factory {
    /** The store is migrated at the same time, so a query waits until that has finished. */
    HubFeatures start(
        HubSettings settings, AuditTrail audit, ChangeFeed feed, HubDatabase database);
  }

  HubAccess access();

  void addRoutes(ApiRoutes routes);

  /** Starts the background work, such as runs. The store is migrated by then. */
  default void startWork() {}

  NamedRights rights();

  /** Returns the decoded entries of the Secret {@code upm-hub-login}; none if it is absent. */
  Map<String, String> loginSecret();

  /** Returns whether the features can answer requests. */
  boolean ready();

  /** Returns values for {@code /metrics}, by the full name of the metric. */
  Map<String, Long> gauges();

  @Override
  void close();
}
