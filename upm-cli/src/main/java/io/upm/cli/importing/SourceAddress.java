package io.upm.cli.importing;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code --from}. It has no side effects.
 *
 * @param port empty for the engine's usual port
 * @param database empty if the address names none
 */
record SourceAddress(String user, String host, String port, String database) {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:[A-Za-z][\\w+:]*://)?([^:/]+)@([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?(?:/([^?]*))?");
  private static final Pattern WITH_PASSWORD =
      Pattern.compile("(?is)(?:[\\w+:]+://)?+[^@]*:.*@.*|.*password=.*");

  /**
   * Parses an address. The scheme is optional, because the UnitSet determines the engine.
   *
   * @throws CliException if it is invalid or has a password, which the message doesn't repeat
   */
  static SourceAddress parse(String text) {
    String address = text.strip();
    if (WITH_PASSWORD.matcher(address).matches()) {
      throw invalid(
          "the address must not contain a password, which other users of this machine could see. Type it at the prompt, or use --password-stdin");
    }
    if (address.contains("?")) {
      throw invalid(
          "the address must not have options after \"?\". Use --tls and --ca-file instead");
    }
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      throw invalid("\"%s\" is not an address such as USER@HOST:PORT/DATABASE".formatted(address));
    }
    String port = Objects.requireNonNullElse(parts.group(3), "");
    if (!port.isEmpty() && (Integer.parseInt(port) < 1 || Integer.parseInt(port) > 65_535)) {
      throw invalid("port %s is not from 1 to 65535".formatted(port));
    }
    return new SourceAddress(
        decode(parts.group(1)),
        parts.group(2).replaceAll("[\\[\\]]", ""),
        port,
        decode(Objects.requireNonNullElse(parts.group(4), "")));
  }

  private static String decode(String part) {
    try {
      return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw invalid("\"%s\" has an invalid escape. Write a percent sign as %%25".formatted(part));
    }
  }

  private static CliException invalid(String reason) {
    return new CliException(ExitCodes.USAGE, "--from: " + reason + ".");
  }
}
