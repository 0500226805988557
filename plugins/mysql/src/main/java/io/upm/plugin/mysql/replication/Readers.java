package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Decides which replicas serve reads. */
final class Readers {
  private final MysqlSituation situation;
  private final Optional<Known> source;
  private final Lagging lagging;
  private final Filling filling;

  /**
   * @param source the current source, if it is reachable
   */
  Readers(MysqlSituation situation, Optional<Known> source) {
    this.situation = situation;
    this.source = source;
    this.filling = Filling.of(situation, source);
    var lags = new LinkedHashMap<String, Long>();
    for (Known server : situation.known()) {
      channel(server)
          .filter(channel -> channel.receiver() == Receiver.YES)
          .ifPresent(
              channel -> channel.lagSeconds().ifPresent(lag -> lags.put(server.name(), lag)));
    }
    this.lagging = Lagging.of(situation.spec().service().maxLagSeconds(), lags, situation.memory());
  }

  Lagging lagging() {
    return lagging;
  }

  Filling filling() {
    return filling;
  }

  boolean serves(Known server) {
    return channel(server)
        .filter(channel ->
            channel.receiver() == Receiver.YES
                ? channel.lagSeconds().isPresent() && !lagging.names().contains(server.name())
                : hasAllThereIs(server, channel))
        .isPresent();
  }

  /**
   * While no source is observed to be writable, the replicas have the newest available data. Those
   * that have applied their relay log keep serving reads.
   */
  private boolean hasAllThereIs(Known server, Channel channel) {
    boolean sourceTakesWrites = source.filter(one -> one.state().isOpen()).isPresent();
    return channel.receiver() != Receiver.NO
        && !sourceTakesWrites
        && server.executed().contains(channel.retrieved());
  }

  /** Returns the channel of a server that may serve reads, not considering its lag. */
  private Optional<Channel> channel(Known server) {
    return server.member().isolated()
            || !server.state().isClosed()
            || filling.names().contains(server.name())
            || !CrashedServers.isTrusted(situation, server)
        ? Optional.empty()
        : server
            .state()
            .channel()
            .filter(channel -> channel.applier() && !channel.isDelayed())
            .filter(channel -> follows(server, channel));
  }

  private boolean follows(Known server, Channel channel) {
    return source
        .map(one -> MysqlFollowing.of(situation, one, server).isSetUp())
        .orElseGet(() ->
            situation
                .memory()
                .source()
                .flatMap(situation::member)
                .filter(member -> member.isSourceOf(channel))
                .isPresent());
  }
}
