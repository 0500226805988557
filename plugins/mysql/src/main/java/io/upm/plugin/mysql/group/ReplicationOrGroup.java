package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.group.MysqlGroupReplicationSpec.Member;
import io.upm.plugin.mysql.replication.MysqlObservation;
import io.upm.plugin.mysql.replication.MysqlReplication;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Replica;
import io.upm.spi.Problem;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The manager of the kind {@code MysqlReplication}. In mode {@code group_replication} it treats the
 * source and replicas as a group, with the source as the preferred primary.
 */
public final class ReplicationOrGroup implements TopologyManager<MysqlReplicationSpec, Record> {
  private final MysqlReplication replication = new MysqlReplication();
  private final MysqlGroupReplication group = new MysqlGroupReplication();

  /** Converts a spec in mode {@code group_replication}. Returns empty for the other modes. */
  private static Optional<MysqlGroupReplicationSpec> group(MysqlReplicationSpec spec) {
    if (!spec.mode().equals(MysqlEngine.GROUP_REPLICATION)) {
      return Optional.empty();
    }
    MysqlReplicationSpec.Source source = spec.source();
    return Optional.of(
        new MysqlGroupReplicationSpec(
            spec.secret(),
            spec.aesSecret(),
            Stream.concat(
                    Stream.of(new Member(source.name(), source.host(), source.port())),
                    spec.replica().stream()
                        .map(one -> new Member(one.name(), one.host(), one.port())))
                .toList(),
            Optional.of(source.name()),
            Optional.empty(),
            spec.promotion(),
            spec.service()));
  }

  /** The descriptor lists the roles of both topologies. */
  @Override
  public TopologyDescriptor<MysqlReplicationSpec> descriptor() {
    TopologyDescriptor<MysqlReplicationSpec> one = replication.descriptor();
    return new TopologyDescriptor<>(
        one.kind(),
        one.plural(),
        one.shortName(),
        one.spec(),
        one.labelPrefix(),
        Stream.concat(
                one.roles().stream().filter(role -> !role.equals(GroupReport.NONE)),
                group.descriptor().roles().stream())
            .toList(),
        one.columns());
  }

  @Override
  public List<Problem> validate(MysqlReplicationSpec spec) {
    return group(spec)
        .map(members -> problems(spec, members))
        .orElseGet(() -> replication.validate(spec));
  }

  private List<Problem> problems(MysqlReplicationSpec spec, MysqlGroupReplicationSpec members) {
    var problems = new ArrayList<Problem>();
    if (spec.replica().stream().anyMatch(Replica::isolated)) {
      problems.add(
          new Problem(
              "spec.replica.isolated",
              "true",
              "false in mode %s: remove the member instead"
                  .formatted(MysqlEngine.GROUP_REPLICATION)));
    }
    problems.addAll(group.validate(members));
    return problems;
  }

  @Override
  public Record observe(MysqlReplicationSpec spec, Nodes nodes) {
    return group(spec)
        .<Record>map(members -> group.observe(members, nodes))
        .orElseGet(() -> replication.observe(spec, nodes));
  }

  @Override
  public Decision decide(MysqlReplicationSpec spec, Record observed, Memory memory) {
    return group(spec)
        .map(members -> group.decide(members, (GroupObservation) observed, memory))
        .orElseGet(() -> replication.decide(spec, (MysqlObservation) observed, memory));
  }

  @Override
  public void act(Step step, MysqlReplicationSpec spec, Nodes nodes) {
    group(spec)
        .ifPresentOrElse(
            members -> group.act(step, members, nodes), () -> replication.act(step, spec, nodes));
  }

  @Override
  public TopologyReport report(MysqlReplicationSpec spec, Record observed, Memory memory) {
    return group(spec)
        .map(members -> group.report(members, (GroupObservation) observed, memory))
        .orElseGet(() -> replication.report(spec, (MysqlObservation) observed, memory));
  }

  @Override
  public Optional<MysqlReplicationSpec> specFor(
      SetView set, Optional<MysqlReplicationSpec> current) {
    return replication.specFor(set, current);
  }

  @Override
  public Optional<MysqlReplicationSpec> specFor(
      SetView set, Optional<MysqlReplicationSpec> current, Memory memory) {
    return replication.specFor(set, current, memory);
  }

  @Override
  public Optional<String> successor(MysqlReplicationSpec spec, String node) {
    return group(spec)
        .map(members -> group.successor(members, node))
        .orElseGet(() -> replication.successor(spec, node));
  }

  @Override
  public boolean isSwitchingOver(Decision next, Memory memory) {
    return replication.isSwitchingOver(next, memory) || group.isSwitchingOver(next, memory);
  }

  @Override
  public boolean reusesObservationAfter(Decision.Remember remembered, Memory before) {
    return replication.reusesObservationAfter(remembered, before);
  }

  @Override
  public Optional<String> replacementObstacle(MysqlReplicationSpec spec, Record observed, Memory memory, String node, Nodes nodes) {
    return observed instanceof MysqlObservation servers
        ? replication.replacementObstacle(spec, servers, memory, node, nodes)
        : Optional.of("The volumes of a replication group can't be replaced.");
  }
}
