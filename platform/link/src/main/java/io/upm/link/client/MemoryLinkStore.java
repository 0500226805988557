package io.upm.link.client;

import java.net.URI;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A store in memory, for tests and benchmarks that run many links in one process. */
public final class MemoryLinkStore implements LinkStore {
  private final String clusterUid;
  private @Nullable Entry entry;

  /** Stands for a cluster of its own. */
  public MemoryLinkStore() {
    this(UUID.randomUUID().toString());
  }

  public MemoryLinkStore(String clusterUid) {
    this.clusterUid = clusterUid;
  }

  /** Does what {@code upm cluster join} does: it keeps the keys, and removes the status. */
  public synchronized MemoryLinkStore join(URI hub, String token) {
    return set(
        new LinkCredentials(
            hub.toString(),
            /* caCertificates= */ "",
            token,
            entry == null ? "" : entry.credentials().key(),
            entry == null ? "" : entry.credentials().nextKey()));
  }

  public synchronized MemoryLinkStore set(LinkCredentials credentials) {
    entry = new Entry(credentials, LinkStatus.NONE, UUID.randomUUID().toString());
    return this;
  }

  public synchronized LinkStatus status() {
    return entry == null ? LinkStatus.NONE : entry.status();
  }

  @Override
  public synchronized Optional<Entry> read() {
    return Optional.ofNullable(entry);
  }

  @Override
  public synchronized boolean replace(Entry next) {
    if (entry == null || !entry.revision().equals(next.revision())) {
      return false;
    }
    entry = new Entry(next.credentials(), next.status(), UUID.randomUUID().toString());
    return true;
  }

  @Override
  public String clusterUid() {
    return clusterUid;
  }
}
