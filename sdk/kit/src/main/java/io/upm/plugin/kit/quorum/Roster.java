package io.upm.plugin.kit.quorum;

import io.upm.plugin.kit.quorum.Seat.Presence;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The membership of a quorum that has a leader. It plans membership changes and has no side
 * effects.
 *
 * @param seats all members that the leader lists, including itself
 * @param leader the leader's name
 */
public record Roster(List<Seat> seats, String leader) {
  public Roster {
    seats = List.copyOf(seats);
  }

  /**
   * Returns the next change after which the in-sync voters are still a majority. Only one member
   * changes at a time, so observe the result before you call this again. Possible changes come
   * before waits, so an unavailable member only delays the addition of the next one.
   *
   * @param desired the desired voters, in the order in which they should join
   * @param steppingDown a member that must not lead, because it is about to be restarted
   * @return empty if the membership is as desired
   */
  public Optional<MemberChange> next(List<String> desired, Optional<String> steppingDown) {
    List<MemberChange> due =
        Stream.of(
                promotions(desired),
                removals(desired),
                leadershipTransfer(desired, steppingDown),
                additions(desired))
            .flatMap(changes -> changes)
            .toList();
    return due.stream().min(Comparator.comparing(MemberChange.Await.class::isInstance));
  }

  private Stream<MemberChange> promotions(List<String> desired) {
    return learners(desired)
        .map(seat ->
            seat.isInSync()
                ? new MemberChange.Promote(seat.name())
                : new MemberChange.Await(seat.name() + " has caught up"));
  }

  /** Unavailable members are removed first, because that strengthens the majority. */
  private Stream<MemberChange> removals(List<String> desired) {
    return seats.stream()
        .filter(seat -> !seat.name().equals(leader))
        .filter(seat -> !desired.contains(seat.name()) || isVoterWithoutData(seat))
        .sorted(Comparator.comparing(Seat::isInSync))
        .map(seat ->
            hasMajorityWithout(seat.name())
                ? new MemberChange.Remove(seat.name())
                : new MemberChange.Await("a majority is in sync without " + seat.name()));
  }

  private Stream<MemberChange> leadershipTransfer(
      List<String> desired, Optional<String> steppingDown) {
    if (desired.contains(leader) && !steppingDown.equals(Optional.of(leader))) {
      return Stream.empty();
    }
    return Stream.of(
        votersExcept(leader).stream()
            .filter(seat ->
                seat.isInSync() && desired.contains(seat.name()) && hasMajorityWithout(leader))
            .<MemberChange>map(successor -> new MemberChange.HandOver(leader, successor.name()))
            .findFirst()
            .orElse(new MemberChange.Await("enough members can take over from " + leader)));
  }

  private Stream<MemberChange> additions(List<String> desired) {
    return learners(desired).findAny().isPresent()
        ? Stream.empty()
        : desired.stream()
            .filter(name -> seats.stream().noneMatch(seat -> seat.name().equals(name)))
            .map(MemberChange.Add::new);
  }

  private Stream<Seat> learners(List<String> desired) {
    return seats.stream().filter(seat -> !seat.votes() && desired.contains(seat.name()));
  }

  /** Only voters count, because a learner starts empty and has acknowledged nothing. */
  private static boolean isVoterWithoutData(Seat seat) {
    return seat.votes() && seat.presence() == Presence.EMPTIED;
  }

  private boolean hasMajorityWithout(String name) {
    List<Seat> others = votersExcept(name);
    return others.stream().filter(Seat::isInSync).count() > others.size() / 2;
  }

  private List<Seat> votersExcept(String name) {
    return seats.stream().filter(seat -> seat.votes() && !seat.name().equals(name)).toList();
  }
}
