package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Assigns unassigned slots, and rebalances the others. A rebalance starts when a shard's master has
 * no slots or another server has some, and continues until every master has its quota. Otherwise
 * slots stay where they are. Has no side effects.
 */
final class SlotDistribution {
  /** The maximum number of slots in one step. A slow step ends earlier. */
  private static final int MAX_SLOTS_PER_STEP = 512;

  private final ClusterView cluster;
  private final List<String> masters;

  private SlotDistribution(ClusterView cluster) {
    this.cluster = cluster;
    this.masters = List.copyOf(cluster.masters().values());
  }

  static Optional<Decision> next(ClusterView cluster) {
    var distribution = new SlotDistribution(cluster);
    return InterruptedMigrations.next(cluster)
        .or(distribution::assignUnassigned)
        .or(() -> distribution.canMigrate() ? distribution.migrate() : Optional.empty());
  }

  /** Assigns slots only when all servers are reachable, because an unreachable one may own them. */
  private Optional<Decision> assignUnassigned() {
    Slots free = cluster.table().unassigned();
    if (free.isEmpty() || !cluster.allMembersJoined() || !allMastersReachable()) {
      return Optional.empty();
    }
    Map<String, Integer> quotas = SlotQuotas.of(masters, cluster.table());
    return masters.stream()
        .filter(id -> deficit(quotas, id) > 0)
        .findFirst()
        .flatMap(cluster::reachable)
        .map(master ->
            new Perform(
                ClusterSteps.addSlots(
                    master,
                    free.first(deficit(quotas, master.id())),
                    "%d slots are unassigned".formatted(free.count()))));
  }

  private boolean allMastersReachable() {
    return cluster.masters().size() == cluster.situation().spec().members().size()
        && masters.stream().allMatch(id -> cluster.reachable(id).isPresent());
  }

  private boolean canMigrate() {
    return cluster.table().unassigned().isEmpty()
        && allMastersReachable()
        && cluster.table().owners().stream().allMatch(id -> cluster.reachable(id).isPresent());
  }

  private Optional<Decision> migrate() {
    ClusterFacts facts = cluster.situation().facts();
    Map<String, Integer> quotas = quotas(facts);
    boolean due = masters.stream().anyMatch(id -> count(id) == 0) || !masters.containsAll(owners());
    if (!due && !facts.isRebalancing()) {
      return Optional.empty();
    }
    if (!facts.isRebalancing()) {
      return Optional.of(
          cluster.situation().remember(facts.withRebalancing(), "slots must be rebalanced"));
    }
    Comparator<String> byDeficit = Comparator.comparingInt(id -> deficit(quotas, id));
    String from = owners().stream().min(byDeficit).orElseThrow();
    String to = masters.stream().max(byDeficit).orElseThrow();
    int limit = Math.min(MAX_SLOTS_PER_STEP, movable(from).count());
    int number = Math.min(limit, Math.min(-deficit(quotas, from), deficit(quotas, to)));
    return Optional.of(
        number > 0
            ? migrate(
                cluster.reachable(from).orElseThrow(), cluster.reachable(to).orElseThrow(), number)
            : cluster.situation().remember(facts.withoutRebalancing(), "slots are balanced"));
  }

  /** The masters that have slots that can be migrated. */
  private List<String> owners() {
    return cluster.table().owners().stream().filter(id -> !movable(id).isEmpty()).toList();
  }

  private Slots movable(String id) {
    return cluster.situation().observation().blockedSlots().keySet().stream()
        .map(slot -> Slots.range(slot, slot))
        .reduce(cluster.table().of(id), Slots::minus);
  }

  /** Uses the approved proposal if it matches the current shards, and an even split otherwise. */
  private Map<String, Integer> quotas(ClusterFacts facts) {
    return facts
        .approved()
        .filter(approved -> approved.slots().keySet().equals(cluster.masters().keySet()))
        .map(approved ->
            cluster.masters().entrySet().stream()
                .collect(
                    Collectors.toMap(
                        Map.Entry::getValue,
                        master -> approved.slots().getOrDefault(master.getKey(), 0))))
        .orElseGet(() -> SlotQuotas.of(masters, cluster.table()));
  }

  /** A new server rejects commands until it knows the owners of all slots. */
  private boolean wouldRejectClients(ReachableServer to) {
    return !to.state().serving()
        && cluster.servers().stream().anyMatch(one -> one.state().serving());
  }

  private Decision migrate(ReachableServer from, ReachableServer to, int number) {
    if (wouldRejectClients(to)) {
      return cluster
          .situation()
          .waitShortly("%s knows the owners of all slots".formatted(to.name()));
    }
    return new Perform(
        ClusterSteps.migrateSlots(
            from,
            to,
            movable(from.id()).last(number),
            !from.belongs()
                ? "%s is being removed".formatted(from.name())
                : "%s has %d slots, %s has %d"
                    .formatted(from.name(), count(from.id()), to.name(), count(to.id()))));
  }

  private int count(String id) {
    return cluster.table().of(id).count();
  }

  /** How many slots the master lacks; negative if it has too many. */
  private int deficit(Map<String, Integer> quotas, String id) {
    return quotas.getOrDefault(id, 0) - count(id);
  }
}
