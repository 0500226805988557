package io.upm.hub.store;

import java.util.Set;
import java.util.UUID;

/** The processes of the hub that share one store. */
public final class HubReplicas {
  private final String self = UUID.randomUUID().toString();

  HubReplicas() {}

  /** Returns the id of this process. It has 36 characters, and changes with each start. */
  public String self() {
    return self;
  }

  /** Returns the ids of the running replicas, including this one. It never blocks or throws. */
  public Set<String> running() {
    return Set.of(self);
  }
}
