package io.upm.records.log;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Hides passwords and the values of statements in the consecutive lines of one log. Not
 * thread-safe.
 *
 * <p>Where a value ends can't be known, because engines don't escape the values in their messages.
 * So this keeps each entry up to the first place where a value can begin, and drops the rest of it.
 * Messages, names and parameterized statements stay readable. A log's format is recognized from how
 * its entries begin, so no plugin is needed.
 */
public final class LogLiterals {
  /** Stands in for what was removed. */
  public static final String MASK = "<redacted>";

  /** The variable with which a set chooses whether its Pods' logs have values. */
  public static final String VARIABLE = "UPM_LOG_VALUES";

  public static final String HIDE = "hide";
  public static final String SHOW = "show";

  private static final String TIME = "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d";

  private static final Pattern ENTRY_START =
      Pattern.compile(
          String.join(
                  "|",
                  "(?<queryLog>(?:# Time: TIME\\S*+|# User@Host: .*+|# Query_time: [\\w .:-]++|SET (?:\\w++=\\d++,){0,2}timestamp=\\d++;)$|TIME\\S*+\\t *+\\d++ (?:Connect\\t.*+|[\\w ]++\\t))",
                  "(?<brackets>\\[TIME[^]]*+]\\[)",
                  "(?<jvm>TIME,\\d{3} [A-Z]++ )",
                  "(?<plain>TIME\\S*+ \\d++ \\[[A-Za-z]++] |\\d++:[A-Z] \\d\\d \\w{3} \\d{4} |\\d++:signal-handler )",
                  "TIME")
              .replace("TIME", TIME));

  /** Lines without a time that begin a crash report's section, or say why a start has failed. */
  private static final Pattern REPORT_START =
      Pattern.compile(
          "\\*\\*\\* (?:FATAL|\\(\\d\\) TRANSACTION)|------ [A-Z ]++-|Error(?:: | occurred)|Exception in thread |Unrecognized ");

  private static final Pattern STACK_FRAME =
      Pattern.compile(
          "\\s++(?:at [^\\s(]++\\([\\w .:?$-]*+\\)(?: ~?\\[\\S*+)?|\\.\\.\\. \\d++ [a-z ]++)");

  private static final Pattern EXCEPTION_START =
      Pattern.compile("(?:\\s*+(?:Caused by|Suppressed): )?[\\w.$]++(?<=Exception|Error)(?::|$)");

  /** What an engine appends to a message, after all of its values. */
  private static final Pattern AFTER_VALUES =
      Pattern.compile(
          "(?: is out of range for type (?:smallint|integer|bigint|oid|real|double precision)(?: at character \\d{1,9})?"
              + "| at character \\d{1,9}|, Error_code: (?:MY-)?\\d{1,6}|, status: \\d{3})$| \\w++\\.slowlog\\.took=\"[\\d.]{1,9}[a-z]{1,6}\"");

  private static final int MAX_SUFFIX_LENGTH = 300;

  private final LabelledEntries labelled = new LabelledEntries();

  /** The syntax of the current entry's first line; null until a format has been recognized. */
  private @Nullable TextSyntax format;

  /** The syntax of the current entry's next line; null if that is shown unchanged. */
  private @Nullable TextSyntax next;

  /** Masks a line without knowing the previous ones. It is hidden unless it begins an entry. */
  public static String maskSingleLine(String line) {
    var log = new LogLiterals();
    log.hideUntilNextEntry();
    return log.mask(line).orElse(MASK);
  }

  /** Call this after a gap in the log, because the next line may be inside a value. */
  public void hideUntilNextEntry() {
    next = TextSyntax.HIDDEN;
  }

  /** Ends {@link #hideUntilNextEntry} for a log that has no recognized entry. */
  public void showUnknownFormat() {
    if (format == null) {
      next = null;
    }
  }

  /** Whether an entry has been recognized. The lines of other logs are shown unchanged. */
  public boolean hasKnownFormat() {
    return format != null;
  }

  /** Returns the visible part of the log's next line, or empty if it has none. */
  public Optional<String> mask(String line) {
    MaskedText masked = maskEntryStart(line).orElseGet(() -> maskContinuation(line));
    if (format != null) {
      next = masked.next();
    }
    if (!masked.isCut() || !masked.text().endsWith(MASK)) {
      return Optional.of(masked.text());
    }
    return Optional.of(masked.text())
        .filter(text -> !text.strip().equals(MASK))
        .map(text -> text + suffixOf(line));
  }

  private Optional<MaskedText> maskEntryStart(String line) {
    Matcher start = ENTRY_START.matcher(line);
    boolean hasTime = start.lookingAt();
    boolean mayBeQueryLog = format == null || format == StatementSyntax.BACKTICKS;
    if (hasTime && mayBeQueryLog && start.start("queryLog") >= 0) {
      return begin(StatementSyntax.BACKTICKS, line, start.end());
    }
    // A stored log line in a statement of a query log begins no entry.
    if (format == StatementSyntax.BACKTICKS || line.startsWith("\t")) {
      return Optional.empty();
    }
    if (hasTime && start.start("brackets") >= 0) {
      return begin(MessageSyntax.BRACKETS, line, start.end());
    } else if (hasTime && start.start("jvm") >= 0) {
      return begin(MessageSyntax.JVM, line, start.end());
    } else if (hasTime && start.start("plain") >= 0) {
      return begin(MessageSyntax.PLAIN, line, start.end());
    }
    Matcher label = LabelledEntries.LABEL.matcher(line);
    if ((format == null || format == MessageSyntax.LABELLED || hasTime) && label.find()) {
      format = MessageSyntax.LABELLED;
      return Optional.of(labelled.maskEntry(line, label.group(1), label.end()));
    }
    return hasTime ? begin(MessageSyntax.PLAIN, line, start.end()) : Optional.empty();
  }

  private Optional<MaskedText> begin(TextSyntax syntax, String line, int start) {
    format = syntax;
    return Optional.of(syntax.mask(line, start));
  }

  private MaskedText maskContinuation(String line) {
    TextSyntax entry = format;
    TextSyntax syntax = next;
    if (syntax == null) {
      return new MaskedText(line, MessageSyntax.PLAIN);
    } else if (entry == null || entry == StatementSyntax.BACKTICKS) {
      return syntax.mask(line, 0);
    } else if (entry == MessageSyntax.LABELLED) {
      // A line without a tab is from a program that the server runs.
      return line.startsWith("\t")
          ? labelled.maskContinuation(line, syntax)
          : MessageSyntax.PLAIN.mask(line, 0);
    } else if (STACK_FRAME.matcher(line).matches()) {
      return new MaskedText(line, entry);
    }
    boolean beginsSection =
        EXCEPTION_START.matcher(line).lookingAt() || REPORT_START.matcher(line).lookingAt();
    return (beginsSection ? entry : syntax).mask(line, 0);
  }

  private static String suffixOf(String line) {
    Matcher suffix = AFTER_VALUES.matcher(line);
    return suffix.find(Math.max(0, line.length() - MAX_SUFFIX_LENGTH)) ? suffix.group() : "";
  }
}
