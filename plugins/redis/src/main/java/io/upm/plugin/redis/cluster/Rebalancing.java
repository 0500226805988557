package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.Proposal.Load;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Rebalance;
import io.upm.spi.topology.Decision;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Rebalances slots at the user's request. It first publishes a proposal, and executes exactly that
 * proposal once it is approved. Has no side effects.
 */
final class Rebalancing {
  private static final long MIB = 1L << 20;

  private final SeenCluster cluster;
  private final Facts facts;

  private Rebalancing(SeenCluster cluster) {
    this.cluster = cluster;
    this.facts = cluster.situation().facts();
  }

  /** Called when there is nothing else to do or wait for. */
  static Optional<Decision> next(SeenCluster cluster) {
    var rebalancing = new Rebalancing(cluster);
    Optional<Rebalance> wish = cluster.situation().spec().rebalance();
    return wish.isPresent() ? rebalancing.next(wish.get()) : rebalancing.forget();
  }

  private Optional<Decision> forget() {
    return facts.hasProposal()
        ? remember(facts.withoutProposal(), "no rebalance is requested")
        : Optional.empty();
  }

  private Optional<Decision> next(Rebalance wish) {
    if (facts.isFulfilled(wish.by())) {
      return Optional.empty();
    }
    Map<String, Load> shards = shards();
    Optional<Proposal> made =
        facts.proposal(wish.by()).filter(one -> one.slots().keySet().equals(shards.keySet()));
    if (made.isEmpty()) {
      Proposal fresh =
          wish.by().equals(Rebalance.MEMORY) ? Proposal.byMemory(shards) : Proposal.bySlots(shards);
      return remember(facts.proposing(wish.by(), fresh), "a rebalance proposal is ready");
    }
    Proposal proposal = made.get();
    String changes = changes(shards, proposal);
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    return wish.approved().filter(proposal.id()::equals).isPresent()
        ? remember(
            facts.spreading(proposal).fulfilled(wish.by()), "the rebalance is approved: " + changes)
        : Optional.of(
            cluster
                .situation()
                .waitFor(
                    "proposal %s is approved: %s".formatted(proposal.id(), changes),
                    "set spec.rebalance.approved to %s, or remove spec.rebalance"
                        .formatted(proposal.id())));
  }

  private Optional<Decision> remember(Facts next, String reason) {
    return Optional.of(cluster.situation().remember(next, reason));
  }

  private Map<String, Load> shards() {
    var shards = new TreeMap<String, Load>();
    cluster
        .heads()
        .forEach((shard, id) ->
            shards.put(
                shard,
                new Load(
                    cluster.table().of(id).count(),
                    cluster.known(id).map(head -> head.state().memory()).orElse(0L))));
    return shards;
  }

  private static String changes(Map<String, Load> shards, Proposal proposal) {
    return proposal.slots().entrySet().stream()
        .filter(entry -> entry.getValue() != load(shards, entry.getKey()).slots())
        .map(entry -> {
          Load now = load(shards, entry.getKey());
          return "%s has %d slots (%d MiB) and would have %d"
              .formatted(entry.getKey(), now.slots(), now.bytes() / MIB, entry.getValue());
        })
        .collect(Collectors.joining("; "));
  }

  private static Load load(Map<String, Load> shards, String shard) {
    return shards.getOrDefault(shard, new Load(0, 0));
  }
}
