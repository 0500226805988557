package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Builds the status for users, and reports to the runtime which nodes can be restarted. Has no side
 * effects.
 */
record KafkaReport(KafkaScene scene) {
  static final List<String> ROLES =
      List.of("ActiveController", "Voter", "Observer", "Broker", "None");

  TopologyReport report() {
    List<NodeReport> nodes = scene.spec().all().stream().map(this::node).toList();
    Optional<String> missing =
        new KafkaDecisions(scene)
            .change()
            .map(decision ->
                switch (decision) {
                  case Decision.WaitFor wait -> "waiting until " + wait.predicate();
                  case Decision.Perform(Step step) -> step.reason();
                  case Decision.Call call -> call.node() + ": " + call.reason();
                  default -> "a change is in progress";
                })
            .or(() ->
                nodes.stream()
                    .filter(node -> !node.ready())
                    .map(node -> node.name() + ": " + node.problem())
                    .findFirst())
            .or(this::leaderless);
    return new TopologyReport(nodes, missing.isEmpty(), missing.orElseGet(this::well));
  }

  private Optional<String> leaderless() {
    List<String> names =
        scene.brokers().stream()
            .flatMap(state -> state.partitions().stream())
            .filter(one -> one.leader() < 0)
            .map(PartitionState::name)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(KafkaScene.some(names) + " has no leader");
  }

  private String well() {
    int voters = scene.quorum().orElseThrow().voters().size();
    return scene
            .brokers()
            .map(state ->
                "%s brokers are online, and all replicas are in sync; "
                    .formatted(state.live().size()))
            .orElse("")
        + "the quorum has %s voters and tolerates the failure of %s"
            .formatted(voters, (voters - 1) / 2);
  }

  private NodeReport node(KafkaMember member) {
    String problem = problem(member);
    boolean routed =
        scene.spec().hasBrokers()
            && scene.answer(member).isPresent()
            && !scene.isStranger(member)
            && !scene.spec().leaving().contains(member);
    Map<String, Object> details =
        Map.of(
            "id",
            scene.spec().id(member),
            "partitions",
            scene.partitions(member).count(),
            NodeReport.NEEDED,
            needed(member));
    return new NodeReport(
        member.name(),
        role(member),
        problem.isEmpty(),
        problem,
        OptionalLong.empty(),
        "",
        Optional.of(NodeReport.Route.READWRITE).filter(_ -> routed),
        details);
  }

  /**
   * If two nodes could each be restarted, one of them goes first. The runtime restarts all Units
   * that aren't ready at once, and doesn't know of the restarts that this topology triggers.
   */
  private String needed(KafkaMember member) {
    List<KafkaMember> members = scene.spec().members();
    Predicate<KafkaMember> first =
        scene.isReady(member)
            ? other -> !other.equals(member) && scene.isMisplaced(other)
            : other ->
                members.indexOf(other) < members.indexOf(member)
                    && !scene.isReady(other)
                    && scene.counts(other);
    String own = scene.needed(member);
    return members.stream()
        .filter(other ->
            own.isEmpty()
                && first.test(other)
                && scene.counts(member)
                && scene.needed(other).isEmpty())
        .findFirst()
        .map(other ->
            "it can't be unavailable at the same time as "
                + other.name()
                + (scene.isReady(other) ? "" : "; check that unit if it doesn't become ready"))
        .orElse(own);
  }

  private String role(KafkaMember member) {
    if (scene.answer(member).isEmpty() || scene.quorum().isEmpty()) {
      return "None";
    }
    if (scene.votes(member)) {
      return scene.quorum().orElseThrow().leader() == scene.spec().id(member)
          ? "ActiveController"
          : "Voter";
    }
    return scene.spec().hasBrokers() ? "Broker" : "Observer";
  }

  private String problem(KafkaMember member) {
    if (scene.spec().leaving().contains(member)) {
      return "it is being removed";
    }
    if (scene.isStranger(member)) {
      return "its data belongs to another cluster or mode";
    }
    if (!scene.isReady(member)) {
      return scene
          .agent(member)
          .map(Health::reason)
          .filter(reason -> !reason.isEmpty())
          .orElse("its agent reports no running server");
    }
    if (scene.answer(member).isEmpty()) {
      return "unknown: "
          + Optional.ofNullable(scene.look().answers().get(member.name()))
              .map(Reading::why)
              .orElse("");
    }
    if (scene.quorum().isEmpty() || (scene.spec().hasBrokers() && !scene.serves(member))) {
      return "no controller reports it as online";
    }
    List<String> behind =
        scene
            .partitions(member)
            .filter(one -> one.isBehindOn(scene.spec().id(member)))
            .map(PartitionState::name)
            .toList();
    if (!behind.isEmpty()) {
      return "it is out of sync for " + KafkaScene.some(behind);
    }
    return scene.voters().contains(member) && !scene.votes(member) ? "it is not a voter yet" : "";
  }
}
