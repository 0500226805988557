package io.upm.plugin.kit.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.quorum.MemberChange.Add;
import io.upm.plugin.kit.quorum.MemberChange.Await;
import io.upm.plugin.kit.quorum.MemberChange.HandOver;
import io.upm.plugin.kit.quorum.MemberChange.Promote;
import io.upm.plugin.kit.quorum.MemberChange.Remove;
import io.upm.plugin.kit.quorum.Seat.Presence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * In the notation, A is the leader and capitals are voters. "?" marks an unavailable member, and
 * "!" one without data.
 */
class RosterTest {
  @Test
  void changesNothingForMemberThatIsOnlyUnavailable() {
    assertThat(next("A B C?", "a b c")).isEmpty();
  }

  @Test
  void letsOneJoinAtATimeAndVoteWhenItHasTheData() {
    assertThat(next("A", "a b c")).contains(new Add("b"));
    assertThat(next("A b!", "a b c")).contains(new Await("b has caught up"));
    assertThat(next("A b", "a b c")).contains(new Promote("b"));
    assertThat(next("A B", "a b c")).contains(new Add("c"));
  }

  @Test
  void removesUnavailableMembersFirstAndNoneThatTheMajorityNeeds() {
    assertThat(next("A B C D E?", "a b c")).contains(new Remove("e"));
    assertThat(next("A B? C", "a b")).contains(new Await("a majority is in sync without c"));
  }

  @Test
  void takesTheVoteFromWhoHasLostItsDataWhileALearnerIsUnavailable() {
    assertThat(next("A B C! d?", "a b c d")).contains(new Remove("c"));
  }

  @Test
  void handsOverOnlyToWhoStaysAndWhenTheOthersAreAMajority() {
    assertThat(next("A B C", "b c")).contains(new HandOver("a", "b"));
    assertThat(next("A", "b")).contains(new Add("b"));
    assertThat(roster("A B C").next(List.of("a", "b", "c"), Optional.of("a")))
        .contains(new HandOver("a", "b"));
    assertThat(roster("A B C?").next(List.of("a", "b", "c"), Optional.of("a")))
        .contains(new Await("enough members can take over from a"));
  }

  private static Optional<MemberChange> next(String seats, String wished) {
    return roster(seats).next(List.of(wished.split(" ", -1)), Optional.empty());
  }

  private static Roster roster(String seats) {
    return new Roster(Stream.of(seats.split(" ", -1)).map(RosterTest::seat).toList(), "a");
  }

  private static Seat seat(String text) {
    char letter = text.charAt(0);
    Presence presence =
        text.endsWith("?")
            ? Presence.AWAY
            : text.endsWith("!") ? Presence.EMPTIED : Presence.IN_STEP;
    return new Seat("" + Character.toLowerCase(letter), Character.isUpperCase(letter), presence);
  }
}
