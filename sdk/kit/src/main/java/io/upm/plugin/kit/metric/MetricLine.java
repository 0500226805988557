package io.upm.plugin.kit.metric;

import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One line of a {@link MetricTable}, which documents the format. */
record MetricLine(MetricFamily family, String source, List<Figure> figures) {
  private static final Pattern FIGURE =
      Pattern.compile(
          "(?:(?:(?<label>[^={}*]+)=)?(?<name>[^={}*]+)|(?<prefix>[^={}*]*)\\{(?<each>[^={}*]+)})"
              + "(?:\\*(?<factor>\\d+(?:\\.\\d+)?))?");

  /** A value that the server reports under a name, with the value for the family's last label. */
  record Figure(String name, Optional<String> label, double factor) {}

  static MetricLine parse(String line) {
    List<String> columns =
        Stream.of(line.split("\\|", -1))
            .map(String::strip)
            .map(column -> column.equals("-") ? "" : column)
            .toList();
    if (columns.size() != 6) {
      throw new IllegalArgumentException(
          "a line of the metric table doesn't have 6 columns: " + line);
    }
    String name = columns.get(0);
    MetricType type = name.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE;
    var family =
        new MetricFamily(name, type, columns.get(1), columns.get(5), words(columns.get(2)));
    List<Figure> figures = words(columns.get(4)).stream().flatMap(MetricLine::figures).toList();
    boolean labelled = figures.stream().anyMatch(figure -> figure.label().isPresent());
    if (figures.stream().map(Figure::label).distinct().count() < figures.size()
        || (labelled && family.labels().isEmpty())) {
      throw new IllegalArgumentException(
          "no label distinguishes the figures in this line of the metric table: " + line);
    }
    return new MetricLine(family, columns.get(3), figures);
  }

  private static Stream<Figure> figures(String word) {
    Matcher figure = FIGURE.matcher(word);
    if (!figure.matches()) {
      throw new IllegalArgumentException(
          "a figure in the metric table must be name, value=name or prefix{a,b}, with"
              + " an optional *factor: "
              + word);
    }
    double factor = figure.group("factor") == null ? 1 : Double.parseDouble(figure.group("factor"));
    return figure.group("each") == null
        ? Stream.of(
            new Figure(figure.group("name"), Optional.ofNullable(figure.group("label")), factor))
        : Stream.of(figure.group("each").split(","))
            .map(value -> new Figure(figure.group("prefix") + value, Optional.of(value), factor));
  }

  private static List<String> words(String column) {
    return column.isEmpty() ? List.of() : List.of(column.split("\\s+"));
  }
}
