package io.upm.plugin.mysql.it;

import io.upm.plugin.mysql.action.CutLog;
import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.plugin.mysql.engine.HeldStart;
import io.upm.plugin.mysql.event.EnableEvents;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.plugin.mysql.recovery.RecoveredEvents;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import io.upm.spi.topology.Nodes;
import io.upm.testkit.ForwardingNodes;
import io.upm.testkit.engine.LiveNodes;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Simulates the agents of these units. They report health, and run the topology's actions. */
record MysqlAgents(List<MysqlUnit> units) {
  static final MysqlAgents NONE = new MysqlAgents(List.of());

  /** Returns the nodes. Any unit that is not in {@code units} is reported as healthy. */
  Nodes nodes(
      List<Endpoint> endpoints, Map<String, Credential> credentials, Consumer<String> killer) {
    List<Node> well = LiveNodes.well(endpoints, credentials, killer).all();
    Nodes live =
        new LiveNodes(
            well.stream()
                .map(node ->
                    unit(node.name())
                        .map(unit ->
                            withTls(
                                new Node(node.endpoint(), true, Optional.of(health(unit))), unit))
                        .orElse(node))
                .toList(),
            credentials,
            killer);
    return new ForwardingNodes() {
      @Override
      public Nodes own() {
        return live;
      }

      @Override
      public Map<String, String> control(Node node, Map<String, String> request) {
        return unit(node.name())
            .map(unit -> unit.lifecycle().control(unit.instance(), request))
            .orElseGet(() -> live.control(node, request));
      }
    };
  }

  private Optional<MysqlUnit> unit(String name) {
    return units.stream().filter(unit -> unit.instance().identity().unit().equals(name)).findAny();
  }

  private static Health health(MysqlUnit unit) {
    Optional<Health> awaited =
        unit.box().isRunning()
            ? Optional.empty()
            // A new HeldStart never times out, so the start is held until the runtime decides.
            : new HeldStart().holdStatus(unit.instance());
    return awaited.orElseGet(unit::probe);
  }

  void act(Decision.Call call) {
    Optional<MysqlUnit> beside = unit(call.node());
    Map<String, String> given = call.parameters();
    if (beside.isPresent() && call.action().equals("enable-events")) {
      var wanted =
          new EnableEvents.Parameters(
              given.get("disabled"), given.get("former"), given.get("formerUuid"));
      new EnableEvents(new EventRefresh(), RecoveredEvents::findReplicated)
          .run(wanted, new MysqlUnitContext(beside.get()));
    }
    if (beside.isPresent() && call.action().equals(CutLog.NAME)) {
      new CutLog(new HeldStart(), InstantSource.system())
          .run(
              new CutLog.Parameters(given.getOrDefault(CutLog.RUN_ID, ""), given.get(CutLog.KNOWN)),
              new MysqlUnitContext(beside.get()));
      beside.get().start();
    }
    if (beside.isPresent() && call.action().equals(CloneUnit.NAME)) {
      reclone(beside.get(), unit(given.getOrDefault("donor", "")).orElseThrow(), given);
    }
  }

  private static void reclone(MysqlUnit unit, MysqlUnit donor, Map<String, String> given) {
    unit.stop();
    new CloneUnit(InstantSource.system())
        .run(
            new CloneUnit.Parameters(
                donor.endpoint().name(),
                given.get("overwrite"),
                given.get("diverged"),
                given.get("holds"),
                given.get("converted")),
            CloneUnitIT.context(donor, unit, unit.instance().version()));
    unit.start();
  }

  /** The runtime knows that the units of a set share their certificate's Secret. */
  private static Node withTls(Node node, MysqlUnit unit) {
    String directory = unit.instance().layout().volumeOrData("certificate").toString();
    return node.fact(NodeTls.CAS_FACT)
        .map(cas -> node.withTls(new NodeTls("db", cas, directory, /* required= */ false)))
        .orElse(node);
  }
}
