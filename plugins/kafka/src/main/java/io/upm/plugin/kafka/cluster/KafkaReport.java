package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Builds the status for users, and reports to the runtime which nodes can be restarted. Has no side
 * effects.
 */
record KafkaReport(KafkaSituation situation) {
  static final List<String> ROLES =
      List.of("ActiveController", "Voter", "Observer", "Broker", "None");

  TopologyReport report() {
    List<NodeReport> nodes = situation.spec().all().stream().map(this::node).toList();
    Optional<String> problem =
        new KafkaDecide(situation)
            .nextChange()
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
                    .findFirst());
    List<PartitionState> offline = situation.offlinePartitions();
    String message =
        (offline.isEmpty() ? "" : KafkaSituation.abbreviatePartitions(offline) + " is offline; ")
            + problem.orElseGet(this::healthySummary);
    // A fenced broker's own problem has the same advice.
    String warning =
        new ShortTimeouts(situation)
            .warning()
            .filter(_ -> nodes.stream().allMatch(NodeReport::ready))
            .map(". "::concat)
            .orElse("");
    return new TopologyReport(nodes, problem.isEmpty(), message + warning);
  }

  private String healthySummary() {
    int voters = situation.quorum().orElseThrow().voters().size();
    String replicas =
        new OfflinePartitions(situation)
            .lastLoss()
            .map(
                "spec.acceptDataLoss gave up records of %s; the other replicas are in sync"
                    ::formatted)
            .orElse("all replicas are in sync");
    return situation
            .brokers()
            .map(
                state -> "%s brokers are online, and %s; ".formatted(state.live().size(), replicas))
            .orElse("")
        + "the quorum has %s voters and tolerates the failure of %s"
            .formatted(voters, (voters - 1) / 2)
        + new KafkaDecide(situation)
            .endOfRollbackWindow()
            .map(end ->
                ". The upgrade can be reverted until %s (spec.upgradeHoldSeconds), when metadata.version is raised"
                    .formatted(end.truncatedTo(ChronoUnit.SECONDS)))
            .orElse("");
  }

  private NodeReport node(KafkaMember member) {
    String problem = problem(member);
    boolean routed =
        situation.spec().hasBrokers()
            && situation.nodeState(member).isPresent()
            && !situation.hasForeignData(member)
            && !situation.spec().leaving().contains(member);
    Map<String, Object> details =
        Map.of(
            "id",
            situation.spec().id(member),
            "partitions",
            situation.partitions(member).count(),
            NodeReport.NEEDED,
            restartBlocker(member));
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
  private String restartBlocker(KafkaMember member) {
    List<KafkaMember> members = situation.spec().members();
    Optional<KafkaMember> nextRestart = situation.nextRestartForDefaults();
    Predicate<KafkaMember> goesFirst =
        situation.isReady(member)
            ? other ->
                !other.equals(member)
                    && situation.isInIsrOrQuorum(other)
                    && (situation.needsRestartForPlacement(other)
                        || nextRestart.equals(Optional.of(other)))
            : other ->
                members.indexOf(other) < members.indexOf(member)
                    && !situation.isReady(other)
                    && situation.isInIsrOrQuorum(other);
    var guard = new KafkaRestartGuard(situation);
    String ownBlocker = guard.blocker(member);
    return members.stream()
        .filter(other ->
            ownBlocker.isEmpty()
                && goesFirst.test(other)
                && situation.isInIsrOrQuorum(member)
                && guard.blocker(other).isEmpty())
        .findFirst()
        .map(other ->
            "it can't be unavailable at the same time as "
                + other.name()
                + (situation.isReady(other) ? "" : "; check that unit if it doesn't become ready"))
        .orElse(ownBlocker);
  }

  private String role(KafkaMember member) {
    if (situation.nodeState(member).isEmpty() || situation.quorum().isEmpty()) {
      return "None";
    }
    if (situation.isVoter(member)) {
      return situation.quorum().orElseThrow().leader() == situation.spec().id(member)
          ? "ActiveController"
          : "Voter";
    }
    return situation.spec().hasBrokers() ? "Broker" : "Observer";
  }

  private String problem(KafkaMember member) {
    if (situation.spec().leaving().contains(member)) {
      return "it is being removed";
    }
    if (situation.hasForeignData(member)) {
      return "its data belongs to another cluster or mode";
    }
    if (!situation.isReady(member)) {
      return situation
          .agent(member)
          .map(Health::reason)
          .filter(reason -> !reason.isEmpty())
          .orElse("its agent reports no running server");
    }
    if (situation.nodeState(member).isEmpty()) {
      return "its state is unknown: "
          + Optional.ofNullable(situation.observation().answers().get(member.name()))
              .map(Reading::why)
              .orElse("");
    }
    if (situation.quorum().isEmpty()
        || (situation.spec().hasBrokers() && !situation.isLiveBroker(member))) {
      return new ShortTimeouts(situation)
          .problem(member)
          .orElse("no controller reports it as online");
    }
    List<String> behind =
        situation
            .partitions(member)
            .filter(partition -> partition.isOutOfSyncOn(situation.spec().id(member)))
            .map(PartitionState::name)
            .toList();
    if (!behind.isEmpty()) {
      return "it is out of sync for " + KafkaSituation.abbreviate(behind);
    }
    return situation.desiredVoters().contains(member) && !situation.isVoter(member)
        ? "it is not a voter yet"
        : "";
  }
}
