package io.upm.records.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.records.catalog.ArchiveReport;
import io.upm.records.standby.SetHistory.Term;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetHistoryTest {
  private final Map<String, List<StoredClaim>> claims = new HashMap<>();

  /** Each step names the old and the new primary. See {@link #play} for the signs between them. */
  @ParameterizedTest
  @CsvSource({
    "a>b, a, ab",
    "a>b, b, ab",
    "a>b b>a a>b, a, abab",
    "a>b b>c, a, abc",
    "a!b, a, a",
    "a!b, b, ab",
    "a!b b>a, b, aba",
    "a!b b~a, a, aa",
    "a!b b~a, b, ab",
    "a>b b!c, a, ab",
    "a>b b!c c~b, a, abb",
    "a/b, a, a",
    "a>b b/a, b, ab",
    "a>b b/a, a, aa",
    "a>b b/a a-b, a, ab",
    "a/b b-a a>b, b, ab",
    "a/b b!c, b, bb",
    "a>b b>c c/b, a, abc",
    "a>b b!c c/b, a, ab",
    "a=b, a, ab",
    "a=b b=a, a, aba"
  })
  void followsOnlyTheSetsThatItsDataWentThrough(String steps, char set, String expected) {
    assertThat(play(steps, set).terms())
        .map(Term::folder)
        .isEqualTo(expected.chars().mapToObj(SetHistoryTest::folder).toList());
  }

  @Test
  void aBackupAfterTheForkServesOnlyItsOwnSetAndTerm() {
    Instant afterFork = start(1).minusSeconds(5);
    SetHistory own = play("a!b b>a", 'a');

    assertThat(own.leadsTo(afterFork.plusSeconds(1), folder('a'), afterFork)).isTrue();
    assertThat(own.leadsTo(Instant.MAX, folder('a'), afterFork)).isFalse();
    assertThat(play("a!b", 'b').leadsTo(afterFork, folder('a'), afterFork)).isFalse();
  }

  @Test
  void aLaterDrillInAFolderIsNoPartOfTheHistory() {
    assertThat(play("a>b b/a", 'b').includes(folder('a'), start(3))).isFalse();
    assertThat(play("a>b b!c c/b", 'a').includes(folder('b'), start(4))).isFalse();
  }

  /** The folder of x is in another bucket, so no history leads there. */
  @ParameterizedTest
  @CsvSource({
    "a/b b-a, b",
    "a/b b-a a>b, b",
    "a/b b-a a/b, b",
    "x/b b-x x>b, b",
    "x/b b-x x>b b>c, c"
  })
  void anEndedDrillLeadsNowhere(String steps, char set) {
    SetHistory history = play(steps, set);
    Instant backup = start(1).plusSeconds(5);

    assertThat(history.includes(folder('b'), backup)).isFalse();
    assertThat(history.leadsTo(backup.plusSeconds(1), folder('b'), backup)).isFalse();
    assertThat(history.leadsTo(Instant.MAX, folder('b'), backup)).isFalse();
  }

  @Test
  void aPrimaryReportsItsEndedDrills() {
    SetHistory history = play("x/b b-x x/b b-x x>b", 'b');

    assertThat(ArchiveReport.Start.of(start(6), folder('b'), history).elsewhere())
        .containsExactly(new ArchiveReport.Gap(start(1), start(5)));
    assertThat(history.includes(folder('b'), start(5))).isTrue();
  }

  /**
   * The signs are {@code >} for a switchover, {@code =} for one of 0.3.0, {@code !} for a forced
   * promotion, {@code ~} for resuming, {@code /} for detaching and {@code -} for attaching.
   */
  private SetHistory play(String steps, char set) {
    claims.clear();
    int epoch = 0;
    for (String step : steps.split(" ", -1)) {
      epoch++;
      String from = folder(step.charAt(0));
      String sign = step.substring(1, 2);
      String to = folder(step.charAt(2));
      if (!sign.equals("/")) {
        put(
            from,
            new PrimaryClaim(
                epoch,
                to,
                Optional.of("end").filter(_ -> ">=".contains(sign)),
                Optional.of("id").filter(_ -> !"-=".contains(sign)),
                Optional.empty(),
                Optional.empty()));
      }
      if (!sign.equals("-")) {
        put(
            to,
            new PrimaryClaim(
                epoch,
                to,
                Optional.empty(),
                Optional.empty(),
                Optional.of(from).filter(_ -> ">!".contains(sign)),
                Optional.of(from).filter(_ -> sign.equals("/"))));
      }
    }
    return SetHistory.of(folder(set), one -> Optional.of(claims.getOrDefault(one, List.of())));
  }

  private void put(String folder, PrimaryClaim claim) {
    Instant since = start(claim.epoch());
    claims
        .computeIfAbsent(folder, _ -> new ArrayList<>())
        .add(new StoredClaim(claim, since, since.minusSeconds(10)));
  }

  private static Instant start(long epoch) {
    return Instant.ofEpochSecond(100 * epoch);
  }

  private static String folder(int set) {
    return "s3://%s/%c/shop/orders/".formatted(set == 'x' ? "other" : "backups", set);
  }
}
