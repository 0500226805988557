package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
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
final class Spreading {
  /** The maximum number of slots in one step. A slow step ends earlier. */
  private static final int MOST = 512;

  private final SeenCluster cluster;
  private final List<String> heads;

  private Spreading(SeenCluster cluster) {
    this.cluster = cluster;
    this.heads = List.copyOf(cluster.heads().values());
  }

  static Optional<Decision> next(SeenCluster cluster) {
    var spreading = new Spreading(cluster);
    return Unfinished.next(cluster)
        .or(spreading::giveOut)
        .or(() -> spreading.canMove() ? spreading.move() : Optional.empty());
  }

  /** Assigns slots only when all servers are reachable, because an unreachable one may own them. */
  private Optional<Decision> giveOut() {
    Slots free = cluster.table().unassigned();
    if (free.isEmpty() || !cluster.isComplete() || !areAllHeadsKnown()) {
      return Optional.empty();
    }
    Map<String, Integer> quotas = Quotas.of(heads, cluster.table());
    return heads.stream()
        .filter(id -> missing(quotas, id) > 0)
        .findFirst()
        .flatMap(cluster::known)
        .map(head ->
            new Perform(
                ClusterSteps.addSlots(
                    head,
                    free.first(missing(quotas, head.id())),
                    "%d slots are unassigned".formatted(free.count()))));
  }

  private boolean areAllHeadsKnown() {
    return cluster.heads().size() == cluster.situation().spec().members().size()
        && heads.stream().allMatch(id -> cluster.known(id).isPresent());
  }

  private boolean canMove() {
    return cluster.table().unassigned().isEmpty()
        && areAllHeadsKnown()
        && cluster.table().owners().stream().allMatch(id -> cluster.known(id).isPresent());
  }

  private Optional<Decision> move() {
    Facts facts = cluster.situation().facts();
    Map<String, Integer> quotas = quotas(facts);
    boolean due = heads.stream().anyMatch(id -> count(id) == 0) || !heads.containsAll(owners());
    if (!due && !facts.isSpreading()) {
      return Optional.empty();
    }
    if (!facts.isSpreading()) {
      return Optional.of(
          cluster.situation().remember(facts.spreading(), "slots must be rebalanced"));
    }
    Comparator<String> need = Comparator.comparingInt(id -> missing(quotas, id));
    String from = owners().stream().min(need).orElseThrow();
    String to = heads.stream().max(need).orElseThrow();
    int most = Math.min(MOST, movable(from).count());
    int number = Math.min(most, Math.min(-missing(quotas, from), missing(quotas, to)));
    return Optional.of(
        number > 0
            ? move(cluster.known(from).orElseThrow(), cluster.known(to).orElseThrow(), number)
            : cluster.situation().remember(facts.spread(), "slots are balanced"));
  }

  /** The masters that have slots that can be migrated. */
  private List<String> owners() {
    return cluster.table().owners().stream().filter(id -> !movable(id).isEmpty()).toList();
  }

  private Slots movable(String id) {
    return cluster.situation().seen().held().keySet().stream()
        .map(slot -> Slots.range(slot, slot))
        .reduce(cluster.table().of(id), Slots::minus);
  }

  /** Uses the approved proposal if it matches the current shards, and an even split otherwise. */
  private Map<String, Integer> quotas(Facts facts) {
    return facts
        .approved()
        .filter(approved -> approved.slots().keySet().equals(cluster.heads().keySet()))
        .map(approved ->
            cluster.heads().entrySet().stream()
                .collect(
                    Collectors.toMap(
                        Map.Entry::getValue,
                        head -> approved.slots().getOrDefault(head.getKey(), 0))))
        .orElseGet(() -> Quotas.of(heads, cluster.table()));
  }

  /** A new server rejects commands until it knows the owners of all slots. */
  private boolean wouldRefuse(Known to) {
    return !to.state().serving()
        && cluster.servers().stream().anyMatch(one -> one.state().serving());
  }

  private Decision move(Known from, Known to, int number) {
    if (wouldRefuse(to)) {
      return cluster
          .situation()
          .waitShortly("%s knows the owners of all slots".formatted(to.name()));
    }
    return new Perform(
        ClusterSteps.move(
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
  private int missing(Map<String, Integer> quotas, String id) {
    return quotas.getOrDefault(id, 0) - count(id);
  }
}
