package io.upm.hub.fleet;

import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.store.HubDatabase;
import java.net.URI;
import java.time.InstantSource;
import java.util.Optional;

/**
 * What the packages that build on the fleet have in common.
 *
 * @param publicUrl the origin that browsers and links use, if it is configured
 */
public record FleetServices(
    ClusterFleet fleet,
    HubDatabase database,
    AuditTrail audit,
    ChangeFeed feed,
    AccountDirectory accounts,
    Optional<URI> publicUrl,
    InstantSource clock) {}
