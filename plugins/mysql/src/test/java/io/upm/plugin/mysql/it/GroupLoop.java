package io.upm.plugin.mysql.it;

import io.upm.plugin.mysql.group.MysqlGroupReplication;
import io.upm.plugin.mysql.group.MysqlGroupReplicationSpec;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.testkit.engine.DecisionLoop;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The decision loop for Group Replication. */
final class GroupLoop extends DecisionLoop<MysqlGroupReplicationSpec> {
  private final Map<String, Credential> credentials;
  private MysqlAgents agents = MysqlAgents.NONE;

  GroupLoop(List<MysqlUnit> units, String password) {
    super(new MysqlGroupReplication(), spec(units, Optional.empty()));
    var login = new Credential("replication", Password.of(password));
    this.credentials = Map.of("mysql", login, "replication", login);
  }

  /** Uses the spec that a UnitSet of these units would have. */
  void use(List<MysqlUnit> units) {
    use(spec(units, Optional.of(spec())));
  }

  void use(MysqlAgents value) {
    agents = value;
  }

  private static MysqlGroupReplicationSpec spec(
      List<MysqlUnit> units, Optional<MysqlGroupReplicationSpec> current) {
    var set =
        new SetView(
            "db",
            "group_replication",
            units.stream().map(MysqlUnit::endpoint).toList(),
            "secret",
            Map.of("replication", "replication"),
            "ClusterIP");
    return new MysqlGroupReplication().specFor(set, current).orElseThrow();
  }

  static MysqlGroupReplicationSpec preferring(String name, MysqlGroupReplicationSpec spec) {
    return new MysqlGroupReplicationSpec(
        spec.secret(),
        spec.aesSecret(),
        spec.member(),
        Optional.of(name),
        spec.relieve(),
        spec.promotion(),
        spec.service());
  }

  /** Returns the spec that the UnitSet sets before it restarts that unit. */
  static MysqlGroupReplicationSpec relieving(String name, MysqlGroupReplicationSpec spec) {
    return new MysqlGroupReplicationSpec(
        spec.secret(),
        spec.aesSecret(),
        spec.member(),
        spec.primary(),
        Optional.of(name),
        spec.promotion(),
        spec.service());
  }

  /** Requests a switchover as {@code upm switchover} does. */
  void demand(String name) {
    MysqlGroupReplicationSpec spec = spec();
    use(
        new MysqlGroupReplicationSpec(
            spec.secret(),
            spec.aesSecret(),
            spec.member(),
            spec.primary(),
            Optional.empty(),
            Optional.of(new Promotion(name, memory().epoch(), false)),
            spec.service()));
  }

  /** Returns the member to which the read-write Service routes. */
  Optional<String> writable() {
    return lastReport().nodes().stream()
        .filter(node -> node.route().equals(Optional.of(Route.READWRITE)))
        .map(NodeReport::name)
        .findFirst();
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    return agents.nodes(endpoints, credentials, node -> {});
  }

  @Override
  protected void call(Decision.Call call) {
    agents.act(call);
  }
}
