package io.upm.link.client;

import java.io.IOException;
import java.util.Optional;

/** Keeps a link's credentials and its status. A user may replace the credentials at any time. */
public interface LinkStore {
  /**
   * What is stored.
   *
   * @param revision changes with each write
   */
  record Entry(LinkCredentials credentials, LinkStatus status, String revision) {}

  /** Returns nothing until the cluster has been told to join a hub. */
  Optional<Entry> read() throws IOException;

  /** Writes the entry, unless the stored one has another revision. Returns whether it did. */
  boolean replace(Entry entry) throws IOException;

  /** Returns an id that no other cluster has; empty if there is none. */
  String clusterUid() throws IOException;
}
