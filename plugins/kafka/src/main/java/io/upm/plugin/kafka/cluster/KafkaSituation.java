package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.plugin.kafka.engine.OutdatedReplicas;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 * Has no side effects.
 */
record KafkaSituation(KafkaClusterSpec spec, KafkaObservation observation, Memory memory) {
  static final String CLUSTER_ID = "cluster";

  /** The Units whose Pods may be deleted. */
  static final NamesFact REMOVABLE = new NamesFact("released");

  private static final int MAX_VOTERS = 5;
  private static final int MAX_LISTED_NAMES = 3;

  /** Lists the first few names for a message, and how many more there are. */
  static String abbreviate(List<String> names) {
    return abbreviate(names, MAX_LISTED_NAMES);
  }

  static String abbreviate(List<String> names, int limit) {
    String first = String.join(", ", names.subList(0, Math.min(limit, names.size())));
    return names.size() > limit ? "%s and %s more".formatted(first, names.size() - limit) : first;
  }

  static String abbreviatePartitions(List<PartitionState> partitions) {
    return abbreviate(partitions.stream().map(PartitionState::name).toList());
  }

  static String abbreviateNames(List<KafkaMember> members) {
    return abbreviate(members.stream().map(KafkaMember::name).toList());
  }

  String clusterId() {
    return memory.fact(CLUSTER_ID).orElse("");
  }

  Optional<Health> agent(KafkaMember member) {
    return Optional.ofNullable(observation.agents().get(member.name()));
  }

  Optional<String> fact(KafkaMember member, String name) {
    return agent(member).map(health -> health.facts().get(name));
  }

  Optional<KafkaVolumeState> volumeState(KafkaMember member) {
    return fact(member, KafkaVolumeState.FACT).map(KafkaVolumeState::parse);
  }

  /** Whether the node is known to have an empty volume. */
  boolean hasEmptyVolume(KafkaMember member) {
    return volumeState(member).filter(KafkaVolumeState::blank).isPresent();
  }

  /** The partitions that a Unit with an empty volume still has on its other volumes. */
  Set<String> intactPartitions(KafkaMember member) {
    return Set.copyOf(NamesFact.split(fact(member, KafkaVolumeState.INTACT_PARTITIONS).orElse("")));
  }

  Optional<KafkaNodeState> nodeState(KafkaMember member) {
    return Optional.ofNullable(observation.answers().get(member.name())).flatMap(Reading::value);
  }

  boolean isReady(KafkaMember member) {
    return agent(member).filter(Health::ready).isPresent();
  }

  /** The cluster ids that a Unit's agent and server report. */
  Stream<String> reportedClusterIds(KafkaMember member) {
    return Stream.concat(
            volumeState(member).map(KafkaVolumeState::clusterId).stream(),
            nodeState(member).map(KafkaNodeState::clusterId).stream())
        .filter(id -> !id.isEmpty());
  }

  /** Whether its data belongs to another cluster, or was formatted for other roles. */
  boolean hasForeignData(KafkaMember member) {
    return (!clusterId().isEmpty()
            && reportedClusterIds(member).anyMatch(id -> !id.equals(clusterId())))
        || volumeState(member)
            .filter(
                volume -> !volume.directoryId().isEmpty() && !volume.roles().equals(spec.roles()))
            .isPresent();
  }

  /** Empty if any node has foreign data, because the reply may then describe the other cluster. */
  Optional<QuorumState> quorum() {
    return observation
        .quorum()
        .filter(_ -> !clusterId().isEmpty() && spec.all().stream().noneMatch(this::hasForeignData));
  }

  Optional<BrokersState> brokers() {
    return quorum().flatMap(_ -> observation.brokers());
  }

  /**
   * The desired voters. Their number is odd, because an even number tolerates no more failures.
   * Units that are being removed still count until their partitions are reassigned, which may never
   * happen.
   */
  List<KafkaMember> desiredVoters() {
    boolean drained =
        !spec.hasBrokers()
            || (brokers().isPresent()
                && spec.leaving().stream().flatMap(this::partitions).findAny().isEmpty());
    List<KafkaMember> all =
        drained
            ? spec.members()
            : spec.all().stream()
                .filter(one ->
                    spec.members().contains(one)
                        || isVoter(one)
                        || partitions(one).findAny().isPresent())
                .sorted(Comparator.comparing(spec::id))
                .toList();
    int limit = Math.min(MAX_VOTERS, all.size());
    return spec.hasControllers() ? all.subList(0, limit - (limit + 1) % 2) : List.of();
  }

  /** Whether everything that decisions about this set's nodes need was observed. */
  boolean isFullyObserved() {
    return spec.hasBrokers() ? brokers().isPresent() : quorum().isPresent();
  }

  boolean isVoter(KafkaMember member) {
    return spec.hasControllers()
        && quorum().flatMap(quorum -> quorum.voter(spec.id(member))).isPresent();
  }

