package io.upm.hub.engines.set;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.FleetCluster;
import io.upm.link.FeedItem;
import io.upm.operations.operation.MoveMark;
import java.time.Instant;

/** Keeps the source of a move from starting while its target may accept writes. */
public record MovedSourceGuard(ClusterFleet fleet) {

  /**
   * It reads the target's row, because the user may have no role there. The last row of an
   * unreachable cluster counts too, since its databases keep running.
   *
   * @throws ApiProblem if the target exists and isn't stopped
   */
  public void requireTargetStopped(MoveMark mark, String name) {
    String[] target = mark.target().split("/", 2);
    for (FleetCluster cluster : fleet.all()) {
      FeedItem.SetSummary row =
          target.length == 2 && cluster.name().equals(target[0])
              ? cluster.sets().get(target[1] + "/" + name)
              : null;
      if (row != null && SetHealth.of(row, Instant.now()) != SetHealth.STOPPED) {
        throw ApiProblem.conflict(
            "%1$s has moved to %2$s, so both would accept writes. Hibernate or delete %1$s there first.%3$s"
                .formatted(
                    name,
                    mark.target(),
                    cluster.isReachable()
                        ? ""
                        : " That cluster is unreachable. If it is lost for good, remove it from the hub."));
      }
    }
  }
}
