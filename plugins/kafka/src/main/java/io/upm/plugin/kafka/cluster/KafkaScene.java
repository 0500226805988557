package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.NodeAnswer;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.plugin.kafka.engine.NodeNote;
import io.upm.plugin.kafka.engine.NodePlace;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 * Has no side effects.
 */
record KafkaScene(KafkaClusterSpec spec, KafkaLook look, Memory memory) {
  static final String CLUSTER = "cluster";

  /** The Units whose Pods may be deleted. */
  static final NamesFact RELEASED = new NamesFact("released");

  private static final int MOST_VOTERS = 5;
  private static final int NAMED = 3;

  /** Lists the first few names for a message, and how many more there are. */
  static String some(List<String> names) {
    String first = String.join(", ", names.subList(0, Math.min(NAMED, names.size())));
    return names.size() > NAMED ? "%s and %s more".formatted(first, names.size() - NAMED) : first;
  }

  static String someOf(List<KafkaMember> members) {
    return some(members.stream().map(KafkaMember::name).toList());
  }

  String cluster() {
    return memory.fact(CLUSTER).orElse("");
  }

  Optional<Health> agent(KafkaMember member) {
    return Optional.ofNullable(look.agents().get(member.name()));
  }

  Optional<String> fact(KafkaMember member, String name) {
    return agent(member).map(health -> health.facts().get(name));
  }

  Optional<NodeNote> note(KafkaMember member) {
    return fact(member, NodeNote.FACT).map(NodeNote::parse);
  }

  /** Whether the node is known to have an empty volume. */
  boolean isBlank(KafkaMember member) {
    return note(member).filter(NodeNote::blank).isPresent();
  }

  /** The partitions that a Unit with an empty volume still has on its other volumes. */
  Set<String> intactPartitions(KafkaMember member) {
    return Set.copyOf(NamesFact.split(fact(member, NodeNote.INTACT_PARTITIONS).orElse("")));
  }

  Optional<NodeAnswer> answer(KafkaMember member) {
    return Optional.ofNullable(look.answers().get(member.name())).flatMap(Reading::value);
  }

  boolean isReady(KafkaMember member) {
    return agent(member).filter(Health::ready).isPresent();
  }

  /** The cluster ids that a Unit's agent and server report. */
  Stream<String> clusters(KafkaMember member) {
    return Stream.concat(
            note(member).map(NodeNote::cluster).stream(),
            answer(member).map(NodeAnswer::cluster).stream())
        .filter(id -> !id.isEmpty());
  }

  /** Whether its data belongs to another cluster, or was formatted for other roles. */
  boolean isStranger(KafkaMember member) {
    return (!cluster().isEmpty() && clusters(member).anyMatch(id -> !id.equals(cluster())))
        || note(member)
            .filter(note -> !note.directory().isEmpty() && !note.roles().equals(spec.roles()))
            .isPresent();
  }

  /** Empty if any node has foreign data, because the reply may then describe the other cluster. */
  Optional<QuorumState> quorum() {
    return look.quorum()
        .filter(_ -> !cluster().isEmpty() && spec.all().stream().noneMatch(this::isStranger));
  }

  Optional<BrokersState> brokers() {
    return quorum().flatMap(_ -> look.brokers());
  }

