package io.upm.hub.tickets;

import io.upm.operations.plan.Redaction;
import java.util.List;

/** Prepares text for a ticket, an audit entry or a webhook. */
final class ShortText {
  private ShortText() {}

  /** Shortens a text to this many characters, without splitting one. */
  static String cut(String text, int maxLength) {
    return text.codePointCount(0, text.length()) <= maxLength
        ? text
        : text.substring(0, text.offsetByCodePoints(0, maxLength - 1)) + "…";
  }

  static String oneLine(String text) {
    return text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
  }

  /** Masks what looks like a password, because people paste commands into reasons and comments. */
  static String masked(String text) {
    return new Redaction(List.of()).text(text);
  }
}
