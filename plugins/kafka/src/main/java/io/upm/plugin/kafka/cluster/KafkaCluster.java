package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.client.Transport;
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
import java.util.stream.Collectors;

/**
 * Forms a Kafka cluster from Units, and changes it online. Kafka performs leader elections itself.
 */
public final class KafkaCluster implements TopologyManager<KafkaClusterSpec, KafkaObservation> {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(15);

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
  public KafkaObservation observe(KafkaClusterSpec spec, Nodes nodes) {
    var agents = new HashMap<String, Health>();
    nodes.all().forEach(node -> node.health().ifPresent(health -> agents.put(node.name(), health)));
    Map<String, Reading<KafkaNodeState>> answers =
        nodes.readAll(
            READ_TIMEOUT.plus(GRACE),
            node ->
                withConnection(
                    spec,
                    nodes,
                    node,
                    READ_TIMEOUT,
                    wire -> KafkaNodeState.read(wire, spec.hasBrokers())));
    Function<KafkaMember, Optional<QuorumState>> quorum =
        member ->
            Optional.ofNullable(answers.get(member.name()))
                .flatMap(Reading::value)
                .flatMap(KafkaNodeState::quorum);
    List<KafkaMember> connected =
        spec.all().stream().filter(member -> quorum.apply(member).isPresent()).toList();
    Optional<BrokersState> brokers =
        connected.stream()
            .filter(_ -> spec.hasBrokers())
            .limit(2)
            .flatMap(member -> readBrokers(spec, nodes, member).stream())
            .findFirst();
    return new KafkaObservation(
        agents, answers, connected.stream().findFirst().flatMap(quorum), brokers, nodes.now());
  }

  private static Optional<BrokersState> readBrokers(
      KafkaClusterSpec spec, Nodes nodes, KafkaMember via) {
    try {
      return Optional.of(
          nodes.on(
              via.name(),
              LONG_TIMEOUT.plus(GRACE),
              node ->
                  withConnection(
                      spec,
                      nodes,
                      node,
                      LONG_TIMEOUT,
                      wire -> BrokersState.read(wire, via, spec))));
    } catch (PluginException e) {
      // The broker or the active controller has stopped since it answered.
      return Optional.empty();
    }
  }

  @Override
  public Decision decide(KafkaClusterSpec spec, KafkaObservation observation, Memory memory) {
    return new KafkaDecide(new KafkaSituation(spec, observation, memory)).next();
  }

  @Override
  public void act(Step step, KafkaClusterSpec spec, Nodes nodes) {
    var brokers =
        new UncleanLeaderElection.Brokers() {
          @Override
          public <T> T on(String unit, Function<KafkaConnection, T> work) {
            return nodes.on(
                unit,
                LONG_TIMEOUT.plus(GRACE),
                node -> withConnection(spec, nodes, node, LONG_TIMEOUT, work));
          }
        };
    if (step.kind().equals(KafkaSteps.ELECT)) {
      new UncleanLeaderElection(step, brokers).run();
      return;
    }
    brokers.on(
        step.node(),
        wire -> {
          KafkaSteps.perform(step, wire.admin());
          return true;
        });
  }

  private static <T> T withConnection(
      KafkaClusterSpec spec,
      Nodes nodes,
      Node node,
      Duration timeout,
      Function<KafkaConnection, T> request) {
    try (KafkaConnection wire =
        new FirstPassword<>(PluginException.class, KafkaConnection::isWrongPassword)
            .open(
                nodes.credential(KafkaEngine.NODE.purpose()),
                timeout,
                (password, left) ->
                    KafkaConnection.open(
                        node.endpoint().host(),
                        KafkaEngine.nodePort(spec.roles()),
                        transport(nodes, node),
                        password,
                        left))) {
      return request.apply(wire);
    }
  }

  /**
   * Agents report whether their node uses TLS, and its key. A node whose agent is unreachable is
   * assumed to be like the others.
   */
  private static Transport transport(Nodes nodes, Node node) {
    Set<String> keys =
        nodes.all().stream()
            .flatMap(one -> one.fact(NodeProtocol.KEY_FACT).stream())
            .collect(Collectors.toSet());
    boolean tls =
        node.health().isPresent() ? node.fact(NodeProtocol.KEY_FACT).isPresent() : !keys.isEmpty();
    return tls ? Transport.tlsTrusting(keys) : Transport.PLAINTEXT;
  }

  @Override
  public TopologyReport report(KafkaClusterSpec spec, KafkaObservation observation, Memory memory) {
    return new KafkaReport(new KafkaSituation(spec, observation, memory)).report();
  }

  @Override
  public Optional<String> replacementObstacle(
      KafkaClusterSpec spec,
      KafkaObservation observation,
      Memory memory,
      String node,
      Nodes nodes) {
    return new ReplacementGuard(new KafkaSituation(spec, observation, memory)).obstacle(node);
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
        set.units().stream()
            .map(unit -> KafkaMember.of(unit, set, findMember(current, unit.name())))
            .toList();
    Set<String> notLeaving = KafkaSituation.REMOVABLE.in(memory);
    members.forEach(member -> notLeaving.add(member.name()));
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
                .filter(member -> !notLeaving.contains(member.name()))
                .toList(),
            current.map(KafkaClusterSpec::rebalance).orElse(KafkaClusterSpec.Rebalancing.DEFAULT),
            current.map(KafkaClusterSpec::unguardedTopics).orElse(List.of()),
            current
                .map(KafkaClusterSpec::upgradeHoldSeconds)
                .orElse(KafkaClusterSpec.DEFAULT_HOLD_SECONDS),
            current.flatMap(KafkaClusterSpec::acceptDataLoss),
            new ClientServices(set.serviceType())));
  }

  private static Optional<KafkaMember> findMember(Optional<KafkaClusterSpec> spec, String name) {
    return spec.stream()
        .flatMap(one -> one.all().stream())
        .filter(member -> member.name().equals(name))
        .findFirst();
  }
}
