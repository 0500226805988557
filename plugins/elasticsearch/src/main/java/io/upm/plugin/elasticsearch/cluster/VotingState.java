package io.upm.plugin.elasticsearch.cluster;

import java.util.Set;

/**
 * The master-eligible nodes of a cluster, by name.
 *
 * @param voters the committed voting configuration; a voter that has left appears by its id
 */
record VotingState(
    String master, Set<String> eligible, Set<String> voters, Set<String> exclusions) {}
