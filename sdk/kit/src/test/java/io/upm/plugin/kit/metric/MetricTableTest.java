package io.upm.plugin.kit.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricTableTest {
  private static final MetricTable TABLE =
      MetricTable.read(MetricTableTest.class).withWords(1, "ON").withWords(0, "no");

  @Test
  void linesAreFamiliesInTheirOrder() {
    assertThat(TABLE.families())
        .hasSize(5)
        .startsWith(
            MetricFamily.gauge("shop_uptime_seconds", "seconds", "How long it runs."),
            MetricFamily.counter("shop_commands_total", "", "Commands by kind.", "command"));
    assertThat(TABLE.names("status"))
        .containsExactly("uptime_ms", "com_get", "com_set", "sys", "usr");
  }

  @Test
  void samplesAreWhatTheServerKnowsOfOneSource() {
    var values =
        Map.of("uptime_ms", "1500", "com_set", "3", "sys", "-1", "usr", "0.5", "sent", "7");

    assertThat(text(TABLE.samples("status", values)))
        .containsExactly(
            "shop_uptime_seconds[] 1.5",
            "shop_commands_total[set] 3.0",
            "shop_cpu_seconds_total[user] 0.5");
    assertThat(text(TABLE.samples("peer", values, "b")))
        .containsExactly("shop_lag_bytes[b, sent] 7.0");
    assertThat(text(List.of(TABLE.sample("shop_version_info", 1, "2.0"))))
        .containsExactly("shop_version_info[2.0] 1.0");
    assertThatIllegalArgumentException().isThrownBy(() -> TABLE.sample("shop_other", 1));
  }

  @Test
  void numbersAndWordsAreValuesAndAllElseIsNone() {
    assertThat(TABLE.number("18446744073709551615")).contains(1.8446744073709552E19);
    assertThat(TABLE.number("1.0E-4")).contains(0.0001);
    assertThat(TABLE.number("on")).contains(1.0);
    assertThat(TABLE.number("No")).contains(0.0);
    for (String none : List.of("", "NULL", "Connecting", "-1", "NaN", "1e999")) {
      assertThat(TABLE.number(none)).as(none).isEmpty();
    }
  }

  @Test
  void aWrongLineIsNamed() {
    Map.of(
            "a | - | - | s | x", "doesn't have 6 columns: a |",
            "a | - | - | s | x y | Help.",
                "no label distinguishes the figures in this line of the metric table: a |",
            "a | - | - | s | p{x,y} | Help.",
                "no label distinguishes the figures in this line of the metric table: a |",
            "a | - | l | s | p{x, y} | Help.", "*factor: p{x,",
            "a | - | - | s | x | Help.\na | - | - | s | y | Help.", "defines a family twice: a |")
        .forEach((table, told) ->
            assertThatIllegalArgumentException()
                .isThrownBy(() -> MetricTable.parse(table))
                .withMessageContaining(told));
  }

  private static List<String> text(List<MetricSample> samples) {
    return samples.stream()
        .map(one -> one.family().name() + one.labels() + " " + one.value())
        .toList();
  }
}
