package io.upm.hub.workflows.definition;

import io.upm.hub.api.ApiProblem;
import java.util.regex.Pattern;

/**
 * Matches a workflow's regular expression with a limited number of steps. A pattern such as {@code
 * (.*a){20}} may otherwise backtrack for years, on one of the few threads that serve all users.
 */
final class BoundedPattern {
  static final int MAX_STEPS = 5_000_000;

  private BoundedPattern() {}

  static boolean find(String field, String pattern, String text) {
    try {
      return Pattern.compile(pattern).matcher(new CountingText(field, text)).find();
    } catch (StackOverflowError e) {
      // The matcher recurses for each repetition of a group.
      throw tooComplex(field);
    }
  }

  private static ApiProblem tooComplex(String field) {
    return ApiProblem.invalid(
        field,
        "The workflow's pattern takes too long to check this value. Shorten the value, or simplify the pattern.");
  }

  private static final class CountingText implements CharSequence {
    private final String field;
    private final String text;
    private int steps;

    CountingText(String field, String text) {
      this.field = field;
      this.text = text;
    }

    @Override
    public char charAt(int index) {
      if (++steps > MAX_STEPS) {
        throw tooComplex(field);
      }
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
