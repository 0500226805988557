package io.upm.hub;

import io.upm.api.http.ProxyRules;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads environment variables, and collects one message for each invalid value. */
final class HubEnvironment {
  private final Map<String, String> variables;
  private final List<String> problems = new ArrayList<>();

  HubEnvironment(Map<String, String> variables) {
    this.variables = variables;
  }

  /** Drops blanks and quotes around the value. An empty value counts as unset. */
  Optional<String> text(String name) {
    return Optional.ofNullable(variables.get(name))
        .map(text -> text.strip().replaceFirst("^([\"'])(.*)\\1$", "$2").strip())
        .filter(text -> !text.isEmpty());
  }

  Optional<String> matching(String name, String pattern, String allowed) {
    return checked(name, text -> text.matches(pattern), allowed);
  }

  Optional<Integer> integer(String name, int maximum) {
    return checked(
            name,
            text -> text.matches("\\d{1,9}") && Integer.parseInt(text) <= maximum,
            "a whole number from 0 to " + maximum)
        .map(Integer::valueOf);
  }

  Optional<URI> url(String name) {
    return checked(
            name,
            HubEnvironment::isHttpUrl,
            "a URL that starts with https:// or http://, without a password or a query")
        .map(URI::create);
  }

  Optional<Path> readablePath(String name) {
    return checked(name, text -> Files.isReadable(Path.of(text)), "a path that the hub can read")
        .map(Path::of);
  }

  ProxyRules proxyRules() {
    var rules = new ProxyRules(this::text);
    try {
      rules.requireValid();
    } catch (IllegalArgumentException e) {
      problems.add(e.getMessage() + ".");
    }
    return rules;
  }

  void requireWith(String required, String other) {
    if (text(other).isPresent() && text(required).isEmpty()) {
      problems.add("%s is required, because %s is set.".formatted(required, other));
    }
  }

  void refuse(String name, String allowed) {
    String withoutPassword = text(name).orElse("").replaceFirst("//.*@", "//…@");
    problems.add("%s: \"%s\" is not allowed. Use %s.".formatted(name, withoutPassword, allowed));
  }

  void requireValid() {
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", problems));
    }
  }

  private Optional<String> checked(String name, Predicate<String> valid, String allowed) {
    if (text(name).filter(valid.negate()).isPresent()) {
      refuse(name, allowed);
      return Optional.empty();
    }
    return text(name);
  }

  private static boolean isHttpUrl(String text) {
    try {
      var url = new URI(text);
      return text.matches("(?i)https?://[^?#]+")
          && url.getHost() != null
          && url.getUserInfo() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }
}
