package io.upm.hub.engines.database;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiReply;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.operation.UpgradeCheck;
import io.upm.operations.planner.UpgradePlanner;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Starts the check of an upgrade, which changes no spec, and shows its result. */
public record UpgradeCheckRoutes(RequestedSet.Finder sets) {
  private static final String CHECK = ClusterRoutes.UNIT_SET + "/upgrade-check";

  private record LastCheck(@Nullable UpgradeCheck check) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(CHECK, this::read);
    routes.post(CHECK, this::start);
  }

  private ApiReply read(ApiCall call) {
    RequestedSet set = sets.of(call);
    return ApiReply.ok(
        new LastCheck(
            UpgradeCheck.of(set.set())
                .map(check -> check.withMessage(set.visibleOutput(check.message())))
                .orElse(null)));
  }

  /** It takes no image, which would run with the set's Secrets without an upgrade's approval. */
  private PlannedChange start(ApiCall call) {
    String version = call.fields("version").requiredVersion("version");
    RequestedSet set = sets.of(call);
    return set.change("operation.check-upgrade")
        .following(
            new UpgradePlanner(set.planner(), version, /* image= */ Optional.empty())
                .check(UUID.randomUUID().toString()))
        .varies("metadata.annotations")
        .describe(
            "Check the upgrade of %s to %s.".formatted(set.name(), version),
            ShellCommand.upm("upgrade", set.name(), "--to", version, "--check").in(set.project()));
  }
}
