package io.upm.plugin.redis.cluster;

import io.upm.spi.topology.Memory;
import java.util.Optional;

/** Typed access to a cluster's persisted facts in {@code status.facts}. */
record ClusterFacts(Memory memory) {
  /** Slots have been assigned before, so there may be data. */
  private static final String BOOTSTRAPPED = "founded";

  /**
   * A rebalance is in progress. Otherwise slots stay where they are, also after a manual migration.
   */
  private static final String REBALANCING = "spreading";

  /** Prefix of a server's name. The value is its node ID, for when it is unreachable. */
  private static final String ID = "id.";

  /** Prefix of a server's name. The value is its announcement from before UPM changed it. */
  private static final String ANNOUNCED = "announced.";

  /** Prefix of a rebalance criterion. The value is the proposal that was shown to the user. */
  private static final String PROPOSAL = "proposal.";

  private static final String YES = "yes";

  boolean isBootstrapped() {
    return memory.facts().containsKey(BOOTSTRAPPED);
  }

  ClusterFacts withBootstrapped() {
    return with(BOOTSTRAPPED, YES);
  }

  boolean isRebalancing() {
    return memory.facts().containsKey(REBALANCING);
  }

  ClusterFacts withRebalancing() {
    return with(REBALANCING, YES);
  }

  ClusterFacts withRebalancing(RebalanceProposal approved) {
    return with(REBALANCING, approved.toString());
  }

  /** The approved proposal that the rebalance in progress follows, if any. */
  Optional<RebalanceProposal> approved() {
    return memory
        .fact(REBALANCING)
        .filter(value -> !value.equals(YES))
        .map(RebalanceProposal::parse);
  }

  boolean hasProposal() {
    return proposalKey().isPresent();
  }

  private Optional<String> proposalKey() {
    return memory.facts().keySet().stream().filter(name -> name.startsWith(PROPOSAL)).findFirst();
  }

  Optional<RebalanceProposal> proposal(String by) {
    return memory
        .fact(PROPOSAL + by)
        .filter(value -> !value.equals(YES))
        .map(RebalanceProposal::parse);
  }

  /** Whether the requested rebalance was approved. A later imbalance doesn't start another one. */
  boolean isFulfilled(String by) {
    return YES.equals(memory.facts().get(PROPOSAL + by));
  }

  ClusterFacts withFulfilled(String by) {
    return with(PROPOSAL + by, YES);
  }

  ClusterFacts withProposal(String by, RebalanceProposal proposal) {
    return withoutProposal().with(PROPOSAL + by, proposal.toString());
  }

  ClusterFacts withoutProposal() {
    return proposalKey().map(this::without).orElse(this);
  }

  ClusterFacts withoutRebalancing() {
    return without(REBALANCING);
  }

  Optional<String> id(String name) {
    return memory.fact(ID + name);
  }

  ClusterFacts withId(String name, String id) {
    return with(ID + name, id);
  }

  ClusterFacts withoutId(String name) {
    return without(ID + name);
  }

  Optional<Announcement> announced(String name) {
    return memory.fact(ANNOUNCED + name).map(Announcement::parse);
  }

  ClusterFacts withAnnounced(String name, Announcement announcement) {
    return with(ANNOUNCED + name, announcement.toString());
  }

  ClusterFacts withoutAnnounced(String name) {
    return without(ANNOUNCED + name);
  }

  Optional<String> name(String id) {
    return memory.facts().entrySet().stream()
        .filter(fact -> fact.getKey().startsWith(ID) && fact.getValue().equals(id))
        .map(fact -> fact.getKey().substring(ID.length()))
        .findFirst();
  }

  private ClusterFacts with(String name, String value) {
    return new ClusterFacts(memory.with(name, value));
  }

  private ClusterFacts without(String name) {
    return new ClusterFacts(memory.without(name));
  }
}