  boolean isCaughtUpVoter(KafkaMember member) {
    return spec.hasControllers()
        && quorum()
            .flatMap(quorum -> quorum.voter(spec.id(member)))
            .filter(QuorumState.QuorumReplica::caughtUp)
            .isPresent();
  }

  /** Whether it is a caught-up voter or in an ISR, even if it is not ready. */
  boolean isInIsrOrQuorum(KafkaMember member) {
    return isCaughtUpVoter(member)
        || partitions(member)
            .anyMatch(one -> one.leader() >= 0 && one.inSync().contains(spec.id(member)));
  }

  boolean isLiveBroker(KafkaMember member) {
    return brokers().filter(state -> state.live().contains(spec.id(member))).isPresent();
  }

  Stream<PartitionState> partitions(KafkaMember member) {
    return brokers().stream().flatMap(state -> state.partitionsOn(spec.id(member)));
  }

  boolean isRunningBroker(KafkaMember member) {
    return isLiveBroker(member) && !hasEmptyVolume(member);
  }

  /**
   * Whether it is known to be ready and online, with a leader for and in sync with each replica.
   */
  boolean isHealthy(KafkaMember member) {
    int id = spec.id(member);
    return isFullyObserved()
        && isReady(member)
        && nodeState(member).isPresent()
        && (!spec.hasBrokers() || isRunningBroker(member))
        && partitions(member).noneMatch(one -> one.leader() < 0 || one.isOutOfSyncOn(id));
  }

  /** The partitions without a leader, in an order that doesn't depend on the broker's answer. */
  List<PartitionState> offlinePartitions() {
    return brokers().stream()
        .flatMap(state -> state.partitions().stream())
        .filter(partition -> partition.leader() < 0)
        .sorted(Comparator.comparing(PartitionState::topic).thenComparing(PartitionState::index))
        .toList();
  }

  Stream<KafkaMember> replicas(PartitionState partition) {
    return spec.all().stream().filter(member -> partition.replicas().contains(spec.id(member)));
  }

  List<KafkaMember> runningReplicas(PartitionState partition) {
    return replicas(partition).filter(this::isRunningBroker).toList();
  }

  boolean isDrained(KafkaMember member) {
    return isFullyObserved() && !isVoter(member) && partitions(member).findAny().isEmpty();
  }

  /** The placement that its volume state should have; empty while that is unknown. */
  Optional<String> desiredPlacement(KafkaMember member) {
    if (!spec.hasBrokers()) {
      return Optional.of(NodePlacement.NONE.text());
    }
    if (!spec.leaving().contains(member)) {
      return Optional.of(member.placement().text()).filter(_ -> !member.unscheduled());
    }
    return brokers()
        .map(_ -> isDrained(member) ? NodePlacement.RETIRED : member.placement().text());
  }

  /** Whether it must restart to apply a new placement. */
  boolean needsRestartForPlacement(KafkaMember member) {
    return volumeState(member)
        .filter(volume ->
            !volume.blank()
                && desiredPlacement(member)
                    .filter(place -> !place.equals(volume.placement()))
                    .isPresent())
        .isPresent();
  }

  private Optional<OutdatedReplicas> outdatedReplicas(KafkaMember member) {
    return fact(member, OutdatedReplicas.FACT).map(OutdatedReplicas::parse);
  }

  /**
   * The replicas that a partition needs, by its topic and its number of replicas. Topics that got a
   * default which was capped at the number of units get the default of the grown set.
   */
  ToIntBiFunction<String, Integer> minReplicas() {
    List<OutdatedReplicas> outdated =
        spec.members().stream().flatMap(member -> outdatedReplicas(member).stream()).toList();
    Set<String> exempt = new HashSet<>(spec.unguardedTopics());
    outdated.forEach(one -> exempt.addAll(one.declared()));
    return (topic, replicas) ->
        outdated.stream()
            .filter(one -> replicas <= one.running() && !exempt.contains(topic))
            .mapToInt(OutdatedReplicas::desired)
            .reduce(spec.rebalance().leastReplicas(), Math::max);
  }

  /** The next node to restart for its outdated default replication factor, if that is safe now. */
  Optional<KafkaMember> nextRestartForDefaults() {
    if (!spec.leaving().isEmpty() || !spec.members().stream().allMatch(this::isReady)) {
      return Optional.empty();
    }
    return spec.members().stream()
        .filter(
            member -> outdatedReplicas(member).isPresent() && desiredPlacement(member).isPresent())
        .filter(member -> new KafkaRestartGuard(this).blocker(member).isEmpty())
        .findFirst();
  }

  /**
   * The parameters of a call to a node: its token, the cluster id, and one parameter that is
   * specific to the action.
   */
  Map<String, String> callParameters(KafkaMember member, String name, String value) {
    return Map.of(
        "token", volumeState(member).orElseThrow().token(), "cluster", clusterId(), name, value);
  }
}
