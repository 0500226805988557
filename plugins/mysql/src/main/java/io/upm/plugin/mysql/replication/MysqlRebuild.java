package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Re-clones replicas that can no longer replicate and have no data worth keeping. A replica with
 * errant transactions that may matter is left to the user.
 */
final class MysqlRebuild {
  private final MysqlSituation situation;
  private final Known source;

  private MysqlRebuild(MysqlSituation situation, Known source) {
    this.situation = situation;
    this.source = source;
  }

  /**
   * @param source the current source, which is writable
   */
  static Optional<Decision> next(MysqlSituation situation, Known source) {
    if (!CrashedServers.isTrusted(situation, source)) {
      return Optional.empty();
    }
    var rebuild = new MysqlRebuild(situation, source);
    List<Decision> all =
        situation.others(source).stream()
            .filter(Known::belongs)
            .filter(server -> situation.seen().signs().managed().contains(server.name()))
            .filter(server -> server.state().isClosed())
            .flatMap(server -> rebuild.call(server).stream())
            .toList();
    return all.stream()
        .filter(Call.class::isInstance)
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  private Optional<Decision> call(Known server) {
    // A commit in progress on the source can reach the replica before it counts as executed there.
    GtidSet own = server.beyond(source).fromOthersThan(source.uuid());
    if (!own.isEmpty()) {
      return situation.relieved().contains(server.name())
          ? Optional.of(
              call(
                  server,
                  own,
                  "%s has transactions that were never acknowledged: %s"
                      .formatted(server.name(), own)))
          : Optional.empty();
    }
    // The relay log will be applied, unless the replica must be pointed at another source first.
    GtidSet kept =
        MysqlFollowing.of(situation, source, server).isSetUp()
            ? server.state().received()
            : server.executed();
    GtidSet gone = source.state().gtids().purged().minus(kept);
    return gone.isEmpty()
        ? recloneAfterCrash(server)
        : Optional.of(
            call(
                server,
                gone,
                "%s lacks transactions that %s has purged from its binary logs"
                    .formatted(server.name(), source.name())));
  }

  private Optional<Decision> recloneAfterCrash(Known server) {
    return CrashedServers.doubt(situation, server)
        .filter(doubt -> !isNeededForCommits(server))
        .map(doubt ->
            call(
                server,
                GtidSet.EMPTY,
                "%s is re-cloned, because %s".formatted(server.name(), doubt)));
  }

  /**
   * Whether commits would wait while it is cloned, and needn't if another replica is back first. So
   * replicas that crashed together are cloned one after the other.
   */
  private boolean isNeededForCommits(Known server) {
    int needed = source.state().semiSync().needed();
    List<Known> others =
        situation.others(source).stream()
            .filter(other -> other.belongs() && !other.name().equals(server.name()))
            .toList();
    boolean willAcknowledge =
        !situation.unknown().isEmpty()
            && MysqlFollowing.of(situation, source, server).stuck().isEmpty();
    return situation.semiSync()
        && (acknowledges(server) || willAcknowledge)
        && others.stream().filter(MysqlRebuild::acknowledges).count() < needed
        && others.size() + situation.unknown().size() >= needed;
  }

  private static boolean acknowledges(Known replica) {
    return replica.state().semiSync().replicaActive();
  }

  /**
   * The call is named after the reason, the data directory and the donor. So it runs once, and
   * again only for another reason, another data directory or another donor.
   */
  private Decision call(Known server, GtidSet reason, String why) {
    // The donor must have the replica's valid transactions, in case it has lost its own data since.
    GtidSet own = server.beyond(source).fromOthersThan(source.uuid());
    // It must also have what the source has purged.
    GtidSet wanted = server.executed().minus(own).plus(source.state().gtids().purged());
    Optional<String> found = donor(server, wanted);
    if (found.isEmpty()) {
      return situation.waitFor(
          "a donor with the version of %s is available. It must be re-cloned: %s"
              .formatted(server.name(), why),
          CloneUnit.versions());
    }
    String donor = found.get();
    String occasion = server.uuid() + donor + reason;
    // Its old data is then kept until the user discards it, not only until the next clone.
    boolean mayBeMissed = CrashedServers.mayHaveLostRows(situation, server);
    return new Call(
        server.name(),
        CloneUnit.NAME,
        Map.of(
            "donor",
            donor,
            "overwrite",
            "true",
            "diverged",
            String.valueOf(!mayBeMissed),
            "holds",
            wanted.toString()),
        "rebuild-%08x".formatted(occasion.hashCode()),
        why);
  }

  /**
   * Prefers a caught-up replica, to spare the source. Returns empty if no server has a compatible
   * version.
   */
  private Optional<String> donor(Known but, GtidSet wanted) {
    return situation.others(source).stream()
        .filter(server -> !server.name().equals(but.name()) && server.belongs())
        .filter(server -> situation.seen().signs().managed().contains(server.name()))
        .filter(server -> situation.seen().signs().current().contains(server.name()))
        .filter(server -> server.hasChannel(channel -> channel.isRunning() && !channel.isDelayed()))
        .filter(server -> server.executed().contains(wanted))
        .filter(server -> CrashedServers.isTrusted(situation, server))
        .filter(server -> fits(server, but))
        .findFirst()
        .or(() -> Optional.of(source).filter(server -> fits(server, but)))
        .map(Known::name);
  }

  private static boolean fits(Known donor, Known recipient) {
    return CloneUnit.fits(
        donor.state().identity().version(), recipient.state().identity().version());
  }
}
