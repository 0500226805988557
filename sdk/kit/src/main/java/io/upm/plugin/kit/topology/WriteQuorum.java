package io.upm.plugin.kit.topology;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The quorum arithmetic that proves a failover safe.
 *
 * <p>Of <i>n</i> servers that may acknowledge a write, <i>k</i> must do so. Any <i>n − k + 1</i> of
 * them include one that has each acknowledged write. Once they stop acknowledging, the source can't
 * get another write acknowledged, wherever it is and whoever reaches it (R + W &gt; N).
 *
 * <p>This holds only if a server is recorded <em>before</em> it may acknowledge, and if the
 * recorded number of required acks never exceeds the one in force. The plugin decides which servers
 * are in-sync replicas, meaning that they still have everything that they acknowledged.
 *
 * @param confirmers the servers that may acknowledge writes, without the source
 * @param needed the required acks; with 0, a write may be on no replica and nothing is proven
 */
public record WriteQuorum(Set<String> confirmers, int needed) {
  public WriteQuorum {
    confirmers = Collections.unmodifiableSet(new LinkedHashSet<>(confirmers));
  }

  /** Returns the smallest majority of the voters. */
  public static int majority(int voters) {
    return voters / 2 + 1;
  }

  /**
   * Returns the acknowledging servers that are not among these in-sync replicas, in their original
   * order. They are either unreachable, or reachable but not in sync.
   */
  public Set<String> unheard(Collection<String> inSyncReplicas) {
    var missing = new LinkedHashSet<>(confirmers);
    missing.removeAll(inSyncReplicas);
    return missing;
  }

  /**
   * Whether these in-sync replicas hold every acknowledged write, and too few other servers remain
   * to acknowledge a new one. A replica that is not in {@link #confirmers} doesn't count.
   */
  public boolean isProvenBy(Collection<String> inSyncReplicas) {
    // A write has k acks, so fewer than k missing servers can't have given all of them.
    return unheard(inSyncReplicas).size() < needed;
  }
}
