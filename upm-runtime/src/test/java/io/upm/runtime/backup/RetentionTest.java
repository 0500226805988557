package io.upm.runtime.backup;

import static io.upm.runtime.backup.Schedules.made;
import static io.upm.runtime.backup.Schedules.schedule;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.TrialStatus;
import io.upm.operations.backup.Retention;
import io.upm.spi.action.BackupDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RetentionTest {
  private static final Instant BEGAN = Instant.parse("2026-11-01T02:00:00Z");
  private static final Instant NOW = BEGAN.plus(Duration.ofDays(10));

  @Test
  void withoutARuleEverythingStays() {
    assertThat(expired("", 10)).isEmpty();
  }

  @Test
  void keepsTheRequestedNumberOfLatestBackups() {
    assertThat(expired("retention: {keepLast: 3}", 5))
        .containsExactly("nightly-202611020200", "nightly-202611010200");
    assertThat(expired("retention: {keepLast: 9}", 5)).isEmpty();
  }

  @Test
  void keepsBackupsByAgeAndAlwaysTheLatest() {
    assertThat(expired("retention: {keepFor: 8d}", 5))
        .as("a restore to eight days ago starts from the backup of November 2")
        .containsExactly("nightly-202611010200");
    assertThat(expired("retention: {keepFor: 1h}", 3))
        .containsExactly("nightly-202611020200", "nightly-202611010200");
    assertThat(expired("retention: {keepFor: 1h}", 1)).isEmpty();
  }

  @Test
  void whatEitherKeepsIsKept() {
    assertThat(expired("retention: {keepLast: 4, keepFor: 1h}", 5))
        .containsExactly("nightly-202611010200");
    assertThat(expired("retention: {keepLast: 1, keepFor: 8d}", 5))
        .containsExactly("nightly-202611010200");
  }

  @Test
  void aBackupThatHasNotPassedItsTestRestoreReplacesNoGoodOne() {
    BackupSchedule nightly = schedule("0 2 * * *", BEGAN, "retention: {keepLast: 1}");
    List<Backup> all = backups(nightly, Phase.SUCCEEDED, 4);
    tested(all.get(0), true);
    tested(all.get(1), true);
    tested(all.get(2), false);
    tested(all.get(3), null);
    assertThat(Retention.expired(all, nightly.getSpec(), NOW))
        .containsExactly(all.get(2), all.get(0));

    tested(all.get(3), false);
    assertThat(Retention.expired(all, nightly.getSpec(), NOW)).doesNotContain(all.get(1));

    tested(all.get(3), true);
    assertThat(Retention.expired(all, nightly.getSpec(), NOW))
        .containsExactly(all.get(2), all.get(1), all.get(0));
  }

  @Test
  void aRecreatedSetNeverReplacesTheLastGoodBackupOfThePreviousOne() {
    BackupSchedule nightly = schedule("0 2 * * *", BEGAN, "retention: {keepLast: 1, keepFor: 1h}");
    List<Backup> all = backups(nightly, Phase.SUCCEEDED, 5);
    onVolumesOf(BEGAN.plus(Duration.ofHours(60)), all.subList(3, 5));
    assertThat(Retention.expired(all, nightly.getSpec(), NOW))
        .as("with backups of a release that recorded no volumes")
        .containsExactly(all.get(3), all.get(1), all.get(0));

    onVolumesOf(BEGAN, all.subList(0, 3));
    assertThat(Retention.expired(List.of(all.get(2), all.get(4)), nightly.getSpec(), NOW))
        .isEmpty();

    tested(all.get(2), false);
    assertThat(Retention.expired(all, nightly.getSpec(), NOW))
        .containsExactly(all.get(3), all.get(0));
  }

  @Test
  void keepsNoExtraBackupAfterAnUpgradeOrWhenSomeVolumesAreReplaced() {
    BackupSchedule nightly = schedule("0 2 * * *", BEGAN, "retention: {keepLast: 1}");
    List<Backup> all = backups(nightly, Phase.SUCCEEDED, 3);
    onVolumesOf(BEGAN, all.subList(1, 2));
    onVolumesOf(BEGAN.plus(Duration.ofHours(12)), all.subList(2, 3));

    assertThat(Retention.expired(all, nightly.getSpec(), NOW))
        .containsExactly(all.get(1), all.get(0));
  }

  private static void onVolumesOf(Instant created, List<Backup> backups) {
    backups.forEach(
        one -> one.setStatus(one.getStatus().withVolumesCreationTime(created.toString())));
  }

  private static void tested(Backup backup, @Nullable Boolean passed) {
    TrialStatus trial = TrialStatus.pending("").withResult(passed, Map.of());
    backup.setStatus(backup.getStatus().withTrial(trial, List.of()));
  }

  @Test
  void failedOnesGoWhenThereAreEnough() {
    BackupSchedule nightly = schedule("0 2 * * *", BEGAN, "failedHistoryLimit: 2");
    List<Backup> failed = backups(nightly, Phase.FAILED, 4);

    assertThat(Retention.excessFailed(failed, nightly.getSpec()))
        .extracting(backup -> backup.getMetadata().getName())
        .containsExactly("nightly-202611020200", "nightly-202611010200");
    assertThat(Retention.expired(failed, nightly.getSpec(), NOW)).isEmpty();
  }

  @Test
  void whatOthersGoOnFromStaysAsLongAsThey() {
    Backup full = at("s3://b/1/", "");
    Backup next = at("s3://b/2/", "s3://b/1/");
    Backup last = at("s3://b/3/", "s3://b/2/");
    List<Backup> all = List.of(full, next, last);

    assertThat(Retention.withoutDependents(all, Retention.bases(all.stream())))
        .containsExactly(last);
    assertThat(
            Retention.withoutDependents(
                List.of(full, next), Retention.bases(Stream.of(full, next))))
        .containsExactly(next);
    assertThat(Retention.withoutDependents(List.of(full), Retention.bases(Stream.of(full))))
        .containsExactly(full);
    assertThat(Retention.bases(Stream.of(new Backup()))).isEmpty();
  }

  private static Backup at(String location, String base) {
    Backup backup = made(schedule("0 2 * * *", BEGAN, ""), BEGAN, Phase.SUCCEEDED, BEGAN);
    BackupStatus was = Objects.requireNonNull(backup.getStatus());
    backup.setStatus(
        new BackupStatus(
            was.observedGeneration(),
            was.phase(),
            was.message(),
            was.unit(),
            was.call(),
            was.plugin(),
            was.engineVersion(),
            was.startTime(),
            was.completionTime(),
            null,
            location,
            null,
            null,
            base.isEmpty() ? Map.of() : Map.of(BackupDescriptor.BASE, base),
            null,
            null,
            null,
            List.of()));
    return backup;
  }

  @Property
  void theLastThatSucceededStaysAndWhatAnyRuleKeepsDoes(
      @ForAll @Size(max = 30) List<@IntRange(max = 500) Integer> hours,
      @ForAll @Size(max = 30) List<Boolean> failures,
      @ForAll @IntRange(min = 1, max = 10) int last,
      @ForAll @IntRange(min = 1, max = 400) int span,
      @ForAll @IntRange(max = 1000) int then) {
    BackupSchedule nightly =
        schedule(
            "0 2 * * *", BEGAN, "retention: {keepLast: %d, keepFor: %dh}".formatted(last, span));
    List<Backup> all =
        hours.stream()
            .distinct()
            .map(hour -> {
              boolean failed = hour < failures.size() && failures.get(hour);
              Instant time = BEGAN.plus(Duration.ofHours(hour));
              return made(nightly, time, failed ? Phase.FAILED : Phase.SUCCEEDED, time);
            })
            .toList();
    Instant now = BEGAN.plus(Duration.ofHours(then));

    List<Backup> expired = Retention.expired(all, nightly.getSpec(), now);

    Retention.lastSuccess(all).ifPresent(one -> assertThat(expired).doesNotContain(one));
    assertThat(expired)
        .allMatch(one -> one.getStatus().phase() == Phase.SUCCEEDED)
        .allMatch(one -> Retention.completionTime(one).isBefore(now.minus(Duration.ofHours(span))));
    var left = new HashSet<>(all);
    expired.forEach(left::remove);
    Instant since = now.minus(Duration.ofHours(span));
    if (!expired.isEmpty()) {
      assertThat(left)
          .as("the whole time can be restored")
          .anyMatch(one -> succeeded(one) && !Retention.completionTime(one).isAfter(since));
    }
    long succeeded = all.stream().filter(RetentionTest::succeeded).count();
    assertThat(left.stream().filter(RetentionTest::succeeded).count())
        .isGreaterThanOrEqualTo(Math.min(succeeded, last));
    // Retention is idempotent: a second pass removes nothing.
    assertThat(Retention.expired(List.copyOf(left), nightly.getSpec(), now)).isEmpty();
  }

  private static boolean succeeded(Backup backup) {
    return backup.getStatus().phase() == Phase.SUCCEEDED;
  }

  private static List<String> expired(String more, int count) {
    BackupSchedule nightly = schedule("0 2 * * *", BEGAN, more);
    return Retention.expired(backups(nightly, Phase.SUCCEEDED, count), nightly.getSpec(), NOW)
        .stream()
        .map(backup -> backup.getMetadata().getName())
        .toList();
  }

  private static List<Backup> backups(BackupSchedule schedule, Phase phase, int count) {
    return IntStream.range(0, count)
        .mapToObj(day -> BEGAN.plus(Duration.ofDays(day)))
        .map(time -> made(schedule, time, phase, time.plusSeconds(60)))
        .toList();
  }
}
