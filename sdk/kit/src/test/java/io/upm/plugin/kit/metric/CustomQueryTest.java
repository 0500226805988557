package io.upm.plugin.kit.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.metric.MetricSample;
import io.upm.spi.metric.MetricType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CustomQueryTest {
  private final CustomQuery query = new CustomQuery("custom_orders_total", "", "");

  @Test
  void readsQueriesAsPeopleTypeThem() {
    assertThat(
            CustomQuery.parseAll(
                "\n --Metric : Open-Orders \r\n-- database: My Shop\r\nSELECT 1; -- one\r\n\r\n-- metric: b\nSELECT ';'"))
        .containsExactly(
            new CustomQuery("custom_open_orders", "My Shop", "SELECT 1"),
            new CustomQuery("custom_b", "", "SELECT ';'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1",
        "-- metric: a",
        "-- metric: a\n-- database: b",
        "-- metric: a b\nSELECT 1",
        "-- metric: a\nSELECT 1\n-- metric: A\nSELECT 2"
      })
  void refusesAWrongLayout(String text) {
    assertThat(CustomMetrics.check(Map.of(CustomMetrics.PARAMETER, text))).hasSize(1);
  }

  @Test
  void otherColumnsAreLabelsAndNullIsNoSample() {
    assertThat(
            query.samples(
                List.of(
                    Map.of("state", "new", "value", "2.5"), Map.of("state", "old", "value", ""))))
        .singleElement()
        .extracting(sample -> sample.family().type(), MetricSample::labels, MetricSample::value)
        .containsExactly(MetricType.COUNTER, List.of("new"), 2.5);
  }

  @Test
  void refusesRowsThatWouldBreakTheScrape() {
    Map.of(
            "same labels",
            Collections.nCopies(2, Map.of("value", "1")),
            "100 rows",
            Collections.nCopies(101, Map.of("value", "1")),
            "not a number",
            List.of(Map.of("value", "private")),
            "label name",
            List.of(Map.of("value", "1", "?column?", "private")),
            "no column",
            List.of(Map.of("a", "1", "b", "2")))
        .forEach((problem, rows) ->
            assertThatThrownBy(() -> query.samples(rows))
                .hasMessageContaining(problem)
                .hasMessageNotContaining("private"));
  }

  @Test
  void aBooleanIsOneOrZero() {
    assertThat(
            query.samples(List.of(Map.of("a", "x", "value", "t"), Map.of("a", "y", "value", "f"))))
        .extracting(MetricSample::value)
        .containsExactly(1.0, 0.0);
  }
}
