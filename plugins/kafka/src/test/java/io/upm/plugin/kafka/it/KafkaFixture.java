package io.upm.plugin.kafka.it;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.action.PlaceNode;
import io.upm.plugin.kafka.action.RestoreVoter;
import io.upm.plugin.kafka.cluster.KafkaCluster;
import io.upm.plugin.kafka.cluster.KafkaClusterSpec;
import io.upm.plugin.kafka.cluster.ProposedRecovery;
import io.upm.spi.Password;
import io.upm.spi.instance.Peer;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.testkit.engine.DecisionLoop;
import io.upm.testkit.engine.LiveNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A UnitSet of real servers, with the runtime's loop. A unit runs while the spec lists it. */
final class KafkaFixture extends DecisionLoop<KafkaClusterSpec> implements AutoCloseable {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

  /** The units whose Pods are gone. A Pod stays down while its unit is in this set. */
  final Set<String> away = new HashSet<>();

  final List<KafkaUnit> units = new CopyOnWriteArrayList<>();

  private final Set<String> running = new HashSet<>();
  private final String name;
  private final String mode;
  private final String image;
  private final Consumer<KafkaUnit> prepare;
  private final List<Peer> others = new ArrayList<>();

  /** Creates three containers at once, because nodes ask the first three units for the leader. */
  KafkaFixture(String image, String name, String mode, Consumer<KafkaUnit> prepare) {
    super(new KafkaCluster(), SetView.of(name, mode, List.of()).build());
    this.image = image;
    this.name = name;
    this.mode = mode;
    this.prepare = prepare;
    unit(2);
  }

  KafkaFixture(String image) {
    this(image, "kf", KafkaEngine.COMBINED, _ -> {});
  }

  /** Adds the controllers as peers, because there is no DNS here for brokers to find them. */
  void useControllers(KafkaFixture controllers) {
    controllers.units.forEach(unit -> others.add(unit.peer()));
    units.forEach(unit -> unit.settings.put(KafkaEngine.CONTROLLERS_SET, controllers.name));
  }

  KafkaUnit unit(int ordinal) {
    while (units.size() <= ordinal) {
      var unit =
          new KafkaUnit(
              image,
              name + "-" + units.size(),
              mode,
              () -> Stream.concat(units.stream().map(KafkaUnit::peer), others.stream()).toList());
      prepare.accept(unit);
      units.add(unit);
    }
    return units.get(ordinal);
  }

  KafkaUnit unit(String unit) {
    return unit(Integer.parseInt(unit.substring(name.length() + 1)));
  }

  KafkaUnit activeController() {
    return unit(
        report().nodes().stream()
            .filter(node -> node.role().equals("ActiveController"))
            .findFirst()
            .orElseThrow()
            .name());
  }

  /** Returns a set whose units are assigned to three zones, round-robin. */
  SetView set(int count) {
    List<KafkaUnit> wanted = IntStream.range(0, count).mapToObj(this::unit).toList();
    return SetView.of(name, mode, wanted.stream().map(KafkaUnit::endpoint).toList())
        .build()
        .withZones(
            wanted.stream()
                .collect(
                    Collectors.toMap(
                        KafkaUnit::name, unit -> "zone-" + unit.peer().ordinal() % 3)));
  }

  void scale(int count) {
    follow(set(count));
    until(last ->
        last instanceof Decision.Nothing && lastReport().ready() && spec().leaving().isEmpty());
  }

  /** Edits the KafkaCluster as a user does. Call {@code follow} again afterwards. */
  void edit(KafkaClusterSpec.Rebalancing rebalance, List<String> unguarded, int holdSeconds) {
    KafkaClusterSpec was = spec();
    use(
        new KafkaClusterSpec(
            was.secret(),
            was.aesSecret(),
            was.roles(),
            was.members(),
            was.leaving(),
            rebalance,
            unguarded,
            holdSeconds,
            was.acceptDataLoss(),
            was.service()));
  }

  /** Waits until status proposes a recovery, accepts it, and returns what status said. */
  String acceptProposedRecovery() {
    var wait = (Decision.WaitFor) until(last -> ProposedRecovery.of(last).isPresent());
    use(ProposedRecovery.of(wait).orElseThrow().acceptIn(spec()));
    return wait.unblock();
  }

  String needed(KafkaUnit unit) {
    return String.valueOf(report(unit.name()).details().get(NodeReport.NEEDED));
  }

  /** An observation can time out on a busy machine, so this waits for a complete one. */
  String observedRestartBlocker(KafkaUnit unit) {
    return Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .pollInSameThread()
        .until(
            () -> needed(unit),
            reason -> !reason.equals("the state of the other nodes is unknown"));
  }

  /** Restarts a unit as the runtime's rolling restart does. */
  void restart(KafkaUnit unit, Runnable meanwhile) {
    until(_ -> lastReport().ready() && needed(unit).isEmpty());
    unit.end("TERM");
    meanwhile.run();
    until(_ -> lastReport().ready());
  }

  String addresses() {
    return units.stream()
        .limit(3)
        .map(unit -> unit.address(KafkaEngine.CLIENT))
        .collect(Collectors.joining(","));
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    var nodes = new ArrayList<Node>();
    for (KafkaUnit unit : units) {
      Endpoint at = unit.endpoint();
      if (endpoints.contains(at) && !away.contains(at.name())) {
        running.add(at.name());
        nodes.add(new Node(at, true, Optional.of(unit.tend())));
        continue;
      }
      if (running.remove(at.name())) {
        unit.end("KILL");
      }
      if (endpoints.contains(at)) {
        nodes.add(new Node(at, true, Optional.empty()));
      }
    }
    // This loop runs faster than the runtime's, and each observation costs the servers logins.
    LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    return new LiveNodes(
        nodes,
        Map.of(
            "node",
            new Credential(
                "replication", Password.of(String.valueOf(unit(0).passwords.get("replication"))))),
        _ -> {});
  }

  @Override
  protected void call(Decision.Call call) {
    Map<String, String> given = call.parameters();
    if (call.action().equals(RestoreVoter.NAME)) {
      unit(call.node())
          .run(
              new RestoreVoter(),
              new RestoreVoter.PreviousVoter(
                  given.getOrDefault("token", ""),
                  given.getOrDefault("cluster", ""),
                  given.getOrDefault("directory", ""),
                  Integer.parseInt(given.get("epoch"))));
      return;
    }
    unit(call.node())
        .run(
            new PlaceNode(),
            new PlaceNode.Parameters(
                given.getOrDefault("token", ""),
                given.getOrDefault("cluster", ""),
                given.getOrDefault("place", "")));
  }

  @Override
  public void close() {
    units.forEach(KafkaUnit::close);
  }
}
