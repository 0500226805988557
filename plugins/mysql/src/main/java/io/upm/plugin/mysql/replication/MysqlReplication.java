package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.clone.ClonePrecheck;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Replica;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.SecretRef;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Service;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Source;
import io.upm.spi.PluginException;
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
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Manages one source and its asynchronous or semi-synchronous replicas, using GTIDs. */
public final class MysqlReplication
    implements TopologyManager<MysqlReplicationSpec, MysqlObservation> {
  private static final TopologyDescriptor<MysqlReplicationSpec> DESCRIPTOR =
      new TopologyDescriptor<>(
          MysqlEngine.REPLICATION_KIND,
          "mysqlreplications",
          "mr",
          MysqlReplicationSpec.class,
          "compose-operator/mysql-replication",
          List.of(MysqlReport.SOURCE, MysqlReport.REPLICA, MysqlReport.NONE),
          List.of(new Column("MODE", ".spec.mode"), new Column("SOURCE", ".status.source")));

  private final ErrantFlushes flushes = new ErrantFlushes();
  private final SwitchoverFailures failures = new SwitchoverFailures();

  @Override
  public TopologyDescriptor<MysqlReplicationSpec> descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public List<Problem> validate(MysqlReplicationSpec spec) {
    return MysqlSpecRules.check(spec);
  }

  @Override
  public MysqlObservation observe(MysqlReplicationSpec spec, Nodes nodes) {
    return MysqlObserve.observe(spec, nodes, flushes, failures);
  }

  @Override
  public Decision decide(MysqlReplicationSpec spec, MysqlObservation observed, Memory memory) {
    return MysqlDecide.decide(new MysqlSituation(spec, observed, memory));
  }

  @Override
  public void act(Step step, MysqlReplicationSpec spec, Nodes nodes) {
    Instant began = nodes.now();
    try {
      new MysqlAct(step, nodes, flushes).run();
    } catch (PluginException e) {
      failures.add(step, began, nodes.now(), String.valueOf(e.getMessage()));
      throw e;
    }
  }

  @Override
  public TopologyReport report(
      MysqlReplicationSpec spec, MysqlObservation observed, Memory memory) {
    return MysqlReport.report(new MysqlSituation(spec, observed, memory));
  }

  @Override
  public Optional<MysqlReplicationSpec> specFor(
      SetView set, Optional<MysqlReplicationSpec> current) {
    if (!MysqlEngine.replicates(set.mode()) || set.units().isEmpty()) {
      return Optional.empty();
    }
    Set<String> isolated =
        current.stream()
            .flatMap(present -> present.replica().stream())
            .filter(Replica::isolated)
            .map(Replica::name)
            .collect(Collectors.toSet());
    Endpoint source =
        SourceWish.preferred(
            set,
            current.map(spec -> spec.source().name()),
            name -> successor(current.orElseThrow(), name));
    return Optional.of(
        new MysqlReplicationSpec(
            set.mode(),
            SecretRef.of(set),
            AesKeyRef.of(set),
            new Source(source.name(), source.host(), source.port()),
            set.units().stream()
                .filter(unit -> !unit.name().equals(source.name()))
                .map(unit ->
                    new Replica(
                        unit.name(), unit.host(), unit.port(), isolated.contains(unit.name())))
                .toList(),
            Service.of(set, current.map(MysqlReplicationSpec::service)),
            current
                .map(MysqlReplicationSpec::failover)
                .orElse(MysqlReplicationSpec.Failover.DEFAULT),
            current.flatMap(MysqlReplicationSpec::promotion)));
  }

  /** After a failover, the set prefers the new source. There is no automatic failback. */
  @Override
  public Optional<MysqlReplicationSpec> specFor(
      SetView set, Optional<MysqlReplicationSpec> current, Memory memory) {
    return specFor(
        set,
        current.map(spec ->
            new SourceWish(memory)
                .standing(spec.source().name())
                // Wait until the failover has settled, because each spec change forces a new
                // observation.
                .filter(name ->
                    !spec.mode().equals(MysqlEngine.SEMI_SYNC)
                        || SemiSyncQuorum.recordedRequiredAcks(memory).isPresent())
                .flatMap(spec::withPreferredSource)
                .orElse(spec)));
  }

  @Override
  public Optional<String> successor(MysqlReplicationSpec spec, String node) {
    return SourceWish.successor(spec.members(), node);
  }

  /**
   * A switchover's old source can commit nothing more, and the step that follows rechecks all
   * servers.
   */
  @Override
  public boolean reusesObservationAfter(Decision.Remember remembered, Memory before) {
    return before.intent().filter(intent -> intent.kind().equals(MysqlSwitchover.KIND)).isPresent()
        && !remembered.memory().source().equals(before.source());
  }

  /** Complete binary logs don't count, because they may be purged while the unit replays them. */
  @Override
  public Optional<String> replacementObstacle(MysqlReplicationSpec spec, MysqlObservation observed, Memory memory, String node, Nodes nodes) {
    return ClonePrecheck.ask(nodes, node, memory.source().orElseThrow());
  }
}
