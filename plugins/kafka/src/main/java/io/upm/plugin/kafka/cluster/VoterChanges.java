package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kit.quorum.MemberChange;
import io.upm.plugin.kit.quorum.Roster;
import io.upm.plugin.kit.quorum.Seat;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes the voters of the controller quorum, one at a time. A new controller first catches up as
 * an observer. Has no side effects.
 */
record VoterChanges(KafkaSituation situation) {
  Optional<Decision> next() {
    return situation.quorum().filter(_ -> situation.spec().hasControllers()).flatMap(this::next);
  }

  private Optional<Decision> next(QuorumState quorum) {
    List<String> desired = situation.desiredVoters().stream().map(KafkaMember::name).toList();
    List<Seat> seats =
        quorum.replicas().stream()
            .filter(reader ->
                reader.votes()
                    || (quorum.voter(reader.id()).isEmpty()
                        && desired.contains(name(reader.id()))
                        && presence(reader) != Seat.Presence.EMPTIED))
            .map(reader -> new Seat(name(reader.id()), reader.votes(), presence(reader)))
            .toList();
    return new Roster(seats, name(quorum.leader()))
        .next(desired, Optional.empty())
        .map(change ->
            switch (change) {
              case MemberChange.Promote(String name) -> promote(quorum, name);
              case MemberChange.Remove(String name) -> remove(quorum, name);
              // A leader that is removed resigns once the removal is committed.
              case MemberChange.HandOver(String from, String _) -> remove(quorum, from);
              case MemberChange.Add(String name) ->
                  awaitShortly(name + " is replicating the metadata log");
              case MemberChange.Await(String what) -> awaitShortly(what);
            });
  }

  private Seat.Presence presence(QuorumState.QuorumReplica reader) {
    Optional<KafkaMember> member = member(reader.id());
    if (member
        .flatMap(situation::volumeState)
        .filter(volume -> !volume.directoryId().equals(reader.directory()))
        .isPresent()) {
      return Seat.Presence.EMPTIED;
    }
    boolean alive = member.flatMap(situation::agent).filter(Health::alive).isPresent();
    return alive && reader.caughtUp() ? Seat.Presence.IN_STEP : Seat.Presence.AWAY;
  }

  private Decision promote(QuorumState quorum, String name) {
    KafkaMember member =
        situation.desiredVoters().stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElseThrow();
    var arguments =
        Map.of(
            "id",
            String.valueOf(situation.spec().id(member)),
            "directory",
            situation.volumeState(member).map(KafkaVolumeState::directoryId).orElse(""),
            "host",
            member.host());
    return step(
        quorum,
        KafkaSteps.ADD_VOTER,
        arguments,
        name + " has caught up with the metadata log and becomes a voter");
  }

  private Decision remove(QuorumState quorum, String name) {
    var voter =
        quorum.voters().stream()
            .filter(one -> name(one.id()).equals(name))
            .findFirst()
            .orElseThrow();
    String reason =
        presence(voter) == Seat.Presence.EMPTIED
            ? " has lost its metadata and can no longer vote"
            : " is no longer needed as a voter";
    return step(
        quorum,
        KafkaSteps.REMOVE_VOTER,
        Map.of("id", String.valueOf(voter.id()), "directory", voter.directory()),
        name + reason);
  }

  private Decision step(
      QuorumState quorum, String kind, Map<String, String> arguments, String reason) {
    var all = new HashMap<>(arguments);
    all.put("cluster", situation.clusterId());
    return new Decision.Perform(
        new Step(
            kind,
            situation.brokers().map(BrokersState::via).orElse(name(quorum.leader())),
            all,
            reason));
  }

  private Decision awaitShortly(String what) {
    return new Decision.WaitFor(
        what,
        situation.observation().now().plus(PartitionReassignment.RECHECK_INTERVAL),
        "check the units that are not ready");
  }

  private Optional<KafkaMember> member(int id) {
    return situation.spec().all().stream()
        .filter(member -> situation.spec().id(member) == id)
        .findFirst();
  }

  private String name(int id) {
    return member(id).map(KafkaMember::name).orElse("node " + id);
  }
}
