package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.RebalanceProposal.Load;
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
final class RequestedRebalance {
  private static final long MIB = 1L << 20;

  private final ClusterView cluster;
  private final ClusterFacts facts;

  private RequestedRebalance(ClusterView cluster) {
    this.cluster = cluster;
    this.facts = cluster.situation().facts();
  }

  /** Called when there is nothing else to do or wait for. */
  static Optional<Decision> next(ClusterView cluster) {
    var rebalancing = new RequestedRebalance(cluster);
    Optional<Rebalance> request = cluster.situation().spec().rebalance();
    return request.isPresent() ? rebalancing.next(request.get()) : rebalancing.discardProposal();
  }

  private Optional<Decision> discardProposal() {
    return facts.hasProposal()
        ? remember(facts.withoutProposal(), "no rebalance is requested")
        : Optional.empty();
  }

  private Optional<Decision> next(Rebalance request) {
    if (facts.isFulfilled(request.by())) {
      return Optional.empty();
    }
    Map<String, Load> shards = shards();
    Optional<RebalanceProposal> recorded =
        facts.proposal(request.by()).filter(one -> one.slots().keySet().equals(shards.keySet()));
    if (recorded.isEmpty()) {
      RebalanceProposal fresh =
          request.by().equals(Rebalance.MEMORY)
              ? RebalanceProposal.byMemory(shards)
              : RebalanceProposal.bySlots(shards);
      return remember(facts.withProposal(request.by(), fresh), "a rebalance proposal is ready");
    }
    RebalanceProposal proposal = recorded.get();
    String changes = changes(shards, proposal);
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    return request.approved().filter(proposal.id()::equals).isPresent()
        ? remember(
            facts.withRebalancing(proposal).withFulfilled(request.by()),
            "the rebalance is approved: " + changes)
        : Optional.of(
            cluster
                .situation()
                .waitFor(
                    "proposal %s is approved: %s".formatted(proposal.id(), changes),
                    "set spec.rebalance.approved to %s, or remove spec.rebalance"
                        .formatted(proposal.id())));
  }

  private Optional<Decision> remember(ClusterFacts next, String reason) {
    return Optional.of(cluster.situation().remember(next, reason));
  }

  private Map<String, Load> shards() {
    var shards = new TreeMap<String, Load>();
    cluster
        .masters()
        .forEach((shard, id) ->
            shards.put(
                shard,
                new Load(
                    cluster.table().of(id).count(),
                    cluster.reachable(id).map(master -> master.state().memory()).orElse(0L))));
    return shards;
  }

  private static String changes(Map<String, Load> shards, RebalanceProposal proposal) {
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
