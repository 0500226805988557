package io.upm.plugin.kit.metric;

import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import io.upm.spi.metric.MetricType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One query of the parameter {@code custom_metrics}. Has no side effects.
 *
 * @param database empty for the engine's default
 */
record CustomQuery(String name, String database, String sql) {
  static final int MAX_QUERIES = 20;
  static final int MAX_ROWS = 100;

  private static final int MAX_LABEL_LENGTH = 256;
  private static final String VALUE = "value";
  private static final Pattern START = Pattern.compile("(?im)^(?=\\h*--\\h*metric\\h*:)");
  private static final Pattern QUERY =
      Pattern.compile(
          "(?i)--\\h*metric\\h*:\\h*(?<name>[a-z0-9]{1,64}(?:[_-][a-z0-9]{1,64}){0,16})\\h*\\R(?:\\s*--\\h*database\\h*:(?<database>.*)\\R?)?+(?<sql>(?s:.+))");

  /**
   * @throws IllegalArgumentException with what is allowed instead
   */
  static List<CustomQuery> parseAll(String text) {
    List<CustomQuery> queries =
        START
            .splitAsStream(text)
            .map(String::strip)
            .filter(part -> !part.isEmpty())
            .map(CustomQuery::parse)
            .toList();
    require(queries.size() <= MAX_QUERIES, "at most %d queries".formatted(MAX_QUERIES));
    require(
        queries.stream().map(CustomQuery::name).distinct().count() == queries.size(),
        "a different name for each metric");
    return queries;
  }

  private static CustomQuery parse(String text) {
    Matcher parts = QUERY.matcher(text);
    require(
        parts.matches(),
        "write a line such as \"-- metric: open_orders\" and then a query, instead of \"%s\""
            .formatted(text.lines().findFirst().orElse("")));
    return new CustomQuery(
        "custom_" + parts.group("name").toLowerCase(Locale.ROOT).replace('-', '_'),
        Objects.toString(parts.group("database"), "").strip(),
        parts.group("sql").strip().replaceFirst(";(?:\\s*+--[^\\n']*+)*+$", ""));
  }

  /** The limit protects the agent's memory. */
  String limitedSql() {
    return "SELECT * FROM (\n" + sql + "\n) AS custom_metric LIMIT " + (MAX_ROWS + 1);
  }

  /**
   * The column {@code value}, or the only one, is the sample, and the others are its labels. NULL
   * gives no sample.
   *
   * @throws IllegalArgumentException with a message that quotes no data
   */
  List<MetricSample> samples(List<Map<String, String>> rows) {
    require(rows.size() <= MAX_ROWS, "it returns more than %d rows".formatted(MAX_ROWS));
    var samples = new ArrayList<MetricSample>();
    for (Map<String, String> row : rows) {
      var labels = new TreeMap<>(row);
      require(row.size() == 1 || row.containsKey(VALUE), "it has no column named value");
      String value = labels.remove(row.size() == 1 ? labels.firstKey() : VALUE);
      require(
          labels.values().stream().allMatch(label -> label.length() <= MAX_LABEL_LENGTH),
          "a label has more than %d characters".formatted(MAX_LABEL_LENGTH));
      if (value != null && !value.isEmpty()) {
        value = Map.of("t", "1", "f", "0").getOrDefault(value, value);
        require(
            value.matches("-?\\d+(\\.\\d*)?([eE][+-]?\\d+)?"),
            "its value is not a number, so cast it to one");
        var family =
            new MetricFamily(
                name,
                name.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE,
                /* unit= */ "",
                "A query of the parameter custom_metrics.",
                List.copyOf(labels.keySet()));
        samples.add(
            new MetricSample(family, List.copyOf(labels.values()), Double.parseDouble(value)));
      }
    }
    require(
        samples.stream().map(MetricSample::labels).distinct().count() == samples.size(),
        "two rows have the same labels");
    return samples;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
