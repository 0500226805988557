package io.upm.cli.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.support.Printable;
import io.upm.operations.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the texts for the hub's replies share. They read a reply only through {@link Printable}. */
public final class HubText {
  private HubText() {}

  /** Formats a time to the second in UTC, as {@code --not-before} accepts it. */
  public static String time(JsonNode time) {
    return instant(time).map(at -> at.truncatedTo(ChronoUnit.SECONDS).toString()).orElse("");
  }

  /** Returns how long ago a time was, or nothing if it is absent. */
  static String age(JsonNode time, Instant now) {
    return instant(time).map(at -> DurationText.format(Duration.between(at, now))).orElse("");
  }

  static Optional<Instant> instant(JsonNode time) {
    try {
      return Optional.of(Instant.parse(time.asText()));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** Formats an object as {@code a=b,c=d}. */
  public static String labels(JsonNode labels) {
    return Printable.line(
        labels
            .propertyStream()
            .map(label -> label.getKey() + "=" + label.getValue().asText())
            .sorted()
            .collect(Collectors.joining(",")));
  }

  static List<String> strings(JsonNode array) {
    return array.valueStream().map(value -> Printable.line(value.asText())).toList();
  }

  /** Returns a value as {@code --set} accepts it. The caller makes it printable. */
  static String value(JsonNode value) {
    return value.isTextual() ? value.asText() : value.toString();
  }

  /** Messages go below the table, where they are not truncated. */
  static String tableWithNotes(Table table, List<String> notes, StatusText.Options options) {
    String text = join(table.lines(width(options)));
    return notes.isEmpty() ? text : text + "\n" + join(notes);
  }

  static int width(StatusText.Options options) {
    return options.wide() ? Integer.MAX_VALUE : StatusText.WIDTH;
  }

  static String join(List<String> lines) {
    return lines.stream().map(line -> line.stripTrailing() + "\n").collect(Collectors.joining());
  }
}
