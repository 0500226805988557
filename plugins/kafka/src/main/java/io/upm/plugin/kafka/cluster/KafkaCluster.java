package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaWire;
import io.upm.plugin.kafka.client.NodeAnswer;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kit.client.FirstPassword;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Forms a Kafka cluster from Units, and changes it online. Kafka performs leader elections itself.
 */
public final class KafkaCluster implements TopologyManager<KafkaClusterSpec, KafkaLook> {
  private static final Duration READ = Duration.ofSeconds(3);
  private static final Duration LONG = Duration.ofSeconds(15);

  /** Extra time for the connection to time out first, with a more specific error. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final TopologyDescriptor<KafkaClusterSpec> DESCRIPTOR =
      new TopologyDescriptor<>(
          KafkaEngine.KIND,
          "kafkaclusters",
          "kfc",
          KafkaClusterSpec.class,
          "compose-operator/kafka-cluster",
          KafkaReport.ROLES,
          List.of(new TopologyDescriptor.Column("ROLES", ".spec.roles")));

  @Override
  public TopologyDescriptor<KafkaClusterSpec> descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public List<Problem> validate(KafkaClusterSpec spec) {
    var problems = new SpecProblems();
    problems.numbered(
        spec.members(),
        spec.leaving(),
        (path, member) ->
            member
                .outside()
                .ifPresent(outside -> problems.host(path + ".outside.host", outside.host())));
    problems.serviceType(spec.service().type());
    return problems.list();
  }

  @Override
  public KafkaLook observe(KafkaClusterSpec spec, Nodes nodes) {
    var agents = new HashMap<String, Health>();
    nodes.all().forEach(node -> node.health().ifPresent(health -> agents.put(node.name(), health)));
    Map<String, Reading<NodeAnswer>> answers =
        nodes.readAll(
            READ.plus(GRACE),
            node -> ask(spec, nodes, node, READ, wire -> NodeAnswer.read(wire, spec.hasBrokers())));
    Function<KafkaMember, Optional<QuorumState>> quorum =
        member ->
            Optional.ofNullable(answers.get(member.name()))
                .flatMap(Reading::value)
                .flatMap(NodeAnswer::quorum);
    List<KafkaMember> connected =
        spec.all().stream().filter(member -> quorum.apply(member).isPresent()).toList();
    Optional<BrokersState> brokers =
        connected.stream()
            .filter(_ -> spec.hasBrokers())
            .limit(2)
            .flatMap(member -> brokers(spec, nodes, member).stream())
            .findFirst();
    return new KafkaLook(
        agents, answers, connected.stream().findFirst().flatMap(quorum), brokers, nodes.now());
  }

  private static Optional<BrokersState> brokers(
      KafkaClusterSpec spec, Nodes nodes, KafkaMember via) {
    try {
      return Optional.of(
          nodes.on(
              via.name(),
              LONG.plus(GRACE),
              node -> ask(spec, nodes, node, LONG, wire -> BrokersState.read(wire, via, spec))));
    } catch (PluginException e) {
      // The broker or the active controller has stopped since it answered.
      return Optional.empty();
    }
  }

  @Override
  public Decision decide(KafkaClusterSpec spec, KafkaLook look, Memory memory) {
    return new KafkaDecisions(new KafkaScene(spec, look, memory)).next();
  }

  @Override
  public void act(Step step, KafkaClusterSpec spec, Nodes nodes) {
    var brokers =
        new LeaderElection.Brokers() {
          @Override
          public <T> T on(String unit, Function<KafkaWire, T> work) {
            return nodes.on(unit, LONG.plus(GRACE), node -> ask(spec, nodes, node, LONG, work));
          }
        };
    if (step.kind().equals(KafkaSteps.ELECT)) {
      new LeaderElection(step, brokers).run();
      return;
    }
    brokers.on(
        step.node(),
        wire -> {
          KafkaSteps.perform(step, wire);
          return true;
        });
  }

  private static <T> T ask(
      KafkaClusterSpec spec,
      Nodes nodes,
      Node node,
      Duration limit,
      Function<KafkaWire, T> question) {
    try (KafkaWire wire =
        new FirstPassword<>(PluginException.class, KafkaWire::isWrongPassword)
            .open(
                nodes.credential(KafkaEngine.NODE.purpose()),
                limit,
                (password, left) ->
                    KafkaWire.open(
                        node.endpoint().host(),
                        KafkaEngine.nodePort(spec.roles()),
                        password,
                        left))) {
      return question.apply(wire);
    }
  }

  @Override
  public TopologyReport report(KafkaClusterSpec spec, KafkaLook look, Memory memory) {
    return new KafkaReport(new KafkaScene(spec, look, memory)).report();
  }

  @Override
  public Optional<KafkaClusterSpec> specFor(SetView set, Optional<KafkaClusterSpec> current) {
    return specFor(set, current, Memory.EMPTY);
  }

  /** The runtime removes no Unit that the spec still lists. */
  @Override
  public Optional<KafkaClusterSpec> specFor(
      SetView set, Optional<KafkaClusterSpec> current, Memory memory) {
    if (!KafkaEngine.CLUSTERED.contains(set.mode()) || set.units().isEmpty()) {
      return Optional.empty();
    }
    List<KafkaMember> members =
        set.units().stream().map(unit -> KafkaMember.of(unit, set)).toList();
    Set<String> settled = KafkaScene.RELEASED.in(memory);
    members.forEach(member -> settled.add(member.name()));
    Account node = KafkaEngine.NODE;
    return Optional.of(
        new KafkaClusterSpec(
            new KafkaClusterSpec.NodeSecret(
                set.secret(), set.users().getOrDefault(node.purpose(), node.defaultUser())),
            AesKeyRef.of(set),
            set.mode(),
            members,
            current.stream()
                .flatMap(spec -> spec.all().stream())
                .filter(member -> !settled.contains(member.name()))
                .toList(),
            current.map(KafkaClusterSpec::rebalance).orElse(KafkaClusterSpec.Rebalancing.USUAL),
            current.map(KafkaClusterSpec::unguardedTopics).orElse(List.of()),
            current.map(KafkaClusterSpec::upgradeHoldSeconds).orElse(KafkaClusterSpec.HOLD_SECONDS),
            current.flatMap(KafkaClusterSpec::acceptDataLoss),
            new ClientServices(set.serviceType())));
  }
}
