package io.upm.records.log;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the values in an engine's error that one of UPM's own messages repeats. The names and the
 * advice around it stay, so this knows the errors by their words.
 */
public final class QuotedErrors {
  private static final Pattern BEFORE_VALUE =
      Pattern.compile(
          """
          Duplicate entry |[Ii]ncorrect \\w+ value: |to use near |Query: (?=')|at or near |\\bLINE \\d+: |Command was: |\\)=(?=\\()|row contains\\s
          invalid input (?:syntax|value) for [\\w ."]+: |malformed \\w+ literal: |out of range: (?=")|\\bvalue (?="[^"]*" is out of range)|Token (?=")
          \\bCOPY [\\w."]+, line \\d+(?:, column \\w+)?: |JSON data, line \\d+: |SQL statement (?=")|\\b(?:STATEMENT|QUERY):\\s+
          with args beginning with: |document with id |field's value: |For input string:\\s
          """
              .strip()
              .replace('\n', '|'));

  /** Matches the character that closes a value. */
  private static final Pattern VALUE_END =
      Pattern.compile(
          "'(?= for (?:key|column) | at line \\d)|\\)(?= already exists| is [a-z]|\\.(?:\\s|$))|\"(?=[\\s.,;)]|$)");

  /** UPM's own refusal of a value for a server variable, which may be a misplaced password. */
  private static final Pattern REFUSED_VARIABLE =
      Pattern.compile(
          "(spec\\.parameters\\.variables\\.[^\\s:]++: )\".*?(?:\"(?= is not allowed: )|$)",
          Pattern.DOTALL);

  private QuotedErrors() {}

  /** Returns the message without the text from its first value to the end of its last one. */
  public static String mask(String message) {
    return maskEngineError(REFUSED_VARIABLE.matcher(message).replaceAll("$1" + LogLiterals.MASK));
  }

  private static String maskEngineError(String message) {
    Matcher before = BEFORE_VALUE.matcher(message);
    do {
      if (!before.find()) {
        return message;
      }
    } while (message.startsWith(LogLiterals.MASK, before.end()));
    int end = message.length();
    Matcher closing = VALUE_END.matcher(message).region(before.end(), message.length());
    while (closing.find()) {
      end = closing.end();
    }
    String rest = message.substring(end);
    // A truncated message may end inside a value, and the words of a statement may be anything.
    boolean mayBeInValue =
        rest.contains("…")
            || BEFORE_VALUE.matcher(rest).find()
            || "'\"(".indexOf(message.charAt(Math.min(before.end(), message.length() - 1))) < 0;
    return message.substring(0, before.end()) + LogLiterals.MASK + (mayBeInValue ? "" : rest);
  }
}
