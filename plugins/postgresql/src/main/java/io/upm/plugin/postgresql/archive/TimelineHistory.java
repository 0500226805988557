package io.upm.plugin.postgresql.archive;

import java.util.List;
import java.util.Locale;

/**
 * A file such as {@code 00000003.history}, whose form timeline.c describes. Pure.
 *
 * @param timeline whose ancestors it lists
 * @param text its content
 */
public record TimelineHistory(long timeline, String text) {
  public static final String SUFFIX = ".history";

  /** Where an ancestor was left. */
  public record Fork(long parent, long lsn) {}

  public static TimelineHistory of(String name, String text) {
    return new TimelineHistory(Long.parseLong(name, 0, 8, 16), text);
  }

  public String name() {
    return String.format(Locale.ROOT, "%08X%s", timeline, SUFFIX);
  }

  /** The oldest first. */
  public List<Fork> forks() {
    return text.lines()
        .map(line -> line.split("\t", 3))
        .filter(fields -> fields.length == 3 && fields[0].matches("\\d+"))
        .map(fields -> new Fork(Long.parseLong(fields[0]), BasePoint.lsn(fields[1])))
        .toList();
  }
}
