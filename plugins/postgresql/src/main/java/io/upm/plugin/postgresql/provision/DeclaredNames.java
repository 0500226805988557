package io.upm.plugin.postgresql.provision;

import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates declared names. Any name that the server accepts is used exactly as written. */
final class DeclaredNames {
  static final String DATABASE = "(?s)(?!(template0|template1|postgres)\\z)[^\\x00]{1,63}";
  static final String DATABASE_WORDS = "1 to 63 bytes, and not one of the server's own databases";
  static final String ROLE = "(?s)(?!pg_|upm:|(public|none)\\z)[^\\x00]{1,63}";
  static final String ROLE_WORDS =
      "1 to 63 bytes, not public or none, and not starting with pg_ or upm:";
  static final String LIMIT = "-1|[0-9]{1,9}";
  static final String LIMIT_WORDS = "a number of connections, or -1 for no limit";

  private static final int MAX_BYTES = 63;
  private static final Pattern ITEM =
      Pattern.compile("\\G\\s*(?:\"((?:[^\"]|\"\")+)\"|([^,\"]*?))\\s*(?:,|\\z)");

  private DeclaredNames() {}

  /**
   * Whether the server stores the name in full. It truncates a longer one, which may then collide
   * with another name.
   */
  static boolean fits(String name) {
    return name.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES && name.indexOf(0) < 0;
  }

  /**
   * Returns the name.
   *
   * @throws PluginException of kind USER if it is too long
   */
  static String requireFits(String field, String name) {
    if (!fits(name)) {
      throw notAllowed(field, name, "a name of at most 63 bytes in UTF-8");
    }
    return name;
  }

  /**
   * Parses comma-separated names. A name with a comma or a quote must be in double quotes, as in
   * SQL.
   */
  static List<String> parseList(String field, @Nullable String text) {
    if (text == null) {
      return List.of();
    }
    var names = new LinkedHashSet<String>();
    Matcher item = ITEM.matcher(text);
    for (int end = 0; end < text.length(); end = item.end()) {
      if (!item.find()) {
        throw notAllowed(field, text, "comma-separated names, each plain or in double quotes");
      }
      String name = item.group(1) == null ? item.group(2) : item.group(1).replace("\"\"", "\"");
      names.add(requireFits(field, name));
    }
    names.remove("");
    return List.copyOf(names);
  }

  static PluginException notAllowed(String field, String value, String allowed) {
    return PluginException.user(new Problem("spec." + field, value, allowed).sentence());
  }
}
