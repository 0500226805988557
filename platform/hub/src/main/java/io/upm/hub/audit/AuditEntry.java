package io.upm.hub.audit;

import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An intent together with its outcome, as the API shows it.
 *
 * @param hash that of the later of its rows
 * @param outcomeTime when its outcome was recorded; null while it has none
 */
record AuditEntry(
    long sequence,
    Instant time,
    String user,
    String via,
    String address,
    String action,
    String cluster,
    String project,
    String object,
    String summary,
    String diff,
    String outcome,
    String message,
    String hash,
    @Nullable Instant outcomeTime) {
  static final String CSV_HEADER =
      "sequence,time,user,via,address,action,cluster,project,object,summary,diff,outcome,message,hash,outcomeTime\r\n";

  private static final Pattern FORMULA = Pattern.compile("^(?:[\\t\\r\\n]|[\\s\\p{Z}]*[-=+@＝＋－＠])");

  String toCsv() {
    return Stream.of(
            String.valueOf(sequence),
            time.toString(),
            user,
            via,
            address,
            action,
            cluster,
            project,
            object,
            summary,
            diff,
            outcome,
            message,
            hash,
            Objects.toString(outcomeTime, ""))
        .map(AuditEntry::csvCell)
        .collect(Collectors.joining(",", "", "\r\n"));
  }

  /** A spreadsheet shows a cell that starts with an apostrophe as text. */
  private static String csvCell(String text) {
    return "\"" + (FORMULA.matcher(text).find() ? "'" : "") + text.replace("\"", "\"\"") + "\"";
  }
}
