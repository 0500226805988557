package io.upm.view;

import java.util.regex.Pattern;

/** Quotes the words of a command that a user can paste into a POSIX shell. */
public final class ShellWords {
  private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

  private ShellWords() {}

  /** Returns the text as one word, which is quoted only if the shell would change it otherwise. */
  public static String quoteIfNeeded(String text) {
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
