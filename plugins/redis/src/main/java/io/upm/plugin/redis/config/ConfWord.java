package io.upm.plugin.redis.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Quotes and splits the arguments in {@code redis.conf}, which Redis parses like a shell. */
public final class ConfWord {
  private ConfWord() {}

  /** Returns one argument, quoted if necessary. */
  public static String of(String text) {
    if (text.matches("[\\w.,:/@=+*-]+")) {
      return text;
    }
    var word = new StringBuilder("\"");
    for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
      int value = next & 0xff;
      if (value == '"' || value == '\\') {
        word.append('\\').append((char) value);
      } else if (value >= ' ' && value < 0x7f) {
        word.append((char) value);
      } else {
        word.append("\\x%02x".formatted(value));
      }
    }
    return word.append('"').toString();
  }

  /** Formats a value that may have several arguments, such as {@code 3600 1 60 100}, or none. */
  static String line(String value) {
    return value.isBlank()
        ? "\"\""
        : Arrays.stream(value.strip().split("\\s+"))
            .map(ConfWord::of)
            .collect(Collectors.joining(" "));
  }

  /** Splits a line that UPM wrote into its arguments. */
  static List<String> split(String line) {
    var words = new ArrayList<String>();
    int at = 0;
    while (at < line.length()) {
      if (line.charAt(at) == ' ') {
        at++;
      } else if (line.charAt(at) == '"') {
        int end = closingQuote(line, at + 1);
        words.add(unquoted(line.substring(at + 1, end)));
        at = end + 1;
      } else {
        int blank = line.indexOf(' ', at);
        int end = blank < 0 ? line.length() : blank;
        words.add(line.substring(at, end));
        at = end;
      }
    }
    return words;
  }

  private static int closingQuote(String line, int from) {
    int at = from;
    while (line.charAt(at) != '"') {
      at += line.charAt(at) == '\\' ? 2 : 1;
    }
    return at;
  }

  private static String unquoted(String text) {
    var bytes = new java.io.ByteArrayOutputStream();
    for (int at = 0; at < text.length(); at++) {
      char next = text.charAt(at);
      if (next == '\\' && text.charAt(at + 1) == 'x') {
        bytes.write(Integer.parseInt(text.substring(at + 2, at + 4), 16));
        at += 3;
      } else if (next == '\\') {
        at++;
        bytes.write(text.charAt(at));
      } else {
        bytes.write(next);
      }
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
