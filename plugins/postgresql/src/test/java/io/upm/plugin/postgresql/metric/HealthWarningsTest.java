package io.upm.plugin.postgresql.metric;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthWarningsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DATABASES | xids=300000000 freeze=200000000 |
          DATABASES | xids=1100000000 freeze=200000000 | wraparound
          DATABASES | xids=1100000000 freeze=1200000000 |
          DATABASES | multixacts=1600000000 freeze=2000000000 | wraparound
          DATABASES | checksum_failures=1 | checksums
          SESSIONS | longest=3000 pid=7 |
          SESSIONS | longest=3700.5 pid=7 | transaction
          SESSIONS | prepared=3700 | prepared
          SESSIONS | blocked=2 stuck=0 |
          SESSIONS | blocked=2 stuck=1 | lockWait
          SLOTS | active=0 kept=1000 safe=5000 |
          SLOTS | active=1 kept=6000 safe=5000 |
          SLOTS | active=0 kept=6000 safe=5000 | slot
          SLOTS | active=0 kept=2000000000 | slot
          SLOTS | active=0 lost=1 | slot
          """)
  void namesWhatIsBeyondItsLimit(MetricQuery query, String figures, String topic) {
    Map<String, String> row =
        Stream.of(figures.split(" "))
            .map(one -> one.split("="))
            .collect(Collectors.toMap(one -> one[0], one -> one[1]));

    assertThat(HealthWarnings.of(Map.of(query, List.of(row)), Map.of()).keySet())
        .isEqualTo(topic == null ? Set.of() : Set.of(topic));
  }

  @Test
  void namesTheWorstTableOfADatabaseThatIsLargeAndMostlyUnused() {
    var bloat =
        Map.of(
            "a", Map.of("size", "9000", "waste", "8000", "worst", "small"),
            "b", Map.of("size", "9e9", "waste", "2e9", "worst", "dense"),
            "c", Map.of("size", "3e9", "waste", "2e9", "worst", "public.orders"));

    assertThat(HealthWarnings.of(Map.of(), bloat).get("bloat"))
        .contains("database c", "public.orders");
  }
}