  /**
   * The desired voters. Their number is odd, because an even number tolerates no more failures.
   * Units that are being removed still count until their partitions are reassigned, which may never
   * happen.
   */
  List<KafkaMember> voters() {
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
                        || votes(one)
                        || partitions(one).findAny().isPresent())
                .sorted(Comparator.comparing(spec::id))
                .toList();
    int most = Math.min(MOST_VOTERS, all.size());
    return spec.hasControllers() ? all.subList(0, most - (most + 1) % 2) : List.of();
  }

  /** Whether everything that decisions about this set's nodes need was observed. */
  boolean isSeen() {
    return spec.hasBrokers() ? brokers().isPresent() : quorum().isPresent();
  }

  boolean votes(KafkaMember member) {
    return spec.hasControllers()
        && quorum().flatMap(quorum -> quorum.voter(spec.id(member))).isPresent();
  }

  private boolean votesInStep(KafkaMember member) {
    return spec.hasControllers()
        && quorum()
            .flatMap(quorum -> quorum.voter(spec.id(member)))
            .filter(QuorumState.LogReader::inStep)
            .isPresent();
  }

  /** Whether it is a caught-up voter or in an ISR, even if it is not ready. */
  boolean counts(KafkaMember member) {
    return votesInStep(member)
        || partitions(member)
            .anyMatch(one -> one.leader() >= 0 && one.inSync().contains(spec.id(member)));
  }

  boolean serves(KafkaMember member) {
    return brokers().filter(state -> state.live().contains(spec.id(member))).isPresent();
  }

  Stream<PartitionState> partitions(KafkaMember member) {
    return brokers().stream().flatMap(state -> state.on(spec.id(member)));
  }

  boolean holdsNothing(KafkaMember member) {
    return isSeen() && !votes(member) && partitions(member).findAny().isEmpty();
  }

  /** The placement that its volume state should have; empty while that is unknown. */
  Optional<String> place(KafkaMember member) {
    if (!spec.hasBrokers()) {
      return Optional.of(NodePlace.NOWHERE.text());
    }
    if (!spec.leaving().contains(member)) {
      return Optional.of(member.place().text()).filter(_ -> !member.unscheduled());
    }
    return brokers().map(_ -> holdsNothing(member) ? NodePlace.RETIRED : member.place().text());
  }

  /** Whether it must restart to apply a new placement. */
  boolean isMisplaced(KafkaMember member) {
    return note(member)
        .filter(note ->
            !note.blank() && place(member).filter(place -> !place.equals(note.place())).isPresent())
        .isPresent();
  }

  /** Why the node can't be restarted now. Empty if it can, or if waiting would not help. */
  String needed(KafkaMember member) {
    if (agent(member)
        .filter(health -> health.facts().containsKey(KafkaLifecycle.RECOVERS))
        .isPresent()) {
      return "it is recovering its logs, and a restart would start that over";
    }
    if (spec.all().size() == 1) {
      return "";
    }
    if (!isSeen()) {
      return isReady(member) || mayCount(member) ? "the state of the other nodes is unknown" : "";
    }
    return neededByTopics(member).or(() -> neededByQuorum(member)).orElse("");
  }

  /**
   * A single observation may fail, so a node that is connected to a controller is protected. It is
   * not if the whole cluster is down, because a restart may be the fix.
   */
  private boolean mayCount(KafkaMember member) {
    return agent(member)
            .map(health -> health.facts().getOrDefault(KafkaLifecycle.CONTROLLER, ""))
            .filter(leader -> leader.matches("\\d+"))
            .isPresent()
        && spec.members().stream().anyMatch(this::isReady);
  }

  private Optional<String> neededByTopics(KafkaMember member) {
    int id = spec.id(member);
    List<String> tight =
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
    return tight.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("without it, %s would have fewer in-sync replicas than min.insync.replicas."
                    + " Wait for the other replicas, or lower that minimum; or, in the"
                    + " KafkaCluster, add replicas with spec.rebalance.leastReplicas or list the"
                    + " topic in spec.unguardedTopics")
                .formatted(some(tight)));
  }

  /** A single voter never blocks its own restart, because there is nothing to wait for. */
  private Optional<String> neededByQuorum(KafkaMember member) {
    List<QuorumState.LogReader> voters = quorum().orElseThrow().voters();
    long others =
        voters.stream().filter(voter -> voter.inStep() && voter.id() != spec.id(member)).count();

    return Optional.of("without it, the controller quorum would have no majority")
        .filter(_ -> votesInStep(member) && voters.size() > 1 && others <= voters.size() / 2);
  }

  /**
   * The parameters of a call to a node: its token, the cluster id, and one parameter that is
   * specific to the action.
   */
  Map<String, String> callParameters(KafkaMember member, String name, String value) {
    return Map.of("token", note(member).orElseThrow().token(), "cluster", cluster(), name, value);
  }
}
