package io.upm.plugin.postgresql.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecoveryNoteTest {
  private static List<String> summarize(int views) {
    return RecoveryNote.summarize(
        IntStream.rangeClosed(1, views)
            .mapToObj(number -> RecoveryNote.notRestored("view v" + number, "no reason"))
            .toList());
  }

  @Test
  void moreThanFiveNotesOfOneSortBecomeExamplesAndNames() {
    assertThat(summarize(5)).hasSize(5);
    assertThat(summarize(6))
        .containsExactly(
            "The view v1 was not restored: no reason.",
            "The view v2 was not restored: no reason.",
            "These were not restored either: view v3, view v4, view v5, view v6.");
  }

  @Test
  void namesThatWouldNotFitIntoAStatusAreCounted() {
    assertThat(summarize(18_000).getLast())
        .hasSizeLessThan(11_000)
        .matches(".* and 17\\d{3} more.");
  }
}
