package io.upm.plugin.kit.metric;

import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Defines an engine's metrics in a table on the class path. The plugin queries its server and
 * passes names with values, and the table maps them to metric families. Immutable.
 *
 * <pre>
 * # family | unit | labels | source | figures | help
 * shop_uptime_seconds     | seconds | -       | status | uptime_ms*0.001        | Uptime.
 * shop_commands_total     | -       | command | status | com_{get,set}          | Commands by kind.
 * shop_cpu_seconds_total  | seconds | of      | status | system=sys user=usr    | CPU time.
 * shop_replica_lag_bytes  | bytes   | replica | peer   | lag                    | Replication lag.
 * shop_version_info       | -       | version | -      | -                      | Server version.
 * </pre>
 *
 * <ul>
 *   <li><b>family</b>: a counter if it ends with {@code _total}, otherwise a gauge.
 *   <li><b>labels</b>: the label names, separated by spaces.
 *   <li><b>source</b>: a name of your choice for one query result; see {@link #samples}.
 *   <li><b>figures</b>: the server's names for the values, separated by spaces. {@code value=name}
 *       also sets the last label, {@code prefix{a,b}} is short for {@code a=prefixa b=prefixb}, and
 *       {@code name*factor} converts to the unit. A family that the plugin computes has none; see
 *       {@link #sample}.
 * </ul>
 *
 * <p>A dash marks an empty column. Blank lines and lines that start with {@code #} are ignored.
 */
public final class MetricTable {
  private static final Pattern NUMBER =
      Pattern.compile("\\d{1,20}(\\.\\d{1,20})?([eE]-?\\d{1,2})?");

  private final Map<String, MetricLine> lines;
  private final Map<String, Double> words;

  private MetricTable(Map<String, MetricLine> lines, Map<String, Double> words) {
    this.lines = lines;
    this.words = words;
  }

  /**
   * Reads {@code metrics.table}.
   *
   * @param anchor a class in the same package as the table
   * @throws IllegalArgumentException if a line is invalid
   */
  public static MetricTable read(Class<?> anchor) {
    return read(anchor, "metrics.table");
  }

  /** Like {@link #read(Class)}, for a table with another file name. */
  public static MetricTable read(Class<?> anchor, String name) {
    try (InputStream file = Objects.requireNonNull(anchor.getResourceAsStream(name), name)) {
      return parse(new String(file.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static MetricTable parse(String text) {
    var lines = new LinkedHashMap<String, MetricLine>();
    for (String row : text.lines().filter(one -> !one.isBlank() && !one.startsWith("#")).toList()) {
      MetricLine line = MetricLine.parse(row);
      if (lines.put(line.family().name(), line) != null) {
        throw new IllegalArgumentException("the metric table defines a family twice: " + row);
      }
    }
    return new MetricTable(lines, Map.of());
  }

  /**
   * Returns a copy that maps words to a number, such as {@code ON} to 1.
   *
   * @param spellings the words, in any case
   */
  public MetricTable withWords(double value, String... spellings) {
    var more = new HashMap<>(words);
    Stream.of(spellings).forEach(word -> more.put(word.toLowerCase(Locale.ROOT), value));
    return new MetricTable(lines, more);
  }

  /** Returns all families in the order of the table. */
  public List<MetricFamily> families() {
    return lines.values().stream().map(MetricLine::family).toList();
  }

  /**
   * Returns the server's names for the values of a source, so that a query can ask for only those.
   */
  public List<String> names(String source) {
    return linesOf(source)
        .flatMap(line -> line.figures().stream())
        .map(MetricLine.Figure::name)
        .toList();
  }

  /**
   * Converts one query result to samples. Missing values and values that are not a {@linkplain
   * #number number} are skipped.
   *
   * @param values the values by the server's names
   * @param labels values for the labels that the figures don't set, such as a replica's name
   * @return a mutable list
   */
  public List<MetricSample> samples(String source, Map<String, String> values, String... labels) {
    var samples = new ArrayList<MetricSample>();
    for (MetricLine line : linesOf(source).toList()) {
      for (MetricLine.Figure figure : line.figures()) {
        List<String> all = Stream.concat(Stream.of(labels), figure.label().stream()).toList();
        number(values.getOrDefault(figure.name(), ""))
            .map(value -> new MetricSample(line.family(), all, value * figure.factor()))
            .ifPresent(samples::add);
      }
    }
    return samples;
  }

  /**
   * Returns a sample with a value that the plugin computed.
   *
   * @throws IllegalArgumentException if the table has no such family, or its labels differ
   */
  public MetricSample sample(String family, double value, String... labels) {
    MetricLine line = lines.get(family);
    if (line == null) {
      throw new IllegalArgumentException("the metric table has no family " + family);
    }
    return line.family().sample(value, labels);
  }

  /**
   * Parses a number or one of the {@linkplain #withWords words}. Negative numbers give empty,
   * because servers use them for "unknown".
   */
  public Optional<Double> number(String text) {
    return NUMBER.matcher(text).matches()
        ? Optional.of(Double.valueOf(text))
        : Optional.ofNullable(words.get(text.toLowerCase(Locale.ROOT)));
  }

  private Stream<MetricLine> linesOf(String source) {
    return lines.values().stream().filter(line -> line.source().equals(source));
  }
}
