package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides the next step for a Kafka cluster. Has no side effects.
 *
 * <p>The cluster id is settled first. Then it collects the pending voter changes, joins of empty
 * nodes, offline partitions, restarts for a new placement, partition reassignments and removals. A
 * step that can run now comes before any wait. {@code metadata.version} is raised last, because
 * that can't be undone.
 */
record KafkaDecide(KafkaSituation situation) {
  private static final String UPGRADABLE_SINCE = "upgradable";

  Decision next() {
    return new HealthHistory(situation)
        .update()
        .or(this::nextChange)
        .or(this::upgradeMetadataVersion)
        .orElseGet(Decision.Nothing::new);
  }

  /** Returns empty when the nodes and partitions match the spec. */
  Optional<Decision> nextChange() {
    var admission = new NodeAdmission(situation);
    return admission
        .resolveClusterId()
        .or(this::cancelRemovalOfReaddedUnit)
        .or(this::selectAdminNode)
        .or(() -> {
          List<Decision> due =
              Stream.of(
                      new VoterChanges(situation).next().stream(),
                      admission.joins(),
                      new OfflinePartitions(situation).next().stream(),
                      situation.spec().all().stream()
                          .filter(situation::needsRestartForPlacement)
                          .map(this::restartForPlacement),
                      situation
                          .brokers()
                          .flatMap(state -> new PartitionReassignment(situation, state).next())
                          .stream(),
                      situation.spec().leaving().stream()
                          .filter(situation::isDrained)
                          .flatMap(member -> markRemovable(member).stream()),
                      awaitActiveController().stream())
                  .flatMap(decisions -> decisions)
                  .toList();
          return due.stream().min(Comparator.comparing(KafkaDecide::rank));
        })
        .or(() ->
            situation
                .nextRestartForDefaults()
                .map(member ->
                    admission.assignPlacement(
                        member,
                        "it restarts to use the replication factors of the larger cluster")))
        .or(new HealthHistory(situation)::awaitStability);
  }

  /**
   * Orders actions first, then waits for the user, then waits that end by themselves, which must
   * not hide the others.
   */
  private static int rank(Decision decision) {
    return decision instanceof Decision.WaitFor wait ? (wait.deadline().isEmpty() ? 1 : 2) : 0;
  }

  /** A Unit that is added again may get partitions again, so it is no longer removable. */
  private Optional<Decision> cancelRemovalOfReaddedUnit() {
    Set<String> removable = KafkaSituation.REMOVABLE.in(situation.memory());
    return situation.spec().members().stream()
        .map(KafkaMember::name)
        .filter(removable::remove)
        .findFirst()
        .map(name ->
            new Decision.Remember(
                KafkaSituation.REMOVABLE.into(situation.memory(), removable),
                name + " is added again"));
  }

  /**
   * Selects the node on which declared topics and users are applied, and stores it as the memory's
   * source. The first Unit is the last that a scale-in removes.
   */
  private Optional<Decision> selectAdminNode() {
    return situation.spec().members().stream()
        .filter(situation::isReady)
        .map(KafkaMember::name)
        .findFirst()
        .filter(name -> !situation.memory().source().equals(Optional.of(name)))
        .map(name ->
            new Decision.Remember(
                situation.memory().withSource(name), name + " is the first ready unit"));
  }

  private Decision restartForPlacement(KafkaMember member) {
    String reason = new KafkaRestartGuard(situation).blocker(member);
    if (reason.isEmpty() && situation.isLiveBroker(member) && !situation.isDrained(member)) {
      reason =
          situation.spec().members().stream()
              .filter(other -> !other.equals(member) && !situation.isReady(other))
              .findFirst()
              .map(other -> other.name() + " isn't ready")
              .orElse("");
    }
    return reason.isEmpty()
        ? new NodeAdmission(situation)
            .assignPlacement(
                member,
                situation.isDrained(member) && situation.spec().leaving().contains(member)
                    ? "it has no partitions and no vote, so it stops"
                    : "its address or zone has changed")
        : Decision.WaitFor.forUser(
            "%s can be restarted to apply its new address or zone%s"
                .formatted(
                    member.name(),
                    announcesOldAddress(member)
                        ? "; it announces an old address, so clients outside Kubernetes may not reach it"
                        : ""),
            "wait, or fix the cause: " + reason);
  }

