package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.Optional;

/**
 * Makes servers announce an external address while the spec has one, and restores their original
 * settings afterwards. A restart resets these settings. Has no side effects.
 */
final class ExternalAnnouncements {
  private final ClusterSituation situation;
  private final ReachableServer server;

  private ExternalAnnouncements(ClusterSituation situation, ReachableServer server) {
    this.situation = situation;
    this.server = server;
  }

  static Optional<Decision> next(ClusterView cluster) {
    return cluster.servers().stream()
        .filter(ReachableServer::belongs)
        .flatMap(one -> new ExternalAnnouncements(cluster.situation(), one).next().stream())
        .findFirst();
  }

  private Optional<Decision> next() {
    Optional<Announcement> desired = Announcement.of(server.member().member());
    Optional<Announcement> original = situation.facts().announced(server.name());
    if (desired.isEmpty()) {
      return original.map(
          own -> isApplied(own) ? discardOriginal() : apply(own, "its own address again"));
    }
    return original.isEmpty()
        ? Optional.of(saveOriginal())
        : desired.filter(one -> !isApplied(one)).map(one -> apply(one, "its external address"));
  }

  private boolean isApplied(Announcement announcement) {
    return server.state().announced().equals(announcement);
  }

  private Decision apply(Announcement announcement, String what) {
    return new Decision.Perform(
        ClusterSteps.announce(
            server, announcement, "%s must announce %s".formatted(server.name(), what)));
  }

  private Decision saveOriginal() {
    return situation.remember(
        situation.facts().withAnnounced(server.name(), server.state().announced()),
        "%s is about to announce another address".formatted(server.name()));
  }

  private Decision discardOriginal() {
    return situation.remember(
        situation.facts().withoutAnnounced(server.name()),
        "%s announces its own address".formatted(server.name()));
  }
}
