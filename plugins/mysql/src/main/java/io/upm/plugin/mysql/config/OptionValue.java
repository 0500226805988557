package io.upm.plugin.mysql.config;

/** Quotes and unquotes values in an option file. */
public final class OptionValue {
  private OptionValue() {}

  /**
   * Quotes a value that the server would otherwise misread as a comment, an escape or its end.
   * Plain words and numbers stay unquoted.
   */
  static String of(String text) {
    if (text.matches("[\\w.,:/@=+*-]+")) {
      return text;
    }
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\t", "\\t") + '"';
  }

  /** Unquotes a value. */
  public static String read(String written) {
    if (written.length() < 2 || !written.startsWith("\"") || !written.endsWith("\"")) {
      return written;
    }
    var text = new StringBuilder();
    for (int at = 1; at < written.length() - 1; at++) {
      char next = written.charAt(at);
      if (next == '\\') {
        at++;
        text.append(written.charAt(at) == 't' ? '\t' : written.charAt(at));
      } else {
        text.append(next);
      }
    }
    return text.toString();
  }
}
