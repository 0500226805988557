package io.upm.plugin.mysql.it;

import io.upm.plugin.mysql.replication.MysqlReplication;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.testkit.engine.DecisionLoop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The decision loop for a source and its replicas. */
final class MysqlLoop extends DecisionLoop<MysqlReplicationSpec> {
  private final Map<String, Credential> credentials = new HashMap<>();
  private Consumer<String> killer = node -> {};
  private MysqlAgents agents = MysqlAgents.NONE;

  MysqlLoop(MysqlReplicationSpec spec, String password) {
    super(new MysqlReplication(), spec);
    String user = spec.secret().mysql();
    credentials.put("mysql", new Credential(user, Password.of(password)));
    credentials.put("replication", new Credential(user, Password.of(password)));
  }

  /** Simulates a password change in the Secret. */
  void changePassword(String password) {
    credentials.replaceAll((purpose, before) ->
        new Credential(before.user(), Password.of(password), List.of(before.password())));
  }

  static MysqlReplicationSpec spec(String mode, List<MysqlUnit> units) {
    var set =
        new SetView(
            "db",
            mode,
            units.stream().map(MysqlUnit::endpoint).toList(),
            "secret",
            Map.of("replication", "replication"),
            "ClusterIP");
    return new MysqlReplication().specFor(set, Optional.empty()).orElseThrow();
  }

  /** Sets how a node's server is killed and restarted. */
  void kills(Consumer<String> value) {
    killer = value;
  }

  void use(MysqlAgents value) {
    agents = value;
  }

  /** Returns the same spec with automatic failover disabled. */
  static MysqlReplicationSpec withoutFailover(MysqlReplicationSpec spec) {
    return new MysqlReplicationSpec(
        spec.mode(),
        spec.secret(),
        spec.aesSecret(),
        spec.source(),
        spec.replica(),
        spec.service(),
        new MysqlReplicationSpec.Failover(false, 0),
        Optional.empty());
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    return agents.nodes(endpoints, credentials, killer);
  }

  @Override
  protected void call(Decision.Call call) {
    agents.act(call);
  }
}
