package io.upm.records.catalog;

import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReport.State;
import io.upm.records.time.StoredTime;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes and reads the released text of an {@link ArchiveReport}: its end, gaps and start. */
public final class ArchiveReportCodec {
  public static final String UNKNOWN = "unknown";
  private static final String NOW = "now";
  private static final String BACKUP = "backup";
  private static final Pattern GAP = Pattern.compile("(?<!\\S)([^\\s/]++)/(\\S+)");

  /** 0.3.0 ignores a word without a slash. */
  private static final Pattern START = Pattern.compile(" (oldest|inherited)=(\\S+)");

  private static final Pattern ELSEWHERE = Pattern.compile(" elsewhere=([^\\s,]++),(\\S+)");

  private ArchiveReportCodec() {}

  /** Adds a primary's report to its health. */
  public static Health addTo(Health health, ArchiveReport report) {
    return health.withFact(Health.RESTORABLE_UNTIL, format(report));
  }

  /** Returns the text that {@link #parse} reads. */
  public static String format(ArchiveReport report) {
    String end =
        switch (report.state()) {
          case CURRENT -> NOW;
          case FAILING, STORED -> Objects.toString(report.until(), BACKUP);
          case UNCHECKED, UNKNOWN -> UNKNOWN;
        };
    return end + formatGaps(report.gaps()) + formatStart(report.start());
  }

  private static String formatStart(ArchiveReport.@Nullable Start start) {
    return start == null
        ? ""
        : (start.isInherited() ? " inherited=" : " oldest=")
            + start.time().map(Instant::toString).orElse("none")
            + start.elsewhere().stream()
                .map(one ->
                    " elsewhere=%s,%s"
                        .formatted(one.from(), one.until().equals(Instant.MAX) ? NOW : one.until()))
                .collect(Collectors.joining());
  }

  private static ArchiveReport.@Nullable Start parseStart(String text) {
    Matcher word = START.matcher(text);
    List<Gap> elsewhere =
        ELSEWHERE
            .matcher(text)
            .results()
            .map(one ->
                new Gap(
                    StoredTime.parse(one.group(1)).orElse(Instant.EPOCH),
                    StoredTime.parse(one.group(2)).orElse(Instant.MAX)))
            .toList();
    return word.find()
        ? new ArchiveReport.Start(
            StoredTime.parse(word.group(2)), word.group(1).equals("inherited"), elsewhere)
        : null;
  }

  /** Returns the text of the report in a primary's health. */
  public static Optional<String> textIn(Health health) {
    return Optional.ofNullable(health.facts().get(Health.RESTORABLE_UNTIL));
  }

  /** A text that can't be read counts as an archive that wasn't checked. */
  public static ArchiveReport parse(String text, @Nullable Instant lastObserved) {
    String end = text.split(" ", 2)[0];
    State state =
        switch (end) {
          case NOW -> State.CURRENT;
          case BACKUP -> State.FAILING;
          default -> StoredTime.parse(end).isPresent() ? State.FAILING : State.UNCHECKED;
        };
    return new ArchiveReport(
        state, StoredTime.parse(end).orElse(null), parseGaps(text), lastObserved, parseStart(text));
  }

  public static String formatGaps(List<Gap> gaps) {
    return gaps.stream()
        .map(gap -> " " + gap.from() + "/" + gap.until())
        .collect(Collectors.joining());
  }

  public static List<Gap> parseGaps(String text) {
    var gaps = new ArrayList<Gap>();
    for (var gap : GAP.matcher(text).results().toList()) {
      StoredTime.parse(gap.group(1))
          .flatMap(from -> StoredTime.parse(gap.group(2)).map(until -> new Gap(from, until)))
          .ifPresent(gaps::add);
    }
    return gaps;
  }
}
