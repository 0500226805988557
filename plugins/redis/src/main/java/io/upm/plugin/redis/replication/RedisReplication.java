package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Monitor;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Replica;
import io.upm.plugin.redis.replication.RedisReplicationSpec.SecretRef;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Source;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.spi.Problem;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyDescriptor.Column;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Manages a Redis source and its replicas. */
public final class RedisReplication
    implements TopologyManager<RedisReplicationSpec, RedisObservation> {
  private static final TopologyDescriptor<RedisReplicationSpec> DESCRIPTOR =
      new TopologyDescriptor<>(
          RedisEngine.REPLICATION_KIND,
          "redisreplications",
          "rr",
          RedisReplicationSpec.class,
          "compose-operator/redis-replication",
          List.of(RedisReport.SOURCE, RedisReport.REPLICA, RedisReport.NONE),
          List.of(new Column("SOURCE", ".status.source")));

  /** The default {@code down-after-milliseconds} of the Sentinels. */
  private static final int DOWN_AFTER_MILLIS = 3000;

  @Override
  public TopologyDescriptor<RedisReplicationSpec> descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public List<Problem> validate(RedisReplicationSpec spec) {
    return RedisSpecRules.check(spec);
  }

  /**
   * Includes Sentinels that were removed from the spec, because they can start failovers until they
   * are released.
   */
  @Override
  public List<String> attendants(RedisReplicationSpec spec, Memory memory) {
    return Stream.concat(spec.sentinel().stream(), new Facts(memory).sentinels().stream())
        .distinct()
        .toList();
  }

  @Override
  public RedisObservation observe(RedisReplicationSpec spec, Nodes nodes) {
    return RedisObserve.observe(nodes, spec);
  }

  @Override
  public Decision decide(RedisReplicationSpec spec, RedisObservation observed, Memory memory) {
    return RedisFailoverModes.decide(new RedisSituation(spec, observed, memory));
  }

  @Override
  public void act(Step step, RedisReplicationSpec spec, Nodes nodes) {
    new RedisAct(nodes, step).run(spec);
  }

  @Override
  public TopologyReport report(
      RedisReplicationSpec spec, RedisObservation observed, Memory memory) {
    return RedisReport.report(new RedisSituation(spec, observed, memory));
  }

  @Override
  public Optional<RedisReplicationSpec> specFor(
      SetView set, Optional<RedisReplicationSpec> current) {
    return specFor(set, current, Memory.EMPTY);
  }

  /** A promoted server becomes the UnitSet's preferred source. There is no automatic failback. */
  @Override
  public Optional<RedisReplicationSpec> specFor(
      SetView set, Optional<RedisReplicationSpec> current, Memory memory) {
    if (!RedisEngine.replicates(set.mode()) || set.units().isEmpty()) {
      return Optional.empty();
    }
    Endpoint source = source(set, current, memory);
    return Optional.of(
        new RedisReplicationSpec(
            SecretRef.of(set),
            AesKeyRef.of(set),
            new Source(
                source.name(),
                source.host(),
                source.port(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            Stream.concat(
                    set.units().stream()
                        .filter(unit -> !unit.name().equals(source.name()))
                        .map(unit -> replica(unit, current)),
                    replicasBeingRemoved(set, current, memory))
                .toList(),
            new ClientServices(set.serviceType()),
            current.map(RedisReplicationSpec::sentinel).orElse(List.of()),
            monitor(set, current)));
  }

  /**
   * Units that are being removed are isolated first. They stay in the spec until other replicas
   * have every write that they acknowledged. Isolation is not possible with Sentinels.
   */
  private static Stream<Replica> replicasBeingRemoved(
      SetView set, Optional<RedisReplicationSpec> current, Memory memory) {
    var facts = new Facts(memory);
    return current
        .filter(spec ->
            !RedisEngine.hasSentinels(set.mode())
                && spec.sentinel().isEmpty()
                && memory.source().isPresent())
        .stream()
        .flatMap(spec -> spec.replica().stream())
        .filter(replica -> !isUnit(set, replica.name()) && !facts.hasLeft(replica.name()))
        .map(replica ->
            new Replica(
                replica.name(),
                replica.host(),
                replica.port(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                /* isolated= */ true,
                replica.lost(),
                replica.isIsolatedByUser() ? Optional.empty() : Optional.of(true)));
  }

  private static Optional<Monitor> monitor(SetView set, Optional<RedisReplicationSpec> current) {
    return RedisEngine.hasSentinels(set.mode())
        ? current
            .flatMap(RedisReplicationSpec::monitor)
            .or(() ->
                Optional.of(
                    new Monitor(set.name(), RedisEngine.SENTINEL.number(), DOWN_AFTER_MILLIS)))
        : Optional.empty();
  }

  /** Keeps an isolation that the user set, and ends that of a reverted scale-in. */
  private static Replica replica(Endpoint unit, Optional<RedisReplicationSpec> current) {
    Optional<Replica> existing =
        current.stream()
            .flatMap(spec -> spec.replica().stream())
            .filter(replica -> replica.name().equals(unit.name()))
            .findFirst();
    return new Replica(
        unit.name(),
        unit.host(),
        unit.port(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        existing.filter(Replica::isIsolatedByUser).isPresent(),
        existing.filter(Replica::lost).isPresent(),
        Optional.empty());
  }

  @Override
  public Optional<String> successor(RedisReplicationSpec spec, String node) {
    return SourceWish.successor(spec.members(), node);
  }

  private Endpoint source(SetView set, Optional<RedisReplicationSpec> current, Memory memory) {
    Optional<String> existing =
        current
            .map(spec -> spec.source().name())
            .map(preferred ->
                new SourceWish(memory)
                    .standing(preferred)
                    .filter(name -> memory.intent().isEmpty() && isUnit(set, name))
                    .orElse(preferred));
    return SourceWish.preferred(set, existing, name -> successor(current.orElseThrow(), name));
  }

  private static boolean isUnit(SetView set, String name) {
    return set.units().stream().anyMatch(unit -> unit.name().equals(name));
  }

  /** A full sync needs a snapshot of the source, which fails without memory for a fork. */
  @Override
  public Optional<String> replacementObstacle(
      RedisReplicationSpec spec,
      RedisObservation observed,
      Memory memory,
      String node,
      Nodes nodes) {
    String source = memory.source().orElseThrow();
    Credential credential = nodes.credential(RedisLogins.MANAGEMENT);
    RedisInfo info =
        nodes.on(
            source,
            RedisObserve.TIMEOUT,
            server -> {
              try (RedisSession session =
                  RedisLogins.session(server, credential, RedisObserve.REPLY_TIMEOUT)) {
                return session.info();
              }
            });
    return info.is("rdb_last_bgsave_status", "ok")
        ? Optional.empty()
        : Optional.of(
            "The last snapshot of source %s failed, so a full sync may fail too. Fix the cause in its log, such as too little memory or disk space, and run BGSAVE on it."
                .formatted(source));
  }
}
