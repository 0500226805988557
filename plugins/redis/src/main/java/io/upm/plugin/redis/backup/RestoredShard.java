package io.upm.plugin.redis.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.cluster.ClusterLayout;
import io.upm.plugin.redis.cluster.LostSlots;
import io.upm.plugin.redis.cluster.ShardMaster;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A unit's part in the restore of a {@link ClusterBackup}. The first unit of each shard gets a
 * snapshot, and the others start empty.
 *
 * <p>Each restored master gets a {@code nodes.conf} with all masters and their slots. So they are
 * one cluster from the start, and no slot is ever free to be assigned elsewhere. They lack each
 * other's addresses, as after a restart of all Pods, and the topology reconnects them.
 *
 * <p>{@link LostSlots} of a running cluster get the snapshot that has exactly those slots.
 *
 * @param index the shard's position in the backup
 */
record RestoredShard(int index, List<String> nodesFile) {
  /** Returns empty if the unit starts without data. */
  static Optional<RestoredShard> find(FoundBackup backup, ActionContext context) {
    Instance instance = context.instance();
    List<String> slots =
        List.of(backup.manifest().position().getOrDefault(ClusterBackup.SLOTS, "").split(";", -1));
    if (!slots.stream().allMatch(ranges -> ranges.matches("[-\\d ]+"))) {
      throw backup.refusal("a backup whose manifest lists the slots of its shards");
    }
    List<Integer> firstUnits = ClusterLayout.firstUnits(instance.peers().size());
    if (!RedisEngine.isCluster(instance.mode()) || firstUnits.size() < slots.size()) {
      throw PluginException.user(
          "Backup %s has %d shards. Restore it into a new UnitSet in mode cluster with at least %d units."
              .formatted(backup.place(), slots.size(), ClusterLayout.minimumUnits(slots.size())));
    }
    RedisLogin login = RedisLogin.administrator(instance, context.accounts());
    Optional<LostSlots> lost = LostSlots.find(instance, login);
    if (lost.isPresent()) {
      return Optional.of(replacing(lost.get(), slots, backup));
    }
    Instance.Identity self = instance.identity();
    String origin = backup.place() + self.namespace() + "/" + self.set();
    return Optional.of(firstUnits.indexOf(self.ordinal()))
        .filter(index -> index >= 0 && index < slots.size())
        .filter(index -> !ShardMaster.isSuperseded(nodeId(origin, index), instance, login))
        .map(index -> new RestoredShard(index, nodesFile(index, slots, origin)));
  }

  private static RestoredShard replacing(LostSlots lost, List<String> slots, FoundBackup backup) {
    if (!slots.contains(lost.slots())) {
      throw PluginException.user(
          ("Backup %s has no shard with exactly the lost slots %s, because slots have moved since."
                  + " Choose a later backup, or restore into a new UnitSet.")
              .formatted(backup.place(), lost.slots()));
    }
    return new RestoredShard(slots.indexOf(lost.slots()), lost.nodesFile());
  }

  private static List<String> nodesFile(int index, List<String> slots, String origin) {
    var lines = new ArrayList<String>();
    for (int shard = 0; shard < slots.size(); shard++) {
      // Redis accepts a node's new address from gossip only after its old one has failed, so it
      // must have one.
      lines.add(
          "%s %s - 0 0 %d connected %s"
              .formatted(
                  nodeId(origin, shard),
                  shard == index ? ":0@0 myself,master" : "127.0.0.1:1@1 master",
                  shard + 1,
                  slots.get(shard)));
    }
    lines.add("vars currentEpoch %d lastVoteEpoch 0".formatted(slots.size()));
    return lines;
  }

  /** All units derive the same IDs, which differ from those of the original and of other copies. */
  private static String nodeId(String origin, int shard) {
    return UUID.nameUUIDFromBytes((origin + "/" + shard).getBytes(StandardCharsets.UTF_8))
            .toString()
            .replace("-", "")
        + "%08x".formatted(shard);
  }
}
