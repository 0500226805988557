package io.upm.plugin.kit.quorum;

import io.upm.plugin.kit.quorum.Seat.Presence;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members of a quorum that has a leader. Pure.
 *
 * @param seats all that the leader lists, itself included
 * @param leader name of its seat
 */
public record Roster(List<Seat> seats, String leader) {
  public Roster {
    seats = List.copyOf(seats);
  }

  /**
   * The next change, such that those in step are a majority after it. One member changes at a time:
   * ask again when a fresh look shows what came of it. What can be done comes before what has to
   * wait, so a member that is away holds up nothing but the next one's joining.
   *
   * @param wished who is to vote in the end, in the order of joining
   * @param yielding who isn't to lead, as it is about to be restarted
   * @return empty when all is as wished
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
                : new MemberChange.Await(seat.name() + " has the data"));
  }

  /** Those that are away go first: the majority gains by that. */
  private Stream<MemberChange> removals(List<String> wished) {
    return seats.stream()
        .filter(seat -> !seat.name().equals(leader))
        .filter(seat -> !wished.contains(seat.name()) || isVoid(seat))
        .sorted(Comparator.comparing(Seat::inStep))
        .map(seat ->
            canSpare(seat.name())
                ? new MemberChange.Remove(seat.name())
                : new MemberChange.Await("enough members can go on without " + seat.name()));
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

  /** A learner is empty at first, and has promised nothing. */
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
