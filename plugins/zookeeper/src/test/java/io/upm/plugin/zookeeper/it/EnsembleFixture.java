package io.upm.plugin.zookeeper.it;

import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.action.JoinEnsemble;
import io.upm.plugin.zookeeper.cluster.EnsembleSpec;
import io.upm.plugin.zookeeper.cluster.ZookeeperEnsemble;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.testkit.engine.DecisionLoop;
import io.upm.testkit.engine.LiveNodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** A UnitSet of real servers, with the runtime's loop. A unit runs while the spec lists it. */
public final class EnsembleFixture extends DecisionLoop<EnsembleSpec> implements AutoCloseable {
  public static final Credential ADMIN =
      new Credential("admin", Password.of(ZookeeperUnit.ADMIN_PASSWORD));

  private final String image;
  private final int memoryMiB;
  private final int volumeMiB;
  private final List<ZookeeperUnit> units = new CopyOnWriteArrayList<>();
  private final Set<String> unavailable = new HashSet<>();
  private final Set<String> running = new HashSet<>();

  public EnsembleFixture(String image) {
    this(image, 512, 0);
  }

  EnsembleFixture(String image, int memoryMiB, int volumeMiB) {
    super(new ZookeeperEnsemble(), SetView.of("zk", ZookeeperEngine.ENSEMBLE, List.of()).build());
    this.image = image;
    this.memoryMiB = memoryMiB;
    this.volumeMiB = volumeMiB;
  }

  public ZookeeperUnit unit(int ordinal) {
    while (units.size() <= ordinal) {
      units.add(new ZookeeperUnit(image, units.size(), memoryMiB, volumeMiB));
    }
    return units.get(ordinal);
  }

  ZookeeperUnit unit(String name) {
    return unit(Integer.parseInt(name.substring("zk-".length())));
  }

  public ZookeeperUnit leader() {
    return unit(memory().source().orElseThrow());
  }

  SetView set(int count) {
    List<Endpoint> endpoints =
        IntStream.range(0, count).mapToObj(at -> unit(at).endpoint()).toList();
    return SetView.of("zk", ZookeeperEngine.ENSEMBLE, endpoints).secret("zk-secret").build();
  }

  public void scale(int count) {
    follow(set(count));
    settle();
  }

  /** Returns the units whose Pods are gone. A Pod stays down while its unit is in this set. */
  public Set<String> unavailable() {
    return unavailable;
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    var nodes = new ArrayList<Node>();
    for (ZookeeperUnit unit : units) {
      Endpoint at = unit.endpoint();
      if (endpoints.contains(at) && !unavailable.contains(at.name())) {
        running.add(at.name());
        nodes.add(new Node(at, true, Optional.of(unit.tend())));
        continue;
      }
      if (running.remove(at.name())) {
        unit.kill();
      }
      if (endpoints.contains(at)) {
        nodes.add(new Node(at, true, Optional.empty()));
      }
    }
    return new LiveNodes(nodes, Map.of("admin", ADMIN), name -> {});
  }

  @Override
  protected void call(Decision.Call call) {
    Map<String, String> given = call.parameters();
    unit(call.node())
        .run(
            call.action(),
            new JoinEnsemble.Parameters(
                given.getOrDefault("token", ""),
                given.getOrDefault("ensemble", ""),
                given.getOrDefault("members", ""),
                given.getOrDefault("version", "")));
  }

  @Override
  public void close() {
    units.forEach(ZookeeperUnit::close);
  }
}
