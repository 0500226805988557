package io.upm.plugin.postgresql.replication;

import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * What was learned from all servers.
 *
 * @param managed those with an agent
 * @param torn those whose rewind was interrupted, so that they can't start
 * @param refusals the errors of those that answered with one
 */
record PostgresObservation(
    Instant at,
    Map<String, Reading<PostgresState>> servers,
    Set<String> managed,
    Set<String> torn,
    Map<String, LoginRefusal> refusals) {}
