package io.upm.hub.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameter {@code filter} of a list, in lower case.
 *
 * @param words the words that must all occur
 * @param terms the allowed values by key
 */
public record ListFilter(List<String> words, Map<String, List<String>> terms) {
  private static final int MAX_LENGTH = 500;

  /** A term with another key is a word, because names such as {@code oidc:dba} contain colons. */
  public static ListFilter of(ApiCall call, String... keys) {
    String text = call.query("filter").orElse("").toLowerCase(Locale.ROOT);
    if (text.length() > MAX_LENGTH) {
      throw ApiProblem.notAllowed("filter", text, "at most %d characters".formatted(MAX_LENGTH));
    }
    var words = new ArrayList<String>();
    var terms = new TreeMap<String, List<String>>();
    // Only a term may have blanks after its colon and its commas.
    String compact =
        Pattern.compile(
                "(?<!\\S)(?:%s)(?::\\s*|=)(?:[^\\s,]*,\\s*)*".formatted(String.join("|", keys)))
            .matcher(text.replace("\"", ""))
            .replaceAll(term -> Matcher.quoteReplacement(term.group().replaceAll("\\s", "")));
    for (String term : compact.split("\\s+", -1)) {
      String[] parts = term.split("[:=]", 2);
      if (parts.length == 2 && List.of(keys).contains(parts[0])) {
        terms
            .computeIfAbsent(parts[0], _ -> new ArrayList<>())
            .addAll(List.of(parts[1].split(",", -1)));
      } else if (!term.isEmpty()) {
        words.add(term);
      }
    }
    return new ListFilter(words, terms);
  }

  public boolean allows(String key, String value) {
    List<String> allowed = terms.get(key);
    return allowed == null || allowed.contains(value.toLowerCase(Locale.ROOT));
  }

  public boolean isFoundIn(String... texts) {
    for (String word : words) {
      if (!isInAny(word, texts)) {
        return false;
      }
    }
    return true;
  }

  /** This runs for each of thousands of rows, so it creates no stream. */
  private static boolean isInAny(String word, String... texts) {
    for (String text : texts) {
      if (text.toLowerCase(Locale.ROOT).contains(word)) {
        return true;
      }
    }
    return false;
  }
}