  private boolean announcesOldAddress(KafkaMember member) {
    return situation
        .volumeState(member)
        .filter(volume -> !volume.placement().equals(NodePlacement.RETIRED))
        .map(volume -> NodePlacement.parse(volume.placement()))
        .filter(old -> member.outside().isPresent() && !old.hasAddressOf(member.placement()))
        .isPresent();
  }

  /**
   * Marks a Unit as removable only after it has stopped, so that no new topic can have its only
   * replica there.
   */
  private Optional<Decision> markRemovable(KafkaMember member) {
    Set<String> removable = KafkaSituation.REMOVABLE.in(situation.memory());
    if (!removable.add(member.name()) || situation.needsRestartForPlacement(member)) {
      return Optional.empty();
    }
    int id = situation.spec().id(member);
    if (situation.isLiveBroker(member)) {
      return Optional.of(
          new Decision.WaitFor(
              member.name() + " has stopped",
              situation.observation().now().plus(PartitionReassignment.RECHECK_INTERVAL),
              "no action is needed"));
    }
    return Optional.of(
        situation
            .brokers()
            .filter(state -> state.registered().contains(id))
            .<Decision>map(state ->
                new Decision.Perform(
                    new Step(
                        KafkaSteps.UNREGISTER,
                        state.via(),
                        Map.of("id", String.valueOf(id)),
                        member.name() + " has left the cluster")))
            .orElseGet(() ->
                new Decision.Remember(
                    KafkaSituation.REMOVABLE.into(situation.memory(), removable),
                    member.name() + " has no partitions and no vote, so it can be removed")));
  }

  private Optional<Decision> awaitActiveController() {
    return situation.isFullyObserved()
        ? Optional.empty()
        : Optional.of(
            Decision.WaitFor.forUser(
                "a node that is connected to the active controller answers",
                "check the units that are not ready; a majority of the controllers must run"
                    + " with their data"));
  }

  /**
   * Raises {@code metadata.version} after the hold time. Until then, the previous Kafka version can
   * still read the metadata.
   */
  private Optional<Decision> upgradeMetadataVersion() {
    List<KafkaNodeState> states =
        situation.spec().members().stream()
            .filter(situation::isReady)
            .flatMap(member -> situation.nodeState(member).stream())
            .toList();
    int level = states.stream().mapToInt(KafkaNodeState::supported).min().orElse(0);
    boolean due =
        situation.spec().hasBrokers()
            && states.size() == situation.spec().members().size()
            && states.stream().allMatch(state -> state.finalized() < level);
    Optional<String> since = situation.memory().fact(UPGRADABLE_SINCE);
    Optional<String> refusal = situation.brokers().flatMap(BrokersState::upgradeRefusal);
    if (!due || refusal.isPresent()) {
      return since
          .<Decision>map(_ ->
              new Decision.Remember(
                  situation.memory().without(UPGRADABLE_SINCE),
                  "no metadata.version upgrade is pending"))
          .or(() ->
              refusal
                  .filter(_ -> due)
                  .map(reason ->
                      Decision.WaitFor.forUser(
                          "metadata.version can be raised. " + reason,
                          "upgrade the controllers too. Kafka remembers the version of a controller"
                              + " that was scaled in: scale out to include it once, then scale in again")));
    }
    if (since.isEmpty()) {
      return Optional.of(
          new Decision.Remember(
              situation.memory().with(UPGRADABLE_SINCE, situation.observation().now().toString()),
              "all nodes support a newer metadata.version"));
    }
    return Optional.<Decision>of(
            new Decision.Perform(
                new Step(
                    KafkaSteps.UPGRADE,
                    situation.brokers().orElseThrow().via(),
                    Map.of("level", String.valueOf(level)),
                    "all brokers run the new version")))
        .filter(_ -> endOfRollbackWindow().isEmpty());
  }

  /**
   * Returns empty unless that window is open. It is no wait, because nothing is wrong meanwhile.
   */
  Optional<Instant> endOfRollbackWindow() {
    return situation
        .memory()
        .fact(UPGRADABLE_SINCE)
        .map(since -> Instant.parse(since).plusSeconds(situation.spec().upgradeHoldSeconds()))
        .filter(situation.observation().now()::isBefore);
  }
}
