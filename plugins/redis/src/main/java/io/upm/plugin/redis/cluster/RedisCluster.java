package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Member;
import io.upm.plugin.redis.cluster.RedisClusterSpec.ShardMember;
import io.upm.plugin.redis.replication.RedisReplicationSpec.SecretRef;
import io.upm.spi.Problem;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Bootstraps a Redis Cluster and distributes its slots. Redis performs failovers itself. */
public final class RedisCluster implements TopologyManager<RedisClusterSpec, ClusterObservation> {
  private static final TopologyDescriptor<RedisClusterSpec> DESCRIPTOR =
      new TopologyDescriptor<>(
          RedisEngine.CLUSTER_KIND,
          "redisclusters",
          "rcc",
          RedisClusterSpec.class,
          "compose-operator/redis-cluster",
          List.of(ClusterReport.SOURCE, ClusterReport.REPLICA, ClusterReport.NONE),
          List.of());

  private final BlockedSlots blockedSlots = new BlockedSlots();

  @Override
  public TopologyDescriptor<RedisClusterSpec> descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public List<Problem> validate(RedisClusterSpec spec) {
    return ClusterSpecRules.check(spec);
  }

  @Override
  public ClusterObservation observe(RedisClusterSpec spec, Nodes nodes) {
    return ClusterObserve.observe(nodes, blockedSlots);
  }

  @Override
  public Decision decide(RedisClusterSpec spec, ClusterObservation observed, Memory memory) {
    return ClusterDecide.decide(new ClusterSituation(spec, observed, memory));
  }

  @Override
  public void act(Step step, RedisClusterSpec spec, Nodes nodes) {
    new ClusterAct(step, spec, nodes, blockedSlots).run();
  }

  @Override
  public TopologyReport report(RedisClusterSpec spec, ClusterObservation observed, Memory memory) {
    return ClusterReport.report(new ClusterSituation(spec, observed, memory));
  }

  @Override
  public Optional<RedisClusterSpec> specFor(SetView set, Optional<RedisClusterSpec> current) {
    return specFor(set, current, Memory.EMPTY);
  }

  /**
   * Units that are being removed stay in the spec until their slots are migrated and the cluster
   * has forgotten them.
   */
  @Override
  public Optional<RedisClusterSpec> specFor(
      SetView set, Optional<RedisClusterSpec> current, Memory memory) {
    if (!RedisEngine.isCluster(set.mode()) || set.units().isEmpty()) {
      return Optional.empty();
    }
    Set<String> remaining = set.units().stream().map(Endpoint::name).collect(Collectors.toSet());
    var facts = new ClusterFacts(memory);
    List<Member> leaving =
        current.stream()
            .flatMap(spec -> spec.shardMembers().stream())
            .map(ShardMember::member)
            .filter(member -> !remaining.contains(member.name()))
            .filter(member -> facts.id(member.name()).isPresent())
            .toList();
    return Optional.of(
        new RedisClusterSpec(
            SecretRef.of(set),
            AesKeyRef.of(set),
            ClusterLayout.of(set.units(), set.outside()),
            leaving,
            new ClientServices(set.serviceType()),
            current.flatMap(RedisClusterSpec::rebalance)));
  }
}
