package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Decides which replicas serve reads. */
final class ReadReplicas {
  private final MysqlSituation situation;
  private final Optional<ReachableServer> source;
  private final Lagging lagging;
  private final SeedingReplicas seeding;

  /**
   * @param source the current source, if it is reachable
   */
  ReadReplicas(MysqlSituation situation, Optional<ReachableServer> source) {
    this.situation = situation;
    this.source = source;
    this.seeding = SeedingReplicas.of(situation, source);
    var lags = new LinkedHashMap<String, Long>();
    for (ReachableServer server : situation.known()) {
      eligibleChannel(server)
          .filter(channel -> channel.receiver() == Receiver.YES)
          .ifPresent(
              channel -> channel.lagSeconds().ifPresent(lag -> lags.put(server.name(), lag)));
    }
    this.lagging = Lagging.of(situation.spec().service().maxLagSeconds(), lags, situation.memory());
  }

  Lagging lagging() {
    return lagging;
  }

  SeedingReplicas seeding() {
    return seeding;
  }

  boolean servesReads(ReachableServer server) {
    return eligibleChannel(server)
        .filter(channel ->
            channel.receiver() == Receiver.YES
                ? channel.lagSeconds().isPresent() && !lagging.names().contains(server.name())
                : isCurrentWithoutSource(server, channel))
        .isPresent();
  }

  /**
   * While no source is observed to be writable, the replicas have the newest available data. Those
   * that have applied their relay log keep serving reads.
   */
  private boolean isCurrentWithoutSource(ReachableServer server, Channel channel) {
    boolean sourceWritable = source.filter(one -> one.state().isWritable()).isPresent();
    return channel.receiver() != Receiver.NO
        && !sourceWritable
        && server.executed().contains(channel.retrieved());
  }

  /** Returns the channel of a server that may serve reads, not considering its lag. */
  private Optional<Channel> eligibleChannel(ReachableServer server) {
    return server.member().isolated()
            || !server.state().isReadOnly()
            || seeding.names().contains(server.name())
            || !CrashedServers.isTrusted(situation, server)
        ? Optional.empty()
        : server
            .state()
            .channel()
            .filter(channel -> channel.applier() && !channel.isDelayed())
            .filter(channel -> replicatesFromSource(server, channel));
  }

  private boolean replicatesFromSource(ReachableServer server, Channel channel) {
    return source
        .map(one -> ReplicaHealth.of(situation, one, server).isConfigured())
        .orElseGet(() ->
            situation
                .memory()
                .source()
                .flatMap(situation::member)
                .filter(member -> member.isSourceOf(channel))
                .isPresent());
  }
}
