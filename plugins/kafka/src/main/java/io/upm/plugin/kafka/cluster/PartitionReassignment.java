package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Executes a {@link ReassignmentPlan} in batches. A batch's topics are recorded, throttled and
 * reassigned, and their settings are restored before the next batch starts. Has no side effects.
 */
record PartitionReassignment(KafkaSituation situation, BrokersState state) {
  /**
   * The fact that lists the brokers of the last rebalance. Partitions may have been reassigned
   * manually since.
   */
  static final String BALANCED = "balanced";

  static final Duration RECHECK_INTERVAL = Duration.ofSeconds(2);

  /**
   * Prefix of the name of a topic that is being reassigned. The value is its lowered {@code
   * min.insync.replicas}, a comma, and its original override.
   */
  static final String MOVING = "moving.";

  private static final String NOT_LOWERED = "-";
  private static final int BATCH_SIZE = 50;

  static String brokerIds(KafkaClusterSpec spec, Predicate<KafkaMember> filter) {
    return spec.members().stream()
        .filter(filter)
        .map(member -> String.valueOf(spec.id(member)))
        .collect(Collectors.joining(","));
  }

  Optional<Decision> next() {
    KafkaClusterSpec spec = situation.spec();
    var racks = new TreeMap<Integer, String>();
    spec.members().forEach(member -> racks.put(spec.id(member), member.zone().orElse("")));
    boolean balanced =
        situation.memory().fact(BALANCED).equals(Optional.of(brokerIds(spec, _ -> true)));
    List<ReassignmentPlan.Move> plan =
        new ReassignmentPlan(state.partitions(), racks).moves(situation.minReplicas(), !balanced);
    List<PartitionState> moving =
        state.partitions().stream().filter(PartitionState::moves).toList();
    if (!moving.isEmpty()) {
      return Optional.of(awaitProgress(moving, plan.size()));
    }
    return awaitLeadersBeforeMinIsrChanges().or(() -> nextBatch(plan, balanced));
  }

  /**
   * A change of min.insync.replicas makes Kafka forget the topic's eligible leader replicas. A
   * partition that has no leader at that moment would get none when its broker returns.
   */
  private Optional<Decision> awaitLeadersBeforeMinIsrChanges() {
    Map<String, String> recorded = recordedTopics();
    return awaitLeaders(
        state.partitions().stream()
            .filter(one -> one.leader() < 0)
            .filter(one -> !recorded.getOrDefault(one.topic(), NOT_LOWERED).equals(NOT_LOWERED))
            .toList());
  }

  private Optional<Decision> nextBatch(List<ReassignmentPlan.Move> plan, boolean balanced) {
    KafkaClusterSpec spec = situation.spec();
    Optional<Decision> blocker = blocker(plan, balanced);
    List<ReassignmentPlan.Move> batch =
        plan.stream()
            .filter(move -> blocker.isEmpty() && move.partition().leader() >= 0)
            .limit(BATCH_SIZE)
            .toList();
    Set<String> topics =
        batch.stream()
            .map(move -> move.partition().topic())
            .collect(Collectors.toCollection(TreeSet::new));
    if (!batch.isEmpty() && recordedTopics().keySet().containsAll(topics)) {
      return configure(throttles(batch), "reassignments must be throttled")
          .or(() -> Optional.of(reassign(batch, plan.size())));
    }
    if (!recordedTopics().isEmpty()) {
      return restoreTopicSettings();
    }
    if (!batch.isEmpty()) {
      Map<String, String> facts =
          topics.stream()
              .collect(
                  Collectors.toMap(
                      MOVING::concat,
                      topic ->
                          minReplicationFactor(topic) < state.minInSync(topic)
                              ? minReplicationFactor(topic)
                                  + ","
                                  + state.topicOverride(topic, BrokersState.MIN_ISR)
                              : NOT_LOWERED));
      return Optional.of(
          new Decision.Remember(
              situation.memory().with(facts),
              "partitions of %s must be reassigned"
                  .formatted(KafkaSituation.abbreviate(List.copyOf(topics)))));
    }
    return blocker
        .or(() -> awaitLeaders(plan.stream().map(ReassignmentPlan.Move::partition).toList()))
        .or(() ->
            Optional.<Decision>of(
                    new Decision.Remember(
                        situation.memory().with(BALANCED, brokerIds(spec, _ -> true)),
                        "partitions are balanced across all brokers"))
                .filter(_ -> !balanced));
  }

