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
record PartitionMoves(KafkaScene scene, BrokersState state) {
  /**
   * The fact that lists the brokers of the last rebalance. Partitions may have been reassigned
   * manually since.
   */
  static final String BALANCED = "balanced";

  static final Duration SOON = Duration.ofSeconds(2);

  /**
   * Prefix of the name of a topic that is being reassigned. The value is its lowered {@code
   * min.insync.replicas}, a comma, and its original override.
   */
  private static final String MOVING = "moving.";

  private static final String NOT_LOWERED = "-";
  private static final int AT_ONCE = 50;

  static String brokers(KafkaClusterSpec spec, Predicate<KafkaMember> which) {
    return spec.members().stream()
        .filter(which)
        .map(member -> String.valueOf(spec.id(member)))
        .collect(Collectors.joining(","));
  }

  Optional<Decision> next() {
    KafkaClusterSpec spec = scene.spec();
    var racks = new TreeMap<Integer, String>();
    spec.members().forEach(member -> racks.put(spec.id(member), member.zone().orElse("")));
    boolean balanced = scene.memory().fact(BALANCED).equals(Optional.of(brokers(spec, _ -> true)));
    List<MovePlan.Move> plan =
        new MovePlan(state.partitions(), racks).moves(spec.rebalance().leastReplicas(), !balanced);
    List<PartitionState> moving =
        state.partitions().stream().filter(PartitionState::moves).toList();
    if (!moving.isEmpty()) {
      return Optional.of(underWay(moving, plan.size()));
    }
    Optional<Decision> obstacle = obstacle(plan, balanced);
    List<MovePlan.Move> batch =
        plan.stream()
            .filter(move -> obstacle.isEmpty() && move.partition().leader() >= 0)
            .limit(AT_ONCE)
            .toList();
    Set<String> topics =
        batch.stream()
            .map(move -> move.partition().topic())
            .collect(Collectors.toCollection(TreeSet::new));
    if (!batch.isEmpty() && remembered().keySet().containsAll(topics)) {
      return configure(throttles(batch), "reassignments must be throttled")
          .or(() -> Optional.of(reassign(batch, plan.size())));
    }
    if (!remembered().isEmpty()) {
      return restore();
    }
    if (!batch.isEmpty()) {
      Map<String, String> facts =
          topics.stream()
              .collect(
                  Collectors.toMap(
                      MOVING::concat,
                      topic ->
                          fewestCopies(topic) < state.minInSync(topic)
                              ? fewestCopies(topic) + "," + state.own(topic, BrokersState.MIN_ISR)
                              : NOT_LOWERED));
      return Optional.of(
          new Decision.Remember(
              scene.memory().with(facts),
              "partitions of %s must be reassigned"
                  .formatted(KafkaScene.some(List.copyOf(topics)))));
    }
    return obstacle
        .or(() -> stuck(plan))
        .or(() ->
            Optional.<Decision>of(
                    new Decision.Remember(
                        scene.memory().with(BALANCED, brokers(spec, _ -> true)),
                        "partitions are balanced across all brokers"))
                .filter(_ -> !balanced));
  }

