package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.proxy.BackendTrust;
import io.upm.plugin.kit.proxy.ProxyReports;
import io.upm.plugin.kit.proxy.ProxySteps;
import io.upm.plugin.kit.proxy.RoutingChange;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One observation of a PgbouncerSync, and what follows from it. Routing comes first, because
 * clients may be waiting for it. Pure.
 *
 * @param withOutdatedCa the proxies that lack the database's current CAs
 * @param lookup what the server said about the lookup role; empty if it wasn't asked, or didn't
 *     answer
 * @param problem why the lookup role can't be checked, if the user has to act
 */
record PgbouncerObservation(
    String topology,
    Reading<FollowedTopology> database,
    Map<String, Reading<PoolerState>> poolers,
    List<String> withOutdatedCa,
    Optional<LookupPlan> lookup,
    Optional<String> problem) {
  static final String INSTALL_LOOKUP = "install-lookup-role";

  Decision decide() {
    if (database.value().isEmpty()) {
      return ProxyReports.awaitDatabase(topology);
    }
    List<String> misrouted = ProxySteps.select(poolers, pooler -> !isRouted(pooler));
    if (!misrouted.isEmpty()) {
      PoolerState first =
          Objects.requireNonNull(poolers.get(misrouted.getFirst())).value().orElseThrow();
      return RoutingChange.decide(database.value().get(), first.routing().writes())
          .step(database.value().get(), misrouted);
    }
    if (!withOutdatedCa.isEmpty()) {
      return BackendTrust.step(withOutdatedCa);
    }
    List<String> withoutRole = ProxySteps.select(poolers, this::lacksLookupRole);
    return withoutRole.isEmpty()
        ? new Decision.Nothing()
        : ProxySteps.of(
            INSTALL_LOOKUP,
            withoutRole,
            "PgBouncer needs a role that looks up passwords in PostgreSQL.");
  }

  private boolean isRouted(PoolerState pooler) {
    return database
        .value()
        .filter(roles -> pooler.routing().following(topology, roles).equals(pooler.routing()))
        .isPresent();
  }

  private boolean lacksLookupRole(PoolerState pooler) {
    return lookup
        .filter(one -> !one.toInstall().isEmpty() || !one.role().isKnownTo(pooler))
        .isPresent();
  }

  TopologyReport report() {
    return ProxyReports.of(
        topology,
        database,
        poolers,
        (name, pooler) ->
            ProxyReports.node(
                name,
                pooler.missing(),
                Map.of("writes", ProxyReports.describeWrites(pooler.routing().writes(), database))),
        problem);
  }
}
