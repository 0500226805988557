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
   * @param wished the desired voters, in the order in which they should join
   * @param yielding a member that must not lead, because it is about to be restarted
   * @return empty if the membership is as desired
   */
  public Optional<MemberChange> next(List<String> wished, Optional<String> yielding) {
    List<MemberChange> due =
        Stream.of(promotions(wished), removals(wished), handOver(wished, yielding), joining(wished))
            .flatMap(changes -> changes)
            .toList();
    return due.stream().min(Comparator.comparing(MemberChange.Await.class::isInstance));
  }

  private Stream<MemberChange> promotions(List<String> wished) {
    return learners(wished)
        .map(seat ->
            seat.inStep()
                ? new MemberChange.Promote(seat.name())
                : new MemberChange.Await(seat.name() + " has caught up"));
  }

  /** Unavailable members are removed first, because that strengthens the majority. */
  private Stream<MemberChange> removals(List<String> wished) {
    return seats.stream()
        .filter(seat -> !seat.name().equals(leader))
        .filter(seat -> !wished.contains(seat.name()) || isVoid(seat))
        .sorted(Comparator.comparing(Seat::inStep))
        .map(seat ->
            canSpare(seat.name())
                ? new MemberChange.Remove(seat.name())
                : new MemberChange.Await("a majority is in sync without " + seat.name()));
  }

  private Stream<MemberChange> handOver(List<String> wished, Optional<String> yielding) {
    if (wished.contains(leader) && !yielding.equals(Optional.of(leader))) {
      return Stream.empty();
    }
    return Stream.of(
        votersBeside(leader).stream()
            .filter(seat -> seat.inStep() && wished.contains(seat.name()) && canSpare(leader))
            .<MemberChange>map(heir -> new MemberChange.HandOver(leader, heir.name()))
            .findFirst()
            .orElse(new MemberChange.Await("enough members can take over from " + leader)));
  }

  private Stream<MemberChange> joining(List<String> wished) {
    return learners(wished).findAny().isPresent()
        ? Stream.empty()
        : wished.stream()
            .filter(name -> seats.stream().noneMatch(seat -> seat.name().equals(name)))
            .map(MemberChange.Add::new);
  }

  private Stream<Seat> learners(List<String> wished) {
    return seats.stream().filter(seat -> !seat.votes() && wished.contains(seat.name()));
  }

  /** Only voters count, because a learner starts empty and has acknowledged nothing. */
  private static boolean isVoid(Seat seat) {
    return seat.votes() && seat.presence() == Presence.EMPTIED;
  }

  private boolean canSpare(String name) {
    List<Seat> others = votersBeside(name);
    return others.stream().filter(Seat::inStep).count() > others.size() / 2;
  }

  private List<Seat> votersBeside(String name) {
    return seats.stream().filter(seat -> seat.votes() && !seat.name().equals(name)).toList();
  }
}
