package io.upm.runtime.backup;

import static io.upm.runtime.backup.Schedules.made;
import static io.upm.runtime.backup.Schedules.schedule;
import static io.upm.runtime.backup.Schedules.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstBackupTest {
  private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

  private final BackupSchedule nightly = targeting("one");

  @Test
  void startsAtOnceAndOnlyOnce() {
    assertThat(decide(nightly, 10).due()).contains(NOON);
    assertThat(decide(nightly, 70, made(nightly, NOON, Phase.RUNNING, null)).due()).isEmpty();
    assertThat(
            decide(nightly, 7000, made(nightly, NOON, Phase.SUCCEEDED, NOON.plusSeconds(20))).due())
        .isEmpty();
  }

  @Test
  void aScheduleWithoutATargetWaitsForItsTime() {
    assertThat(decide(schedule("0 2 * * *", NOON, ""), 10).due()).isEmpty();
  }

  @Test
  void isRetriedWithGrowingPauses() {
    Backup first = made(nightly, NOON, Phase.FAILED, NOON.plusSeconds(20));
    Backup second = made(nightly, NOON.plusSeconds(60), Phase.FAILED, NOON.plusSeconds(90));

    assertThat(decide(nightly, 70, first).due()).isEmpty();
    assertThat(decide(nightly, 70, first).recheck()).contains(Duration.ofSeconds(10));
    assertThat(decide(nightly, 80, first).due()).contains(NOON.plusSeconds(60));
    assertThat(decide(nightly, 90, first, second).recheck()).contains(Duration.ofMinutes(5));
  }

  @Test
  void aNewTargetNeedsItsOwnBackupUnderAnotherName() {
    Backup old = made(nightly, NOON, Phase.SUCCEEDED, NOON.plusSeconds(20));

    assertThat(decide(targeting("two"), 30, old).due()).isEmpty();
    assertThat(decide(targeting("two"), 30, old).recheck()).contains(Duration.ofSeconds(30));
    assertThat(decide(targeting("two"), 60, old).due()).contains(NOON.plusSeconds(60));
  }

  @Test
  void backupsThatAreTurnedOnAgainStartWithANewOne() {
    Backup old = made(nightly, NOON, Phase.SUCCEEDED, NOON.plusSeconds(20));
    BackupSchedule again = targeting("one");
    again.getMetadata().setCreationTimestamp(NOON.plusSeconds(600).toString());

    assertThat(decide(again, 610, old).due()).contains(NOON.plusSeconds(600));
  }

  private static ScheduleDecision decide(BackupSchedule schedule, int seconds, Backup... backups) {
    return DecideSchedule.decide(view(schedule, List.of(backups), NOON.plusSeconds(seconds)));
  }

  private static BackupSchedule targeting(String target) {
    BackupSchedule schedule = schedule("0 2 * * *", NOON, "");
    schedule.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_BACKUP_TARGET, target));
    return schedule;
  }
}
