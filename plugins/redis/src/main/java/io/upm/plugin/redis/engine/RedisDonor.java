package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Another Unit that has the same data as this one. If it is the source, this Unit can resync from
 * it.
 *
 * @param unit its name
 * @param version its Redis version
 * @param source whether it is the source; otherwise it is a connected replica
 * @param runId its run id, because a restarted server may have lost its data
 */
record RedisDonor(String unit, EngineVersion version, boolean source, String runId) {
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Returns the reachable donors. More than one may briefly report itself as the source.
   *
   * @throws IOException if {@code nodes.conf} can't be read
   */
  static List<RedisDonor> of(Instance instance, Accounts accounts) throws IOException {
    boolean cluster = RedisEngine.isCluster(instance.mode());
    if (!cluster && !RedisEngine.replicates(instance.mode())) {
      return List.of();
    }
    Path nodes = RedisDataLayout.of(instance).nodes();
    Set<String> shard =
        cluster && Files.exists(nodes)
            ? FailoverBeforeStart.shard(Files.readString(nodes))
            : Set.of();
    RedisLogin localLogin = RedisLogin.administrator(instance, accounts);
    var donors = new ArrayList<RedisDonor>();
    for (Peer peer : instance.peers()) {
      if (!peer.unit().equals(instance.identity().unit())) {
        RedisLogin login = localLogin.verifyingPeers(instance).at(peer.host(), localLogin.port());
        try (RedisSession session = RedisSession.open(login, REPLY_TIMEOUT)) {
          if (!cluster || isInShard(session, shard)) {
            from(peer.unit(), session.info()).ifPresent(donors::add);
          }
        } catch (RedisFailure e) {
          // An unreachable server can't be a donor.
        }
      }
    }
    return donors;
  }

  /** A cluster node that lost its data is also a master, but has no slots. */
  private static boolean isInShard(RedisSession session, Set<String> shard) throws RedisFailure {
    return shard.contains(session.call("CLUSTER", "MYID"))
        && (!session.info().is("role", "master")
            || FailoverBeforeStart.hasSlots(session.call("CLUSTER", "NODES")));
  }

  /**
   * Returns empty if the server's data may be incomplete. A source without any keys may have lost
   * its volume.
   */
  private static Optional<RedisDonor> from(String unit, RedisInfo info) {
    boolean source = info.is("role", "master");
    boolean complete =
        info.is("loading", "0") && (source ? info.keys() > 0 : info.is("master_link_status", "up"));
    return EngineVersion.tryParse(info.version())
        .filter(version -> complete)
        .map(version -> new RedisDonor(unit, version, source, info.get("run_id")));
  }
}