  private Optional<Decision> blocker(List<ReassignmentPlan.Move> plan, boolean balanced) {
    KafkaClusterSpec spec = situation.spec();
    List<String> tooManyReplicas =
        state.partitions().stream()
            .filter(one -> one.targetReplicas().size() > spec.members().size())
            .map(PartitionState::topic)
            .distinct()
            .toList();
    if (!tooManyReplicas.isEmpty()) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "no topic has more replicas than the %s remaining brokers; %s has more"
                  .formatted(spec.members().size(), KafkaSituation.abbreviate(tooManyReplicas)),
              "revert spec.units, or remove replicas with kafka-reassign-partitions.sh"));
    }
    List<String> unavailable =
        spec.members().stream()
            .filter(member -> !situation.isLiveBroker(member) || member.unscheduled())
            .map(KafkaMember::name)
            .toList();
    if (!unavailable.isEmpty() && (!plan.isEmpty() || !balanced)) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "%s is online, so that partitions can be reassigned"
                  .formatted(KafkaSituation.abbreviate(unavailable)),
              "check the units that are not ready"));
    }
    String name =
        Integer.toHexString(
            List.of(
                    situation.memory().fact(BALANCED).orElse(""),
                    brokerIds(spec, _ -> true),
                    spec.rebalance().leastReplicas())
                .hashCode());
    if (plan.isEmpty()
        || !spec.rebalance().needsApproval()
        || spec.rebalance().approved().map(String::strip).equals(Optional.of(name))) {
      return Optional.empty();
    }
    List<String> moves =
        plan.stream()
            .map(move ->
                "%s from %s to %s"
                    .formatted(move.partition().name(), move.partition().replicas(), move.to()))
            .toList();
    return Optional.of(
        Decision.WaitFor.forUser(
            "you approve proposal %s, which moves %s"
                .formatted(name, KafkaSituation.abbreviate(moves)),
            "set spec.rebalance.approved to \"%s\"".formatted(name)));
  }

  private Optional<Decision> awaitLeaders(List<PartitionState> partitions) {
    return partitions.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Decision.WaitFor.forUser(
                "%s has a leader to replicate from"
                    .formatted(
                        KafkaSituation.abbreviate(
                            partitions.stream().map(PartitionState::name).toList())),
                "restore the brokers that have its replicas, or delete the topic"));
  }

  private Decision awaitProgress(List<PartitionState> moving, int pending) {
    List<Integer> remaining =
        situation.spec().members().stream().map(situation.spec()::id).toList();
    Map<String, String> toRemovedBrokers =
        moving.stream()
            .filter(one ->
                !remaining.containsAll(one.adding()) && recordedTopics().containsKey(one.topic()))
            .collect(Collectors.toMap(one -> one.topic() + " " + one.index(), _ -> ""));
    if (!toRemovedBrokers.isEmpty()) {
      return step(
          KafkaSteps.REASSIGN,
          toRemovedBrokers,
          "reassignments to a broker that is being removed are cancelled");
    }
    String progress =
        ("%s partitions are being copied (%s), and %s more will follow. If they"
                + " don't finish, raise spec.rebalance.mibPerSecond above their write rate")
            .formatted(
                moving.size(),
                KafkaSituation.abbreviate(moving.stream().map(PartitionState::name).toList()),
                pending);
    return configure(
            recordedTopics().isEmpty() ? Map.of() : throttleRate(), "the throttle has changed")
        .orElseGet(() ->
            new Decision.WaitFor(
                "the partitions are reassigned",
                situation.observation().now().plus(RECHECK_INTERVAL),
                progress));
  }

  /** Throttles only the new replicas, so that existing ones don't fall out of the ISR. */
  private Map<String, String> throttles(List<ReassignmentPlan.Move> batch) {
    Map<String, String> desired = new TreeMap<>(throttleRate());
    for (ReassignmentPlan.Move move : batch) {
      String topic = move.partition().topic();
      move.added()
          .forEach(id ->
              desired.merge(
                  topic + " " + BrokersState.THROTTLED_REPLICAS,
                  move.partition().index() + ":" + id,
                  (one, other) -> one + "," + other));
      // A partition with fewer replicas than min.insync.replicas needs all of them in sync,
      // including the new one.
      String minimum = recordedTopics().getOrDefault(topic, NOT_LOWERED);
      if (minimum.endsWith("," + state.topicOverride(topic, BrokersState.MIN_ISR))) {
        desired.put(topic + " " + BrokersState.MIN_ISR, minimum.split(",", 2)[0]);
      }
    }
    return desired;
  }

  private Map<String, String> throttleRate() {
    return Map.of(
        DynamicConfigs.ALL_BROKERS + " " + BrokersState.THROTTLE_RATE,
        String.valueOf((long) situation.spec().rebalance().mibPerSecond() << 20));
  }

  private Optional<Decision> restoreTopicSettings() {
    var desired = new TreeMap<String, String>();
    recordedTopics()
        .forEach((topic, minimum) -> {
          desired.put(topic + " " + BrokersState.THROTTLED_REPLICAS, "");
          // Keep a value that a user has set in the meantime.
          if (minimum.startsWith(state.topicOverride(topic, BrokersState.MIN_ISR) + ",")) {
            desired.put(topic + " " + BrokersState.MIN_ISR, minimum.split(",", 2)[1]);
          }
        });
    String[] facts = recordedTopics().keySet().stream().map(MOVING::concat).toArray(String[]::new);
    return configure(desired, "the settings of reassigned topics are restored")
        .or(() ->
            Optional.of(
                new Decision.Remember(
                    situation.memory().without(facts), "no reassignment is in progress")));
  }

  /**
   * Applies settings, or returns empty if all are already set.
   *
   * @param desired the values by "TOPIC SETTING"
   */
  private Optional<Decision> configure(Map<String, String> desired, String reason) {
    var changes = new TreeMap<>(desired);
    changes
        .entrySet()
        .removeIf(one ->
            state
                .topicOverride(one.getKey().split(" ", 2)[0], one.getKey().split(" ", 2)[1])
                .equals(one.getValue()));
    return Optional.of(changes)
        .filter(some -> !some.isEmpty())
        .map(some -> step(KafkaSteps.CONFIGURE, some, reason));
  }

  private Decision reassign(List<ReassignmentPlan.Move> batch, int planned) {
    Map<String, String> targets =
        batch.stream()
            .collect(
                Collectors.toMap(
                    move -> move.partition().topic() + " " + move.partition().index(),
                    move ->
                        move.to().stream().map(String::valueOf).collect(Collectors.joining(","))));
    return step(
        KafkaSteps.REASSIGN,
        targets,
        "%s of %s partitions are being reassigned".formatted(batch.size(), planned));
  }

  private Decision step(String kind, Map<String, String> arguments, String reason) {
    return new Decision.Perform(new Step(kind, state.via(), arguments, reason));
  }

  private int minReplicationFactor(String topic) {
    return state.partitions().stream()
        .filter(one -> one.topic().equals(topic))
        .mapToInt(one -> one.replicas().size())
        .min()
        .orElseThrow();
  }

  private Map<String, String> recordedTopics() {
    return situation.memory().facts().entrySet().stream()
        .filter(fact -> fact.getKey().startsWith(MOVING))
        .collect(
            Collectors.toMap(
                fact -> fact.getKey().substring(MOVING.length()), Map.Entry::getValue));
  }
}
