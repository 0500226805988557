package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.topology.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Reports the highest timeline that the archive had when this agent started. A set that is restored
 * from volume snapshots has forgotten its later timelines, and must not use their numbers again.
 */
public final class ArchivedTimeline {
  private static final String FACT = "archivedTimeline";
  private static final String READING = "reading";

  private final AgentContext agent;
  private volatile @Nullable Long highest;

  ArchivedTimeline(AgentContext agent) {
    this.agent = agent;
  }

  /** Returns the highest timeline that the agents report, or empty while it is still being read. */
  public static OptionalInt reportedBy(List<Node> nodes) {
    List<Node> managed = nodes.stream().filter(Node::managed).toList();
    List<String> facts = managed.stream().flatMap(node -> node.fact(FACT).stream()).toList();
    // An agent reports a health without facts until its first probe.
    boolean noAgentHasReported =
        !managed.isEmpty()
            && managed.stream().allMatch(node -> node.health().filter(Health::alive).isEmpty());
    // One answer is enough, because a rollout to another BackupStore stops after one unit while
    // there is no primary.
    boolean isUnread =
        facts.contains(READING)
            && managed.stream().noneMatch(ArchivedTimeline::hasReadArchiveOfSet);
    return isUnread || noAgentHasReported
        ? OptionalInt.empty()
        : OptionalInt.of(
            facts.stream()
                .filter(fact -> !fact.equals(READING))
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(0));
  }

  /** A unit that was never in sync may have other data, and thus another archive. */
  private static boolean hasReadArchiveOfSet(Node node) {
    return node.fact(FACT).filter(fact -> !fact.equals(READING)).isPresent()
        && node.fact("standing").filter(marker -> marker.startsWith("whole:")).isPresent();
  }

  void readOnce(LogArchiveSettings settings, Path data) {
    if (highest == null) {
      ObjectStore store = settings.store(agent);
      highest =
          new WalArchive(settings.backupLocation(store), ArchiveGeneration.of(data), store)
              .highestTimeline();
    }
  }

  /**
   * There is no timeout, because a guess could mix two histories in the archive. Data that was just
   * created, restored or seeded has an empty archive, so it doesn't wait for the object store.
   */
  Health addTo(Health health, Instance instance) {
    if (highest != null) {
      return health.withFact(FACT, String.valueOf(highest));
    }
    return ReadyWal.of(instance).isMarkedInSync() ? health.withFact(FACT, READING) : health;
  }
}
