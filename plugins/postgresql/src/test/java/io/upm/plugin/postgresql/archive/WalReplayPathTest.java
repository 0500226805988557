package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WalReplayPathTest {
  private static final BasePoint BASE = base("0/3000120", 16 << 20);
  private static final TimelineHistory SECOND = new TimelineHistory(2, "1\t0/50000A0\twhy\n");

  private static BasePoint base(String lsn, long segmentBytes) {
    return new BasePoint("life", 1, BasePoint.lsn(lsn), Instant.EPOCH, segmentBytes);
  }

  /** Builds WAL file names from a timeline, a log number and a segment number, such as "1 0 3". */
  private static List<String> names(String... files) {
    return Stream.of(files)
        .map(file ->
            Stream.of(file.split(" "))
                .map(part -> "0".repeat(8 - part.length()) + part)
                .reduce("", String::concat))
        .toList();
  }

  private static WalReplayPath route(
      BasePoint base, Optional<TimelineHistory> history, String... files) {
    List<String> names = names(files);
    String newest = names.stream().max(Comparator.naturalOrder()).orElse("");
    return WalReplayPath.find(
        base, history.stream().toList(), newest, name -> Collections.frequency(names, name));
  }

  @Test
  void archiveThatHasNothingAfterTheBackupHasNoGap() {
    WalReplayPath route = route(BASE, Optional.empty(), "1 0 1");
    assertThat(route.names()).isEmpty();
    assertThat(route.gap()).isEmpty();
  }

  @Test
  void countsFilesOfAnySizeAcrossFourGibibytes() {
    assertThat(route(base("0/FF000028", 16 << 20), Optional.empty(), "1 0 FF", "1 1 0").names())
        .hasSize(2);
    assertThat(route(base("0/FF000028", 1 << 30), Optional.empty(), "1 0 3", "1 1 0").names())
        .hasSize(2);
  }

  @Test
  void leavesOutWhatAnOldPrimaryWroteOn() {
    WalReplayPath route =
        route(BASE, Optional.of(SECOND), "1 0 3", "1 0 4", "1 0 5", "1 0 6", "1 0 7", "2 0 5");
    assertThat(route.names()).containsExactlyElementsOf(names("1 0 3", "1 0 4", "2 0 5"));
    assertThat(route.gap()).isEmpty();
  }

  @Test
  void skipsTimelinesThatEndedInTheirFirstFileOrAreNoAncestors() {
    var fourth = new TimelineHistory(4, "1\t0/4000100\twhy\n\n3\t0/4000200\twhy\n");
    assertThat(route(BASE, Optional.of(fourth), "1 0 3", "2 0 4", "3 0 4", "4 0 4").names())
        .containsExactlyElementsOf(names("1 0 3", "4 0 4"));
  }

  @Test
  void followsAHistoryWhosePositionsFallAtARestore() {
    var sixth = new TimelineHistory(6, "2\t0/9000000\ta\n4\t0/643FD90\trestore\n5\t0/80000A0\tb\n");
    var restored = new BasePoint("life", 5, BasePoint.lsn("0/7000120"), Instant.EPOCH, 16 << 20);
    WalReplayPath route = route(restored, Optional.of(sixth), "5 0 7", "6 0 8", "6 0 9");
    assertThat(route.names()).containsExactlyElementsOf(names("5 0 7", "6 0 8", "6 0 9"));
    assertThat(route.gap()).isEmpty();
  }

  @Test
  void restoreLeavesAHistoryOfTheTimelinesThatItPassed() {
    var written =
        new TimelineHistory(
            5, "1\t0/4000000\ta\n\n2\t0/9000000\tb\n\n3\t0/D0000A0\tc\n\n4\t0/643FD90\td\n");
    assertThat(written.lastUnreachedTimeline()).hasValue(4);

    TimelineHistory corrected = written.afterRestore("7-ab");
    assertThat(corrected.text()).isEqualTo("1\t0/4000000\ta\n2\t0/643FD90\tupm.life=7-ab d\n");
    assertThat(corrected.restoredGeneration()).contains("7-ab");
    assertThat(corrected.lastUnreachedTimeline()).isEmpty();
  }

  @Test
  void archiveMustHaveAllThatTheServerReleased() {
    WalReplayPath route = route(BASE, Optional.empty(), "1 0 3");
    List<String> files = names("1 0 3", "1 0 4", "1 0 5");
    assertThat(new ReleasedWal(files.get(1), files.get(0)).missingAfter(route)).isEmpty();
    assertThat(new ReleasedWal(files.get(1), files.get(1)).missingAfter(route)).isPresent();
    assertThat(new ReleasedWal(files.get(2), "").missingAfter(route).orElseThrow())
        .contains(files.get(1));
  }

  @Test
  void namesWhatIsMissing() {
    assertThat(route(BASE, Optional.empty(), "1 0 3", "1 0 5").gap().orElseThrow())
        .contains(names("1 0 4"));
    assertThat(route(BASE, Optional.of(SECOND), "1 0 3").gap().orElseThrow())
        .contains(names("1 0 4"));
    assertThat(
            route(BASE, Optional.of(SECOND), "1 0 3", "1 0 4", "1 0 5", "2 0 6")
                .gap()
                .orElseThrow())
        .contains(names("2 0 5"));
  }

  @Test
  void timelineWithoutItsHistoryIsAGap() {
    assertThat(route(BASE, Optional.empty(), "1 0 3", "2 0 4").gap()).isPresent();
  }

  @Test
  void choosesNeitherOfTwoFilesOfOneName() {
    WalReplayPath route = route(BASE, Optional.empty(), "1 0 3", "1 0 4", "1 0 4");
    assertThat(route.files()).isOne();
    assertThat(route.gap().orElseThrow()).contains("different WAL");
  }

  @Test
  void backupOfWhatAFailoverLostDoesNotLeadToThePresent() {
    WalReplayPath route = route(base("0/5000100", 16 << 20), Optional.of(SECOND), "1 0 5", "2 0 5");
    assertThat(route.names()).containsExactlyElementsOf(names("1 0 5"));
    assertThat(route.gap().orElseThrow()).contains("timeline 2");
  }
}
