package io.upm.plugin.redis.cluster;

import io.upm.spi.topology.Memory;
import java.util.Optional;

/** Typed access to a cluster's persisted facts in {@code status.facts}. */
record Facts(Memory memory) {
  /** Slots have been assigned before, so there may be data. */
  private static final String FOUNDED = "founded";

  /**
   * A rebalance is in progress. Otherwise slots stay where they are, also after a manual migration.
   */
  private static final String SPREADING = "spreading";

  /** Prefix of a server's name. The value is its node ID, for when it is unreachable. */
  private static final String ID = "id.";

  /** Prefix of a server's name. The value is its announcement from before UPM changed it. */
  private static final String ANNOUNCED = "announced.";

  /** Prefix of a rebalance criterion. The value is the proposal that was shown to the user. */
  private static final String PROPOSAL = "proposal.";

  private static final String YES = "yes";

  boolean isFounded() {
    return memory.facts().containsKey(FOUNDED);
  }

  Facts founded() {
    return with(FOUNDED, YES);
  }

  boolean isSpreading() {
    return memory.facts().containsKey(SPREADING);
  }

  Facts spreading() {
    return with(SPREADING, YES);
  }

  Facts spreading(Proposal approved) {
    return with(SPREADING, approved.toString());
  }

  /** The approved proposal that the rebalance in progress follows, if any. */
  Optional<Proposal> approved() {
    return memory.fact(SPREADING).filter(value -> !value.equals(YES)).map(Proposal::parse);
  }

  boolean hasProposal() {
    return proposalName().isPresent();
  }

  private Optional<String> proposalName() {
    return memory.facts().keySet().stream().filter(name -> name.startsWith(PROPOSAL)).findFirst();
  }

  Optional<Proposal> proposal(String by) {
    return memory.fact(PROPOSAL + by).filter(value -> !value.equals(YES)).map(Proposal::parse);
  }

  /** Whether the requested rebalance was approved. A later imbalance doesn't start another one. */
  boolean isFulfilled(String by) {
    return YES.equals(memory.facts().get(PROPOSAL + by));
  }

  Facts fulfilled(String by) {
    return with(PROPOSAL + by, YES);
  }

  Facts proposing(String by, Proposal proposal) {
    return withoutProposal().with(PROPOSAL + by, proposal.toString());
  }

  Facts withoutProposal() {
    return proposalName().map(this::without).orElse(this);
  }

  Facts spread() {
    return without(SPREADING);
  }

  Optional<String> id(String name) {
    return memory.fact(ID + name);
  }

  Facts withId(String name, String id) {
    return with(ID + name, id);
  }

  Facts withoutId(String name) {
    return without(ID + name);
  }

  Optional<Announcement> announced(String name) {
    return memory.fact(ANNOUNCED + name).map(Announcement::parse);
  }

  Facts withAnnounced(String name, Announcement announcement) {
    return with(ANNOUNCED + name, announcement.toString());
  }

  Facts withoutAnnounced(String name) {
    return without(ANNOUNCED + name);
  }

  Optional<String> name(String id) {
    return memory.facts().entrySet().stream()
        .filter(fact -> fact.getKey().startsWith(ID) && fact.getValue().equals(id))
        .map(fact -> fact.getKey().substring(ID.length()))
        .findFirst();
  }

  private Facts with(String name, String value) {
    return new Facts(memory.with(name, value));
  }

  private Facts without(String name) {
    return new Facts(memory.without(name));
  }
}
