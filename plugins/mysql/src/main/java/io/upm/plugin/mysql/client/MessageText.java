package io.upm.plugin.mysql.client;

/** Keeps messages short that quote text of any length, such as GTID sets and server errors. */
public final class MessageText {
  private static final int MAX_LENGTH = 200;

  private MessageText() {}

  /** Shortens a text to one line of at most 200 characters. */
  public static String truncate(String text) {
    String line = text.replaceAll("\\s+", " ").strip();
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH - 1) + "…";
  }
}
