package io.upm.hub.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.hub.api.ApiProblem;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules for the names of users and groups. All names are stored in lower case. */
final class AccountNames {
  /** The local account that a login link signs in. */
  static final String ADMIN = "admin";

  private static final String OIDC_PREFIX = "oidc:";
  private static final Pattern LOCAL = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._-]{0,62}");

  /** Only ASCII, because other letters can have an ASCII letter as their lower case. */
  private static final Pattern OIDC_USER =
      Pattern.compile("[a-zA-Z0-9_][a-zA-Z0-9._+@'=|#-]{0,199}");

  private static final int MAX_GROUP_LENGTH = 200;
  private static final int MAX_DISPLAY_LENGTH = 100;

  private AccountNames() {}

  static String normalize(String name) {
    return name.strip().toLowerCase(Locale.ROOT);
  }

  /** A local name has no colon and no @, so it can't be an OIDC group or an email address. */
  static String local(String field, String text) {
    if (!LOCAL.matcher(text.strip()).matches()) {
      throw ApiProblem.notAllowed(
          field,
          text,
          "up to 63 letters, digits, dots, dashes and underscores, starting with a letter or digit");
    }
    return normalize(text);
  }

  static String displayName(String field, String text) {
    if (!text.equals(cleanDisplayName(text))) {
      throw ApiProblem.notAllowed(
          field, text, "one line of up to %d characters".formatted(MAX_DISPLAY_LENGTH));
    }
    return text;
  }

  static String cleanDisplayName(String text) {
    return text.codePoints()
        .filter(character -> !Character.isISOControl(character))
        .limit(MAX_DISPLAY_LENGTH)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  static boolean isOidcGroup(String group) {
    return group.startsWith(OIDC_PREFIX);
  }

  static Optional<String> oidcUser(String claim) {
    return Optional.of(claim.strip())
        .filter(OIDC_USER.asMatchPredicate())
        .map(AccountNames::normalize);
  }

  /** Percent-encodes all but printable ASCII, because groups are sent in HTTP headers. */
  static Optional<String> oidcGroup(String claim) {
    var group = new StringBuilder();
    for (byte next : claim.strip().getBytes(UTF_8)) {
      group.append(
          next >= ' ' && next <= '~' && next != '%'
              ? Character.toString(next)
              : "%%%02x".formatted(next));
    }
    return group.isEmpty() || group.length() > MAX_GROUP_LENGTH
        ? Optional.empty()
        : Optional.of(OIDC_PREFIX + normalize(group.toString()));
  }
}
