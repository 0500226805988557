package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.action.RestoreVoter;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kafka.engine.MetadataLog;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.spi.topology.Decision;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rebuilds the controller quorum after a majority of the voters has lost its metadata. Has no side
 * effects.
 *
 * <p>Kafka knows a voter by its node id and directory id. An empty controller that gets its
 * previous directory id votes again, and never stands for election itself. UPM restores only as
 * many voters as the survivors need for a majority. So the leader needs the vote of every survivor,
 * and has the most complete log of them all. Nothing is deleted.
 *
 * <p>The restored controller starts in a later epoch. In their own epoch the survivors may still
 * name it as the leader, and Kafka exits when it is named as the leader without being it.
 */
record QuorumRecovery(KafkaSituation situation) {
  private static final String METADATA = "metadata";
  private static final String AWAITED = "the controllers have a quorum again";

  /** Covers elections that the survivors know of, but that left nothing in their logs. */
  private static final int EPOCH_MARGIN = 1000;

  /**
   * Returns empty while there is a leader, or while the voters that may have their data are a
   * majority.
   */
  Optional<Decision> next() {
    if (!situation.spec().hasControllers() || situation.quorum().isPresent()) {
      return Optional.empty();
    }
    return situation.spec().all().stream()
        .flatMap(member -> log(member).stream())
        .filter(log -> !log.voters().isEmpty())
        .max(Comparator.comparingInt(MetadataLog::epoch).thenComparingLong(MetadataLog::endOffset))
        .flatMap(this::next);
  }

  private Optional<Decision> next(MetadataLog newest) {
    Map<Integer, String> voters = newest.voters();
    List<KafkaMember> voterMembers =
        situation.spec().all().stream().filter(one -> voters.containsKey(id(one))).toList();
    List<KafkaMember> survivors =
        voterMembers.stream()
            .filter(one -> directory(one).equals(Optional.ofNullable(voters.get(id(one)))))
            .toList();
    List<KafkaMember> emptied =
        voterMembers.stream().filter(one -> directory(one).equals(Optional.of(""))).toList();
    long unreported = voterMembers.stream().filter(one -> directory(one).isEmpty()).count();
    int majority = voters.size() / 2 + 1;
    if (emptied.isEmpty() || survivors.size() + unreported >= majority) {
      return Optional.empty();
    }
    List<KafkaMember> unread =
        situation.spec().all().stream().filter(this::mayHaveNewerLog).toList();
    if (!unread.isEmpty()) {
      return awaitUser(
          "start %s, which may have the newest metadata. UPM then offers to rebuild the quorum"
              .formatted(KafkaSituation.abbreviateNames(unread)));
    }
    if (survivors.isEmpty() || survivors.size() + emptied.size() < majority) {
      return awaitUser(
          ("restore the data volume of %s. UPM can rebuild the quorum only if one of the %s voters"
                  + " has its metadata, and %s of them have a unit")
              .formatted(KafkaSituation.abbreviateNames(emptied), voters.size(), majority));
    }
    return new DataLossConsent(situation, METADATA, emptied)
        .request(
            "%s: %s lost the metadata".formatted(AWAITED, KafkaSituation.abbreviateNames(emptied)),
            ("Otherwise UPM rebuilds the quorum from %s. Changes of topics, users and settings that"
                    + " only the lost controllers had are lost, and so are the records of topics that only they knew.")
                .formatted(KafkaSituation.abbreviateNames(survivors)))
        .or(() -> Optional.of(restoreVoter(emptied.getFirst(), newest)));
  }

  private Decision restoreVoter(KafkaMember member, MetadataLog newest) {
    var parameters =
        new HashMap<>(
            situation.callParameters(
                member, "directory", newest.voters().getOrDefault(id(member), "")));
    parameters.put("epoch", String.valueOf(newest.epoch() + EPOCH_MARGIN));
    return new Decision.Call(
        member.name(),
        RestoreVoter.NAME,
        parameters,
        "voter-" + Integer.toHexString(parameters.hashCode()),
        "it is restored as a voter, so that a surviving controller can be elected");
  }

  private boolean mayHaveNewerLog(KafkaMember member) {
    return log(member).isEmpty()
        && situation
            .volumeState(member)
            .filter(volume ->
                volume.directoryId().isEmpty() || volume.placement().equals(NodePlacement.RETIRED))
            .isEmpty();
  }

  private Optional<MetadataLog> log(KafkaMember member) {
    return situation.fact(member, MetadataLog.FACT).map(MetadataLog::parse);
  }

  private Optional<String> directory(KafkaMember member) {
    return situation.volumeState(member).map(KafkaVolumeState::directoryId);
  }

  private int id(KafkaMember member) {
    return situation.spec().id(member);
  }

  private static Optional<Decision> awaitUser(String advice) {
    return Optional.of(Decision.WaitFor.forUser(AWAITED, advice));
  }
}
