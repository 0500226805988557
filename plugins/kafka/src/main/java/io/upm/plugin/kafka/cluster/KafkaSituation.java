package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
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
    String first = String.join(", ", names.subList(0, Math.min(MAX_LISTED_NAMES, names.size())));
    return names.size() > MAX_LISTED_NAMES
        ? "%s and %s more".formatted(first, names.size() - MAX_LISTED_NAMES)
        : first;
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

  private boolean isCaughtUpVoter(KafkaMember member) {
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
        .filter(member -> restartBlocker(member).isEmpty())
        .findFirst();
  }

  /** Why the node can't be restarted now. Empty if it can, or if waiting would not help. */
  String restartBlocker(KafkaMember member) {
    if (agent(member)
        .filter(health -> health.facts().containsKey(KafkaLifecycle.RECOVERING))
        .isPresent()) {
      return "it is recovering its logs, and a restart would start that over";
    }
    if (spec.all().size() == 1) {
      return "";
    }
    if (!isFullyObserved()) {
      return isReady(member) || mayBeInIsrOrQuorum(member)
          ? "the state of the other nodes is unknown"
          : "";
    }
    return minIsrBlocker(member).or(() -> quorumBlocker(member)).orElse("");
  }

  /**
   * A single observation may fail, so a node that is connected to a controller is protected. It is
   * not if the whole cluster is down, because a restart may be the fix.
   */
  private boolean mayBeInIsrOrQuorum(KafkaMember member) {
    return agent(member)
            .map(health -> health.facts().getOrDefault(KafkaLifecycle.CONTROLLER, ""))
            .filter(leader -> leader.matches("\\d+"))
            .isPresent()
        && spec.members().stream().anyMatch(this::isReady);
  }

  private Optional<String> minIsrBlocker(KafkaMember member) {
    int id = spec.id(member);
    List<String> atMinIsr =
        partitions(member)
            .filter(one ->
                one.leader() >= 0
                    && one.inSync().contains(id)
                    && !spec.unguardedTopics().contains(one.topic()))
            .filter(one ->
                one.inSync().size()
                    <= Math.min(
                        one.replicas().size(), brokers().orElseThrow().minInSync(one.topic())))
            .map(PartitionState::name)
            .toList();
    return atMinIsr.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("without it, %s would have fewer in-sync replicas than min.insync.replicas."
                    + " Wait for the other replicas, or lower that minimum; or, in the"
                    + " KafkaCluster, add replicas with spec.rebalance.leastReplicas or list the"
                    + " topic in spec.unguardedTopics")
                .formatted(abbreviate(atMinIsr)));
  }

  /** A single voter never blocks its own restart, because there is nothing to wait for. */
  private Optional<String> quorumBlocker(KafkaMember member) {
    List<QuorumState.QuorumReplica> voters = quorum().orElseThrow().voters();
    long others =
        voters.stream().filter(voter -> voter.caughtUp() && voter.id() != spec.id(member)).count();

    return Optional.of("without it, the controller quorum would have no majority")
        .filter(_ -> isCaughtUpVoter(member) && voters.size() > 1 && others <= voters.size() / 2);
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
