package io.upm.hub.engines.telemetry;

import io.upm.operations.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The samples of one unit on a grid of equal steps, so that several units share one time axis. */
final class MetricWindow {
  private static final int MAX_SERIES = 400;
  private static final String COUNTER_SUFFIX = "_total";
  private static final Pattern SAMPLE =
      Pattern.compile("([a-zA-Z_:][\\w:]*)(?:\\{(.*)})?\\s+(\\S+)(?:\\s+\\d+)?");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]++|\\\\.)*+)\"");

  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?");

  /** The identity of a time series. */
  record SeriesKey(String name, Map<String, String> labels) {}

  /** The schema MetricSeries of the API. */
  record Series(
      String name,
      Map<String, String> labels,
      String help,
      boolean rate,
      List<@Nullable Double> values) {}

  private final long stepSeconds;
  private final int size;
  private final Map<SeriesKey, double[]> rings = new LinkedHashMap<>();
  private final Map<String, String> help = new HashMap<>();
  private long latestStep;

  MetricWindow(Duration range, Duration step) {
    this.stepSeconds = step.toSeconds();
    this.size = Math.toIntExact(range.toSeconds() / stepSeconds) + 1;
  }

  /**
   * Adds a page in Prometheus' text format. Histogram buckets are left out, because no line can
   * show them.
   */
  synchronized void addPage(Instant time, String page) {
    advanceTo(time);
    page.lines()
        .forEach(line -> {
          String[] comment = line.split(" ", 4);
          Matcher sample = SAMPLE.matcher(line);
          if (line.startsWith("# HELP ") && comment.length == 4 && help.size() < MAX_SERIES) {
            help.putIfAbsent(comment[2], comment[3]);
          } else if (sample.matches()) {
            add(time, keyOf(sample), sample.group(3));
          }
        });
  }

  /** Returns the finite values of a page in Prometheus' text format. */
  static Map<SeriesKey, Double> valuesIn(String page) {
    var values = new HashMap<SeriesKey, Double>();
    page.lines()
        .map(SAMPLE::matcher)
        .filter(sample -> sample.matches() && NUMBER.matcher(sample.group(3)).matches())
        .forEach(sample -> values.put(keyOf(sample), Double.valueOf(sample.group(3))));
    values.values().removeIf(value -> value.isInfinite());
    return values;
  }

  private static SeriesKey keyOf(Matcher sample) {
    var labels = new TreeMap<String, String>();
    LABEL
        .matcher(Fields.text(sample.group(2)))
        .results()
        .forEach(
            label -> labels.put(label.group(1), label.group(2).replaceAll("\\\\([\"\\\\])", "$1")));
    return new SeriesKey(sample.group(1), labels);
  }

  synchronized void add(Instant time, SeriesKey key, String value) {
    advanceTo(time);
    long step = time.getEpochSecond() / stepSeconds;
    if (key.name().endsWith("_bucket")
        || step <= latestStep - size
        || !NUMBER.matcher(value).matches()
        || (rings.size() >= MAX_SERIES && !rings.containsKey(key))) {
      return;
    }
    rings
            .computeIfAbsent(
                key, _ -> DoubleStream.generate(() -> Double.NaN).limit(size).toArray())[
            Math.floorMod(step, size)] =
        Double.parseDouble(value);
  }

  synchronized void advanceTo(Instant time) {
    long step = time.getEpochSecond() / stepSeconds;
    if (step <= latestStep) {
      return;
    }
    for (long expired = Math.max(latestStep + 1, step - size + 1); expired <= step; expired++) {
      int index = Math.floorMod(expired, size);
      rings.values().forEach(ring -> ring[index] = Double.NaN);
    }
    rings.values().removeIf(ring -> DoubleStream.of(ring).allMatch(Double::isNaN));
    latestStep = step;
  }

  synchronized List<Long> timestamps() {
    return steps().mapToObj(step -> step * stepSeconds).toList();
  }

  synchronized List<Series> series() {
    return rings.entrySet().stream()
        .map(entry -> {
          String name = entry.getKey().name();
          boolean counter = name.endsWith(COUNTER_SUFFIX);
          var values = new ArrayList<@Nullable Double>();
          steps().forEach(step -> values.add(value(entry.getValue(), step, counter)));
          return new Series(
              name,
              entry.getKey().labels(),
              help.getOrDefault(
                  name, help.getOrDefault(name.replaceFirst(COUNTER_SUFFIX + "$", ""), "")),
              counter,
              values);
        })
        .toList();
  }

  /** The oldest sample is only there for the first rate. */
  private LongStream steps() {
    return LongStream.rangeClosed(latestStep - size + 2, latestStep);
  }

  /** A counter that falls was reset by a restart, and has no rate for that step. */
  private @Nullable Double value(double[] ring, long step, boolean counter) {
    double value = ring[Math.floorMod(step, size)];
    if (counter) {
      value = (value - ring[Math.floorMod(step - 1, size)]) / stepSeconds;
    }
    return Double.isFinite(value) && !(counter && value < 0) ? Double.valueOf(value) : null;
  }
}
