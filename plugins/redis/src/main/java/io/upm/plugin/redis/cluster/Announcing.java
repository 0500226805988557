package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import io.upm.spi.topology.Decision;
import java.util.Optional;

/**
 * Makes servers announce an external address while the spec has one, and restores their original
 * settings afterwards. A restart resets these settings. Has no side effects.
 */
final class Announcing {
  private final ClusterSituation situation;
  private final Known server;

  private Announcing(ClusterSituation situation, Known server) {
    this.situation = situation;
    this.server = server;
  }

  static Optional<Decision> next(SeenCluster cluster) {
    return cluster.servers().stream()
        .filter(Known::belongs)
        .flatMap(one -> new Announcing(cluster.situation(), one).next().stream())
        .findFirst();
  }

  private Optional<Decision> next() {
    Optional<Announcement> wish = Announcement.of(server.member().member());
    Optional<Announcement> former = situation.facts().announced(server.name());
    if (wish.isEmpty()) {
      return former.map(own -> isSaid(own) ? forget() : say(own, "its own address again"));
    }
    return former.isEmpty()
        ? Optional.of(remember())
        : wish.filter(one -> !isSaid(one)).map(one -> say(one, "its external address"));
  }

  private boolean isSaid(Announcement announcement) {
    return server.state().announced().equals(announcement);
  }

  private Decision say(Announcement announcement, String what) {
    return new Decision.Perform(
        ClusterSteps.announce(
            server, announcement, "%s must announce %s".formatted(server.name(), what)));
  }

  private Decision remember() {
    return situation.remember(
        situation.facts().withAnnounced(server.name(), server.state().announced()),
        "%s is about to announce another address".formatted(server.name()));
  }

  private Decision forget() {
    return situation.remember(
        situation.facts().withoutAnnounced(server.name()),
        "%s announces its own address".formatted(server.name()));
  }
}
