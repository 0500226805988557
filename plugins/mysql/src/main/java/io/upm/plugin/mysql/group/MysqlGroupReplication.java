package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.group.MysqlGroupReplicationSpec.Member;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.SecretRef;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Service;
import io.upm.spi.Problem;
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
import java.util.Set;

/** Bootstraps a replication group and keeps its members in it. The group does the rest itself. */
public final class MysqlGroupReplication
    implements TopologyManager<MysqlGroupReplicationSpec, GroupObservation> {
  private static final TopologyDescriptor<MysqlGroupReplicationSpec> DESCRIPTOR =
      new TopologyDescriptor<>(
          MysqlEngine.GROUP_KIND,
          "mysqlgroupreplications",
          "mgr",
          MysqlGroupReplicationSpec.class,
          "compose-operator/mysql-group-replication",
          List.of(GroupReport.PRIMARY, GroupReport.SECONDARY, GroupReport.NONE),
          List.of(new Column("PRIMARY", ".status.source")));

  @Override
  public TopologyDescriptor<MysqlGroupReplicationSpec> descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public List<Problem> validate(MysqlGroupReplicationSpec spec) {
    return GroupSpecRules.check(spec);
  }

  @Override
  public GroupObservation observe(MysqlGroupReplicationSpec spec, Nodes nodes) {
    return GroupObserve.observe(nodes);
  }

  @Override
  public Decision decide(MysqlGroupReplicationSpec spec, GroupObservation observed, Memory memory) {
    return GroupDecide.decide(new GroupSituation(spec, observed, memory));
  }

  @Override
  public void act(Step step, MysqlGroupReplicationSpec spec, Nodes nodes) {
    new GroupAct(nodes, step).run();
  }

  @Override
  public TopologyReport report(
      MysqlGroupReplicationSpec spec, GroupObservation observed, Memory memory) {
    return GroupReport.report(new GroupSituation(spec, observed, memory));
  }

  /** The preferred primary stays the same while a unit of that name exists. */
  @Override
  public Optional<MysqlGroupReplicationSpec> specFor(
      SetView set, Optional<MysqlGroupReplicationSpec> current) {
    if (!set.mode().equals(MysqlEngine.GROUP_REPLICATION) || set.units().isEmpty()) {
      return Optional.empty();
    }
    List<String> names = set.units().stream().map(Endpoint::name).toList();
    return Optional.of(
        new MysqlGroupReplicationSpec(
            SecretRef.of(set),
            AesKeyRef.of(set),
            set.units().stream()
                .map(unit -> new Member(unit.name(), unit.host(), unit.port()))
                .toList(),
            current
                .map(MysqlGroupReplicationSpec::preferredPrimary)
                .filter(names::contains)
                .or(() -> Optional.of(names.getFirst())),
            set.restarting().filter(names::contains),
            current
                .flatMap(MysqlGroupReplicationSpec::promotion)
                .filter(promotion -> names.contains(promotion.to())),
            Service.of(set, current.map(MysqlGroupReplicationSpec::service))));
  }

  /** After a failover, the set prefers the new primary. There is no automatic failback. */
  @Override
  public Optional<MysqlGroupReplicationSpec> specFor(
      SetView set, Optional<MysqlGroupReplicationSpec> current, Memory memory) {
    return specFor(
        set,
        current.map(spec ->
            new SourceWish(memory)
                .standing(spec.preferredPrimary())
                .map(spec::withPreferredPrimary)
                .orElse(spec)));
  }

  /** Returns the first candidate. Another one is used if it isn't online. */
  @Override
  public Optional<String> successor(MysqlGroupReplicationSpec spec, String node) {
    return spec.successors(node).stream().findFirst();
  }

  /** The last member of an upgrade has none: see {@link GroupSwitchover}. */
  @Override
  public Optional<String> successor(MysqlGroupReplicationSpec spec, String node, Memory memory) {
    Set<String> newer = GroupSwitchover.NEWER_MEMBERS.in(memory);
    return spec.successors(node).stream().filter(name -> !newer.contains(name)).findFirst();
  }

  /** The group changes its primary in one step, without an intent. */
  @Override
  public boolean isSwitchingOver(Decision next, Memory memory) {
    return next instanceof Decision.Perform perform
        && perform.step().kind().equals(GroupSteps.SET_PRIMARY);
  }
}
