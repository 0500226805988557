package io.upm.plugin.elasticsearch.cluster;

import java.util.Set;

/**
 * The elected master, the master-eligible nodes and the voting configuration of a cluster, by node
 * name.
 *
 * @param voters the committed voting configuration; a voter that has left appears by its node id
 * @param exclusions the voting configuration exclusions; a node whose name is unknown appears by
 *     its id
 */
record VotingState(
    String master, Set<String> masterEligible, Set<String> voters, Set<String> exclusions) {}