  private Optional<Decision> obstacle(List<MovePlan.Move> plan, boolean balanced) {
    KafkaClusterSpec spec = scene.spec();
    List<String> wide =
        state.partitions().stream()
            .filter(one -> one.target().size() > spec.members().size())
            .map(PartitionState::topic)
            .distinct()
            .toList();
    if (!wide.isEmpty()) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "no topic has more replicas than the %s remaining brokers; %s has more"
                  .formatted(spec.members().size(), KafkaScene.some(wide)),
              "revert spec.units, or remove replicas with kafka-reassign-partitions.sh"));
    }
    List<String> away =
        spec.members().stream()
            .filter(member -> !scene.serves(member) || member.unscheduled())
            .map(KafkaMember::name)
            .toList();
    if (!away.isEmpty() && (!plan.isEmpty() || !balanced)) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "%s is online, so that partitions can be reassigned".formatted(KafkaScene.some(away)),
              "check the units that are not ready"));
    }
    String name =
        Integer.toHexString(
            List.of(
                    scene.memory().fact(BALANCED).orElse(""),
                    brokers(spec, _ -> true),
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
            "you approve proposal %s, which moves %s".formatted(name, KafkaScene.some(moves)),
            "set spec.rebalance.approved to \"%s\"".formatted(name)));
  }

  private Optional<Decision> stuck(List<MovePlan.Move> plan) {
    return plan.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Decision.WaitFor.forUser(
                "%s has a leader to replicate from"
                    .formatted(
                        KafkaScene.some(
                            plan.stream().map(move -> move.partition().name()).toList())),
                "restore the brokers that have its replicas, or delete the topic"));
  }

  private Decision underWay(List<PartitionState> moving, int later) {
    List<Integer> staying = scene.spec().members().stream().map(scene.spec()::id).toList();
    Map<String, String> futile =
        moving.stream()
            .filter(
                one -> !staying.containsAll(one.adding()) && remembered().containsKey(one.topic()))
            .collect(Collectors.toMap(one -> one.topic() + " " + one.index(), _ -> ""));
    if (!futile.isEmpty()) {
      return step(
          KafkaSteps.REASSIGN,
          futile,
          "reassignments to a broker that is being removed are cancelled");
    }
    String progress =
        ("%s partitions are being copied (%s), and %s more will follow. If they"
                + " don't finish, raise spec.rebalance.mibPerSecond above their write rate")
            .formatted(
                moving.size(),
                KafkaScene.some(moving.stream().map(PartitionState::name).toList()),
                later);
    return configure(remembered().isEmpty() ? Map.of() : rate(), "the throttle has changed")
        .orElseGet(() ->
            new Decision.WaitFor(
                "the partitions are reassigned", scene.look().now().plus(SOON), progress));
  }

  /** Throttles only the new replicas, so that existing ones don't fall out of the ISR. */
  private Map<String, String> throttles(List<MovePlan.Move> batch) {
    Map<String, String> wanted = new TreeMap<>(rate());
    for (MovePlan.Move move : batch) {
      String topic = move.partition().topic();
      move.added()
          .forEach(id ->
              wanted.merge(
                  topic + " " + BrokersState.THROTTLED,
                  move.partition().index() + ":" + id,
                  (one, other) -> one + "," + other));
      // A partition with fewer replicas than min.insync.replicas needs all of them in sync,
      // including the new one.
      String minimum = remembered().getOrDefault(topic, NOT_LOWERED);
      if (minimum.endsWith("," + state.own(topic, BrokersState.MIN_ISR))) {
        wanted.put(topic + " " + BrokersState.MIN_ISR, minimum.split(",", 2)[0]);
      }
    }
    return wanted;
  }

  private Map<String, String> rate() {
    return Map.of(
        DynamicConfigs.ALL_BROKERS + " " + BrokersState.RATE,
        String.valueOf((long) scene.spec().rebalance().mibPerSecond() << 20));
  }

  private Optional<Decision> restore() {
    var wanted = new TreeMap<String, String>();
    remembered()
        .forEach((topic, minimum) -> {
          wanted.put(topic + " " + BrokersState.THROTTLED, "");
          // Keep a value that a user has set in the meantime.
          if (minimum.startsWith(state.own(topic, BrokersState.MIN_ISR) + ",")) {
            wanted.put(topic + " " + BrokersState.MIN_ISR, minimum.split(",", 2)[1]);
          }
        });
    String[] facts = remembered().keySet().stream().map(MOVING::concat).toArray(String[]::new);
    return configure(wanted, "the settings of reassigned topics are restored")
        .or(() ->
            Optional.of(
                new Decision.Remember(
                    scene.memory().without(facts), "no reassignment is in progress")));
  }

  /**
   * Applies settings, or returns empty if all are already set.
   *
   * @param desired the values by "TOPIC SETTING"
   */
  private Optional<Decision> configure(Map<String, String> wanted, String why) {
    var changes = new TreeMap<>(wanted);
    changes
        .entrySet()
        .removeIf(one ->
            state
                .own(one.getKey().split(" ", 2)[0], one.getKey().split(" ", 2)[1])
                .equals(one.getValue()));
    return Optional.of(changes)
        .filter(some -> !some.isEmpty())
        .map(some -> step(KafkaSteps.CONFIGURE, some, why));
  }

  private Decision reassign(List<MovePlan.Move> batch, int planned) {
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

  private Decision step(String kind, Map<String, String> arguments, String why) {
    return new Decision.Perform(new Step(kind, state.via(), arguments, why));
  }

  private int fewestCopies(String topic) {
    return state.partitions().stream()
        .filter(one -> one.topic().equals(topic))
        .mapToInt(one -> one.replicas().size())
        .min()
        .orElseThrow();
  }

  private Map<String, String> remembered() {
    return scene.memory().facts().entrySet().stream()
        .filter(fact -> fact.getKey().startsWith(MOVING))
        .collect(
            Collectors.toMap(
                fact -> fact.getKey().substring(MOVING.length()), Map.Entry::getValue));
  }
}
